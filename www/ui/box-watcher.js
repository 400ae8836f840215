// Keeps track of the size of an element in a template.

import { ref } from "lit/directives/ref.js";
import { noteActivity } from "./pending.js";

export class BoxWatcher {
  width = 0;
  height = 0;

  /** @param {() => void} onchange called after a resize, before the browser paints */
  constructor(onchange) {
    const observer = new ResizeObserver(([{ contentRect }]) => {
      if (contentRect.width === 0) return; // the element is hidden, and keeps its last size
      this.width = contentRect.width;
      this.height = contentRect.height;
      onchange();
    });

    /** The directive that marks the element to watch. */
    this.target = ref((element) => {
      observer.disconnect();
      if (element) observer.observe(element);
      noteActivity();
    });
  }
}
