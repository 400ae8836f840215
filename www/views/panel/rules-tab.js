// The Rules tab: the protocol's options, and its sheet. Switching off a rule replays the user's own run without it.

import "./sheet/sheet.js";
import { hasStory } from "../../content/has-story.js";
import { html, nothing } from "../../ui/element.js";
import { counted } from "../../ui/format.js";
import { meterTemplate } from "./liveness-meter.js";
import { optionSetter, renderOption } from "./option-list.js";

/** @import { RuleView } from "../../engine/types" */
/** @import { PanelView, Sender } from "./panel.js" */

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function rulesTab(view, send) {
  const { player, frame, options, rule } = view;

  /** @param {CustomEvent<RuleView>} event */
  const toggle = ({ detail: { key, on, kind, inactiveWithout: setting } }) => {
    // Switching a rule that the run's options don't use would do nothing, so the first press brings it into use.
    const isAtDefault = on !== (kind === "extra");
    const act =
      setting && isAtDefault ? optionSetter(send, setting.option, setting.value) : send("rule", [key, !on]);
    act();
  };

  return html`
    <playground-sheet inSandbox .player=${player} .frame=${frame} .renderKey=${options} .current=${rule}
      @press=${toggle}>
      <details class="options">
        <summary>Options <span class="dim">${options.length}</span></summary>
        <ul aria-label="Options">${options.map((option) => renderOption(option, send))}</ul>
      </details>
    </playground-sheet>
    ${renderSwitched(view, send)}`;
}

/**
 * Renders the ways to find out what the switched rules are for. A rule that is needed for progress shows its effect
 * on the liveness meter.
 * @param {PanelView} view
 * @param {Sender} send
 */
function renderSwitched({ frame, info, rules, options, openedOptions, hasTools }, send) {
  const switched = rules.filter(({ on, kind }) => on === (kind === "extra"));
  if (switched.length === 0) return nothing;

  // Without a search, “Show what breaks” plays the story of the first rule.
  const all = switched.map(({ key }) => key);
  const recorded = all.filter((key) => hasStory(info.protocol.key, key));
  const keys = [...new Set([...recorded, ...all])];
  const hasOwnSettings = options.some(({ value }, n) => value !== openedOptions[n]?.value);
  const affectsLiveness = switched.some(({ kind }) => kind === "liveness");
  const link = html`
    <button class="plain" @click=${send("breaks", { keys, hasOwnSettings })}>Show what breaks</button>`;

  return html`
    <div class="switched-rules">
      ${affectsLiveness ? meterTemplate(frame, info.byHand, send) : nothing}
      <p><b>${counted(keys.length, "rule")} switched</b> ${hasTools && recorded.length > 0 ? link : nothing}</p>
    </div>`;
}
