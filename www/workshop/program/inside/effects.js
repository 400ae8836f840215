// The API functions that have effects. Each one checks its arguments and adds a line to the response, in the
// format of crates/workshop/program/src/wire.rs. A program's strings only reach a line as JSON, or after
// they have been found in a list of known names, so they can't forge an effect.

/** @import { Limits } from "../limits.js" */
/** @import { Runtime } from "./runtime.js" */

export class Effects {
  /**
   * @param {Runtime} runtime
   * @param {Limits} limits
   */
  constructor(runtime, limits) {
    this.runtime = runtime;
    this.limits = limits;
    /** The lines so far, each preceded by a line break. */
    this.text = "";
    this.count = 0;
    /** The line for the event's first failed assertion, or nothing. It doesn't count towards the limits. */
    this.assertion = "";
  }

  clear() {
    this.assertion = "";
    this.text = "";
    this.count = 0;
  }

  /** @param {string} line */
  add(line) {
    if (++this.count > this.limits.effects) {
      throw new Error(`This event has more than ${this.limits.effects} messages, timers and other effects.`);
    }
    if (this.text.length + line.length > this.limits.effectsLength) {
      throw new Error("The messages that this event sends are too large in total.");
    }

    this.text += line;
  }

  /**
   * Reports a failed `console.assert`. It doesn't throw, so the event goes on as it would in a browser.
   * @param {unknown[]} values
   */
  failAssertion(values) {
    if (this.assertion) return;

    const [line = 0] = this.runtime.failures.linesOf(new Error());
    const texts = values.slice(0, 20).map((value) => (typeof value === "string" ? value : this.show(value)));
    const message = texts.join(" ").slice(0, 500) || "Assertion failed";
    this.assertion = `\nassert ${line} ${JSON.stringify(message)}`;
  }

  /**
   * Describes a wrong argument.
   * @param {unknown} value
   */
  show(value) {
    if (typeof value === "function") return "a function";

    let text;
    try {
      text = typeof value === "object" || typeof value === "string" ? JSON.stringify(value) : String(value);
    } catch {
      text = "an object";
    }

    return text.length > 80 ? `${text.slice(0, 79)}…` : text;
  }

  /**
   * Returns the index of a message kind or a timer.
   * @param {"on" | "onTimer"} registrar
   * @param {any} name
   */
  indexOf(registrar, name) {
    const names = this.runtime.names[registrar];
    const index = names.indexOf(name);
    // While the names are being collected, the handler may still be further down.
    if (index >= 0 || this.runtime.isCollecting) return index;

    const what = registrar === "on" ? "message kind" : "timer";
    if (typeof name !== "string")
      throw new Error(`Expected the name of a ${what}, but got ${this.show(name)}.`);
    const known = names.length > 0 ? ` There are handlers for ${names.join(", ")}.` : "";
    const quoted = this.show(name);
    throw new Error(`The ${what} ${quoted} has no handler. Add ${registrar}(${quoted}, …).${known}`);
  }

  /** @param {any} name */
  checkServer(name) {
    const { servers } = this.runtime.boot;
    if (servers.includes(name)) return;
    throw new Error(`Expected a server (${servers.map(this.show).join(", ")}), but got ${this.show(name)}.`);
  }

  /**
   * @param {unknown} value
   * @param {string} call
   */
  command(value, call) {
    const command = this.runtime.store.normalise(value);
    if (command) return command;
    throw new Error(`${call} needs a command as onRequest received it, but got ${this.show(value)}.`);
  }

  /**
   * @param {unknown} to
   * @param {unknown} kind
   * @param {unknown} message
   */
  send(to, kind, message = {}) {
    this.checkServer(to);
    this.add(`\nsend ${to} ${this.indexOf("on", kind)} ${this.runtime.encodeMessage(message)}`);
  }

  /**
   * @param {unknown} kind
   * @param {unknown} message
   */
  broadcast(kind, message = {}) {
    const rest = `${this.indexOf("on", kind)} ${this.runtime.encodeMessage(message)}`;
    for (const to of this.runtime.boot.others) this.add(`\nsend ${to} ${rest}`);
  }

  /**
   * @param {unknown} name
   * @param {unknown} min
   * @param {unknown} max
   */
  setTimer(name, min, max = min) {
    const index = this.indexOf("onTimer", name);
    const { timerMs } = this.limits;
    if (typeof min !== "number" || typeof max !== "number" || !(min >= 1 && min <= max && max <= timerMs)) {
      const given = Object.is(min, max) ? this.show(min) : `${this.show(min)} to ${this.show(max)}`;
      throw new Error(`setTimer(name, min, max) needs a time from 1 to ${timerMs} ms, but got ${given}.`);
    }

    this.add(`\ntimer ${index} ${Math.round(min)} ${Math.round(max)}`);
  }

  /** @param {unknown} name */
  cancelTimer(name) {
    this.add(`\ncancel ${this.indexOf("onTimer", name)}`);
  }

  /**
   * @param {any} index
   * @param {unknown} value
   */
  apply(index, value) {
    const { store } = this.runtime;
    if (!Number.isInteger(index) || index < 1) {
      throw new Error(
        `apply(index, command) needs an index that counts from 1, but got ${this.show(index)}.`,
      );
    }
    if (index <= store.applied) {
      throw new Error(
        `Can't apply index ${index}, because this server has already applied index ${store.applied}.`,
      );
    }
    if (index - store.applied - 1 > this.limits.skipped) {
      throw new Error(`Applying index ${index} would skip more than ${this.limits.skipped} indexes.`);
    }

    const command =
      value === null || value === undefined ? null : this.command(value, "apply(index, command)");
    this.add(`\napply ${index} ${JSON.stringify(command)}`);
    store.applied = index;
    return command && store.run(command);
  }

  /** @param {unknown} value */
  read(value) {
    return this.runtime.store.read(this.command(value, "read(command)").key);
  }

  /**
   * @param {unknown} value
   * @param {unknown} result
   */
  reply(value, result) {
    const command = this.command(value, "reply(command, result)");
    const text = this.runtime.store.resultText(command.op, result);
    if (text === null) {
      const expected = { get: "a string or null", incr: "a number", cas: '"ok" or { found }' }[command.op];
      throw new Error(
        `The result of \`${command.op}\` must be ${expected ?? '"ok"'}, but got ${this.show(result)}. ` +
          "Reply with the value that apply(index, command) returned.",
      );
    }

    this.add(`\nreply [${JSON.stringify(command)},${text}]`);
  }

  /**
   * @param {unknown} value
   * @param {unknown} server
   */
  redirect(value, server = null) {
    const command = this.command(value, "redirect(command, server)");
    if (server !== null) this.checkServer(server);
    this.add(`\nredirect ${JSON.stringify([command, server])}`);
  }
}
