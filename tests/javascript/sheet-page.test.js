// Checks that the address of every rule opens that rule, and where the rules without a story lead.

import { expect, test, vi } from "vitest";
import { PROTOCOLS } from "../../www/content/protocols.js";
import { openingRun, questionOf, recordedStory } from "../../www/content/rule-stories.js";
import { openRoute } from "../../www/playground/app/routes.js";
import { RulesMode } from "../../www/playground/modes/rules/mode.js";
import { clusterWithRuleSwitched } from "../../www/playground/modes/rules/sheet-page.js";
import { Run } from "./engines.js";
import { RoutedPage } from "./player/routed-page.js";
import { textOf } from "./sources.js";

vi.mock("../../www/ui/theme.js", () => ({})); // it needs a document

const rulesOf = (protocol) => Run.fromText(openingRun(protocol)).rules();

function rulesMode() {
  const modes = { nameForLink: () => false, enter: (to, _, request) => mode.enter(to, request) };
  const mode = new RulesMode(Object.assign(new RoutedPage(), { modes, runMode: {}, redraw() {} }));
  return mode;
}

test.each(PROTOCOLS)(
  "$name: both addresses of each rule open its story or select it",
  async ({ key: protocol }) => {
    const mode = rulesMode();
    const { page } = mode;
    const byFragment = (key) => page.router.navigate((to) => mode.enter(to, `rules/${protocol}/${key}/2`));
    const byRoute = (key) => page.router.navigate((to) => openRoute(page, `rule/${protocol}/${key}`, to));

    for (const open of [byFragment, byRoute]) {
      for (const { key } of rulesOf(protocol)) {
        await open(key);
        const wanted = questionOf(protocol, key)
          ? [recordedStory(protocol, key), ""]
          : [openingRun(protocol), key];
        expect([page.run.source.text, mode.sheetPage.selected]).toEqual(wanted);
      }
      for (const key of ["nonsense", "opening"]) {
        await open(key);
        expect(page.errors.pop()).toContain(`has no rule “${key}”`);
      }
    }
  },
);

test.each(PROTOCOLS)(
  "$name: a link to the sandbox switches its rule and sets its option",
  ({ key: protocol }) => {
    for (const rule of rulesOf(protocol).filter(({ key }) => !recordedStory(protocol, key))) {
      const run = Run.fromText(textOf(clusterWithRuleSwitched(protocol, rule)));
      expect(run.rules().find(({ key }) => key === rule.key)).toMatchObject({
        on: !rule.on,
        inactiveWithout: null,
      });
      run.free();
    }
  },
);
