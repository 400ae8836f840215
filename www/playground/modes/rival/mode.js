// Shows a scenario with a `rival`: two runs that break a guarantee, one played by hand and one found by a search.

import { counted } from "../../../ui/format.js";
import { ALONE } from "../../../views/player/story/content.js";

/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Page, Wants } from "../types" */

const COMPUTER = { kind: "computer", words: "Watch the computer’s run" };
const MANUAL = { kind: "manual", words: "Watch the manual run" };

export class RivalMode {
  /** @type {"" | "both" | "manual" | "computer"} */
  shows = "";
  handlers = { manual: () => this.watch("manual"), computer: () => this.watch("computer") };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  get isOpen() {
    return this.shows !== "";
  }

  receive() {
    this.shows = "both";
  }

  /** @param {"manual" | "computer"} shows */
  watch(shows) {
    const { router, run, player, navigate } = this.page;
    const pair = (this.shows !== "both" && router.returnTo) || run;
    const source = shows === "manual" ? pair.source : { text: pair.info?.rival?.text ?? "" };

    return navigate(async (to) => {
      await to.open(source, { returnTo: pair, enter: () => Object.assign(this, { shows }) });
      // The manual run pauses at its `goal` line, which its author has already reached.
      if (shows === "manual")
        await player.move(async (cursor) => {
          await cursor.jump(["seek", [0]], ["run", [0]]);
          if (cursor.frame.pause) await cursor.proceed();
        });
      player.playTo(({ scriptDone, harm }) => scriptDone || harm?.reachesClient === true);
    });
  }

  /** @returns {Wants} */
  get wants() {
    return { screen: "commentary", showsViolation: this.shows === "computer" && !this.page.player.isPlaying };
  }

  /**
   * @param {Content} content
   * @returns {Content}
   */
  barContent(content) {
    if (this.shows === "manual") return { ...content, heading: "The manual run", links: [COMPUTER] };
    if (this.shows === "computer") return { ...content, heading: "The computer’s run", links: [MANUAL] };

    const { own = 0, moves } = this.page.run.info?.rival ?? {};
    return {
      ...ALONE,
      heading: "Human versus computer",
      headline: "Two runs break a guarantee.",
      text: `The manual run takes ${counted(own, "move")}, and the computer’s takes ${moves}.`,
      offer: { ...MANUAL, lit: true },
      links: [COMPUTER],
    };
  }

  leave() {
    this.shows = "";
  }
}
