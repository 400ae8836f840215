// Remembers whether the user prefers the sequence diagram to the ring in lessons and recordings.

import { track } from "../../ui/pending.js";
import { storedText, storeText } from "../../ui/storage.js";

/** @import { Survey } from "../../views/log-grid/survey.js" */

const KEY = "consensus-playground.details";

export const loadDiagram = () => track(import("../../views/diagram/diagram.js"));

export class DiagramChoice {
  isChosen = Boolean(storedText(KEY));
  /**
   * The story in which the user last made that choice.
   * @type {Survey | null}
   */
  chosenIn = null;

  /**
   * A lesson without a ring needs all its room for the logs, so it only shows the diagram if it was chosen there.
   * @param {Survey | null} survey
   */
  appliesTo(survey) {
    return this.isChosen && (survey?.needsRing !== false || survey === this.chosenIn);
  }

  /** @param {Survey | null} survey */
  async toggle(survey) {
    await loadDiagram();
    this.isChosen = !this.appliesTo(survey);
    this.chosenIn = survey;
    storeText(KEY, this.isChosen ? "yes" : "");
  }
}
