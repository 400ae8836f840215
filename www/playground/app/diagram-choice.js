// Remembers whether the user prefers the message diagram to the ring in lessons and recordings.

import { track } from "../../ui/pending.js";
import { storedText, storeText } from "../../ui/storage.js";

const KEY = "consensus-playground.details";

export const loadDiagram = () => track(import("../../views/timeline/timeline.js"));

export class DiagramChoice {
  isChosen = Boolean(storedText(KEY));

  async toggle() {
    await loadDiagram();
    this.isChosen = !this.isChosen;
    storeText(KEY, this.isChosen ? "yes" : "");
  }
}
