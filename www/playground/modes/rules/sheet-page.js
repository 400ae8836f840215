// The sheet on the Rules page, and where each of its rules leads.

import "../../../views/panel/sheet/sheet.js";
import { lessonTeaching } from "../../../content/rule-lessons.js";
import { recordedStory } from "../../../content/rule-stories.js";
import { html } from "../../../ui/element.js";
import { freshCluster } from "../../sandbox/fresh-cluster.js";

/** @import { RuleView } from "../../../engine/types" */
/** @import { RulesMode } from "./mode.js" */

/**
 * Returns the source of a fresh cluster with a rule switched, and with the option that the rule needs.
 * @param {string} protocol
 * @param {RuleView} rule as a run with the default options has it
 */
export function clusterWithRuleSwitched(protocol, { key, kind, inactiveWithout: setting }) {
  /** @type {import("../../../engine/types").Edit[]} */
  const option = setting ? [{ option: [setting.option, setting.value] }] : [];
  return freshCluster(protocol, undefined, [...option, { rule: [key, kind === "extra"] }]);
}

export class SheetPage {
  /** The rule that the address names, if it has no story. */
  selected = "";

  /** @param {RulesMode} mode */
  constructor(mode) {
    this.mode = mode;
  }

  /** @param {string} [key] a rule of the run on screen */
  async select(key = "") {
    const { page } = this.mode;
    this.selected = key;
    page.redraw();
    if (key && !(await page.run.do("rules")).some((rule) => rule.key === key))
      throw new Error(`${page.player.info?.protocol.name} has no rule “${key}”`);
  }

  get protocol() {
    return this.mode.page.player.info?.protocol.key ?? "";
  }

  /** True once the user has moved the run beside the sheet. */
  get followsRun() {
    const { player, sandbox, screen } = this.mode.page;
    const hasMoved = player.isPlaying || player.frame?.position !== player.info?.openAt?.position;
    return screen().name === "rules" && (hasMoved || Boolean(sandbox.stepper.card));
  }

  /**
   * A switch promises a story, so any other rule gets a link.
   * @param {string} key
   */
  linkOf = (key) => {
    if (recordedStory(this.protocol, key)) return "";
    return lessonTeaching(this.protocol, key) ? "Lesson" : "Sandbox";
  };

  /** @param {RuleView} rule */
  async follow(rule) {
    const { mode, protocol } = this;
    if (recordedStory(protocol, rule.key)) return mode.show({ rule: rule.key });

    const { page } = mode;
    const lesson = lessonTeaching(protocol, rule.key);
    if (lesson) return page.lesson.pick(lesson);
    return page.navigate((to) => this.openSandbox(to, clusterWithRuleSwitched(protocol, rule), rule.key));
  }

  /**
   * @param {import("../../app/router.js").Navigation} to
   * @param {import("../../../engine/remote-run.js").Source} source
   * @param {string} rule the line to show in the Rules tab
   */
  async openSandbox(to, source, rule) {
    await to.open(source, { plays: true, memory: { tab: "rules" } });
    await this.mode.page.sandbox.reveal("rules", { rule });
  }

  render() {
    const { page, keys, sheet } = this.mode;
    const { player, reportErrors, redraw } = page;
    const follow = (/** @type {CustomEvent<RuleView>} */ { detail }) => reportErrors(this.follow(detail));
    return html`
      <playground-sheet role="region" aria-label="Rules" columns=${sheet?.columns.length ?? 0}
        .isCovered=${!page.screen().hasSheet}
        .player=${player} .frame=${player.frame} .renderKey=${player.isPlaying} .current=${keys[0] ?? this.selected}
        .linkOf=${this.linkOf} ?unlit=${!this.followsRun} @press=${follow} @change=${redraw}>
        <p class="printed-title"><b>${player.info?.protocol.name}</b> After ${sheet?.lighting.sheet?.source}</p>
      </playground-sheet>`;
  }
}
