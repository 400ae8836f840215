// The methods that `Engine.do` accepts. A host with further methods adds them to this interface.

import type { Run } from "./types";

export interface Calls extends Run {}
