// Generates the Custom Elements Manifest, which editors use to autocomplete and document the element.

import { METHODS, OWN_METHODS } from "../../www/playground/embed/methods.js";
import { ATTRIBUTES, PARTS } from "../../www/playground/embed/properties.js";

const DESCRIPTIONS = {
  link: "The scenario, as a playground link or its fragment (the part after #).",
  text: "The scenario, as text.",
  src: "The URL of a scenario file.",
  theme: "light, dark or auto. The default, auto, matches the surrounding page.",
  show: `The parts to show: any of ${PARTS.join(" ")}.`,
  labels:
    "plain for everyday message names, or protocol for the real ones. Only the built-in lessons default to plain.",
  autoplay: "Starts playback when the figure comes into view, unless the user prefers reduced motion.",
  sandbox: "Shows the whole sandbox, with its controls, log grid and tabs, instead of a figure.",
  width: "The maximum width in pixels. By default, the figure fills its container.",
  height: "The height in pixels. Defaults to 420, 480 when the figure is narrow, and 880 for the sandbox.",
};
const EVENTS = {
  open: "A scenario has been opened.",
  moment: "The figure has moved to another moment.",
  pause: "The story is waiting for the user.",
  violation: "An invariant has been violated.",
  failure: "An operation failed, and the figure is showing the error.",
};

/** @param {string} path the path of the element's module within the package */
export function manifest(path) {
  const name = "ConsensusPlayground";
  const tagName = "consensus-playground";
  const element = {
    kind: "class",
    customElement: true,
    name,
    tagName,
    description: "A live simulation of a consensus protocol that you can watch, control and break.",
    attributes: ATTRIBUTES.map((attribute) => ({
      name: attribute,
      description: DESCRIPTIONS[attribute],
    })),
    events: Object.entries(EVENTS).map(([event, description]) => ({
      name: event,
      description,
      type: { text: "CustomEvent" },
    })),
    members: [...OWN_METHODS, ...Object.keys(METHODS)].map((name) => ({ kind: "method", name })),
  };
  return {
    schemaVersion: "1.0.0",
    modules: [
      {
        kind: "javascript-module",
        path,
        declarations: [element],
        exports: [{ kind: "custom-element-definition", name: tagName, declaration: { name, module: path } }],
      },
    ],
  };
}
