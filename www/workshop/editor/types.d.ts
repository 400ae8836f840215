import type { Memory } from "../../views/player/types";
import type { memoryOf } from "./memory.js";

declare module "../../views/player/types" {
  interface Memory {
    workshop?: ReturnType<typeof memoryOf>;
  }
}

export type { Memory };
