// A browserless screen for tests, with frames on a fake clock, a slow engine, and a way to press the story's
// button.

import { vi } from "vitest";
import { Connection } from "../../../www/engine/connection.js";
import { MainThreadHost } from "../../../www/engine/main-thread-host.js";
import { Player } from "../../../www/views/player/player.js";
import { Presenter } from "../../../www/views/player/presenter.js";
import { Story } from "../../../www/views/player/story/story.js";
import { RunElement } from "../../../www/views/run/run-element.js";
import { Run } from "../engines.js";
import { openPlayer } from "./open-player.js";

/** The frame time and the engine's response time, in milliseconds. */
const FRAME_MS = 16;
const RESPONSE_MS = 25;

export class Screen {
  hasStoryBar = true;

  /** @param {string | { link: string }} source a scenario or a link */
  static async open(source) {
    vi.useFakeTimers();
    const screen = new this(Run);
    await screen.wait(openPlayer(screen.connection, source, screen.player));
    screen.presenter.reset();
    screen.story.begin(screen.player.info);
    screen.draw();
    return screen;
  }

  constructor(Run) {
    const host = new MainThreadHost(Run);
    const slow = { call: (...args) => after(RESPONSE_MS).then(() => host.call(...args)), close() {} };
    this.connection = new Connection(() => slow);
    this.player = new Player(() => {});
    this.story = new Story();
    this.faults = [];
    this.presenter = new Presenter(this.player, this.story, (doing) =>
      doing.catch((error) => this.faults.push(error)),
    );
    this.now = 0;
  }

  /** The story bar's content. */
  get content() {
    return this.presenter.content({});
  }

  draw() {
    RunElement.prototype.followRun.call(this, this.player.frame, this.now);
  }

  /** Advances screen time. */
  async pass(ms) {
    for (let left = ms; left > 0; left -= FRAME_MS) {
      await vi.advanceTimersByTimeAsync(FRAME_MS);
      this.now += FRAME_MS;
      this.draw();
      if (this.player.isTicking) this.player.tick(FRAME_MS).catch((error) => this.faults.push(error));
    }
  }

  /** Advances time until the promise settles. */
  async wait(doing) {
    let isDone = false;
    doing.finally(() => {
      isDone = true;
    });
    while (!isDone) await vi.advanceTimersByTimeAsync(FRAME_MS);
    return doing;
  }

  /** Presses the story's button without waiting for the result. */
  press() {
    this.presenter.performOffer(this.content.offer.kind).catch((error) => this.faults.push(error));
  }
}

function after(ms) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
