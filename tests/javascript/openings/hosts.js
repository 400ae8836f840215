// A live figure and the front page without their views. What a press does, and where it rests, is their own code.

import { openingScenario } from "../../../www/content/scenarios.js";
import { FirstScreen } from "../../../www/playground/app/first-screen.js";
import { partsOf } from "../../../www/playground/embed/attributes.js";
import { Figure } from "../../../www/playground/embed/figure.js";
import { LiveFigure } from "../../../www/playground/embed/live.js";
import { FigureSteps } from "../../../www/playground/embed/steps.js";
import { isMinoritysTurn, sidesToWriteTo } from "../../../www/playground/sandbox/partitions.js";
import { Toolbar } from "../../../www/playground/sandbox/toolbar.js";
import { FeedSource } from "../../../www/views/player/feed-source.js";
import { Player } from "../../../www/views/player/player.js";
import { Presenter } from "../../../www/views/player/presenter.js";
import { Story } from "../../../www/views/player/story/story.js";
import { ActionMenus } from "../../../www/views/run/action-menus.js";
import { RunElement } from "../../../www/views/run/run-element.js";
import { Run } from "../engines.js";
import { connectTo, openPlayer } from "../player/open-player.js";

/** Returns a toolbar that has its methods but isn't an element, which would need a document. */
function toolbarFor(owner) {
  return Object.setPrototypeOf({ owner, typed: null, side: null }, Toolbar.prototype);
}

class Host {
  player = new Player(() => {});
  story = new Story();
  presenter = new Presenter(this.player, this.story, (task) => task);
  menus = Object.assign(new ActionMenus(this, null), { close() {} });
  act = RunElement.prototype.act;
  actOn = RunElement.prototype.actOn;
  perform = RunElement.prototype.perform;

  async open(text) {
    await openPlayer(connectTo(Run), text, this.player);
    this.story.begin(this.player.info);
  }

  get run() {
    return this.player.run;
  }

  get frame() {
    return this.player.frame;
  }

  close() {
    this.player.show();
  }

  reportErrors(task) {
    return task;
  }

  notify() {}
  redraw() {}

  /** Returns the moves in the servers' menus that start with one of some keywords. */
  async menuMoves(keywords) {
    const moves = [];
    for (const { name, up } of this.frame.nodes) {
      const items = (await this.run.do("actions", name)).filter(({ enabled }) => enabled);
      for (const item of items) {
        const [kind] = item.line.split(" ");
        const isUseful = kind !== "partition" || (up && this.frame.cuts.length === 0);
        if (keywords.includes(kind) && isUseful)
          moves.push({ kind, label: item.line, press: () => this.menus.choose(item) });
      }
    }
    return moves;
  }
}

export class HeadlessFigure extends Host {
  shown = partsOf(null);
  steps = new FigureSteps(this);
  live = new LiveFigure(this);
  toolbar = toolbarFor(this.live);
  opener = { cameFrom: null };
  /** A figure that is out of view goes straight to each result. */
  isInView = false;
  actOn = Figure.prototype.actOn;
  perform = Figure.prototype.perform;
  stopTime = Figure.prototype.stopTime;

  /** @param {string} settings what an author writes inside the element */
  static async open(settings) {
    const figure = new HeadlessFigure();
    await figure.open(Run.completed(settings).text);
    await figure.steps.onRunOpened();

    // The toolbar waits for the first leader by itself, but a menu is opened on what the visitor sees.
    await figure.live.actOn(() => []);
    return figure;
  }

  /** Returns the toolbar's enabled buttons, and Crash, Restart and Cut off from each server's menu. */
  async moves() {
    const { frame, toolbar, player } = this;
    const isEnabled = ({ side }) => side === "minority" || !isMinoritysTurn(frame, player.info);
    const halves = sidesToWriteTo(frame, player.info)
      .filter(isEnabled)
      .map(({ side, server }) => ({
        kind: "submit",
        label: `Submit to ${side}`,
        press: () => toolbar.submit(server),
      }));
    const whole = { kind: "submit", label: "Submit", press: () => toolbar.submit() };
    const [kind, label] = frame.cuts.length > 0 ? ["heal", "Heal"] : ["partition", "Partition"];

    return [
      ...(halves.length > 0 ? halves : [whole]),
      { kind, label, press: () => toolbar.togglePartition() },
      ...(await this.menuMoves(["crash", "restart", "partition"])),
    ];
  }

  async make({ press }) {
    await press();
    await this.player.caughtUp();
  }

  /** Presses a button by its label. */
  async press(label) {
    await this.make((await this.moves()).find((move) => move.label === label));
  }

  async headline() {
    return (await this.run.do("feed", 0, 0)).headline;
  }

  /** Returns the messages that stay on screen while the figure rests. */
  async arrows() {
    await this.live.results.follow(this.frame);
    const { isRecap, pastMessages } = this.live.results.withRecap(this.frame);
    return isRecap ? pastMessages : [];
  }
}

export class FrontPage extends Host {
  lesson = { isFirst: true };
  firstScreen = new FirstScreen(this);

  static async open() {
    const page = new FrontPage();
    await page.open(openingScenario());
    await page.player.move((cursor) => page.firstScreen.begin(cursor, true));
    return page;
  }

  /** Returns what the hint suggests: a server's menu and the links. It also heals, and writes to two keys. */
  async moves() {
    const { nodes, cuts } = this.frame;
    const links = nodes.flatMap(({ name }, n) => nodes.slice(n + 1).map((other) => [name, other.name]));
    const open = links.filter(([a, b]) => !cuts.some(({ from, to }) => from === a && to === b));
    const cut = (link) => ({
      kind: "cut",
      label: `Cut ${link.join("–")}`,
      press: () => RunElement.prototype.cut.call(this, [link]),
    });
    const line = (text) => ({
      kind: text.split(" ")[0],
      label: text,
      press: () => this.act(["act", [text]]),
    });

    return [
      ...(await this.menuMoves(["crash", "restart", "partition", "pause", "resume", "wipe"])),
      ...open.map(cut),
      ...[...(cuts.length > 0 ? ["heal"] : []), "submit c1 set x=2", "submit c1 incr n"].map(line),
    ];
  }

  /** Makes a move, and skips to where the page reports its result. */
  async make({ press }) {
    await press();
    await this.player.caughtUp();
    await this.presenter.reaction.skip();
    this.presenter.followStory(this.frame);
  }

  async headline() {
    await FeedSource.of(this.player).refresh();
    return this.firstScreen.headline ?? (await this.run.do("feed", 0, 0)).headline;
  }
}
