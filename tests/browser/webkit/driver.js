// A minimal WebDriver client for WebKit, with just the commands that the smoke test needs.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as pause } from "node:timers/promises";

const TIMEOUT_MS = 60_000;
const ELEMENT = "element-6066-11e4-a52e-4f735466cecf"; // defined by the WebDriver standard

/**
 * Starts WebKit on a virtual display.
 * @param {string} program the driver's path
 */
export async function startWebKit(program) {
  const port = await freePort();
  const driver = spawn("xvfb-run", ["-a", program, `--port=${port}`], { stdio: "ignore", detached: true });
  const stop = () => {
    try {
      process.kill(-driver.pid); // also kills the display and the browser
    } catch {
      // The driver has already exited.
    }
  };
  try {
    const address = `http://127.0.0.1:${port}`;
    await waitFor(() => request(address, "GET", "/status"), "the driver to start");
    const session = await request(address, "POST", "/session", { capabilities: { alwaysMatch: {} } });
    return new WebKit(`${address}/session/${session.sessionId}`, session.capabilities, stop);
  } catch (failure) {
    stop();
    throw failure;
  }
}

/**
 * Returns the document's uncaught errors and rejections since the last call. WebDriver doesn't report them, so any
 * before the first call are missed. Runs in the page.
 */
function takeUncaught() {
  if (!globalThis.uncaught) {
    globalThis.uncaught = [];
    addEventListener("error", ({ error }) => error && globalThis.uncaught.push(String(error)));
    addEventListener("unhandledrejection", ({ reason }) => globalThis.uncaught.push(String(reason)));
  }
  return globalThis.uncaught.splice(0);
}

class WebKit {
  #uncaught = [];

  constructor(address, capabilities, stop) {
    this.address = address;
    this.version = `${capabilities.browserName} ${capabilities.browserVersion}`;
    this.stop = stop;
  }

  request(method, path, body) {
    return request(this.address, method, path, body);
  }

  /** Returns the uncaught errors and rejections in all the documents that have been open since the last call. */
  async takeUncaught() {
    return [...this.#uncaught.splice(0), ...(await this.run(takeUncaught))];
  }

  async #changeDocument(path, body) {
    this.#uncaught = await this.takeUncaught();
    await this.request("POST", path, body);
    await this.run(takeUncaught);
  }

  open(url) {
    return this.#changeDocument("/url", { url });
  }

  /** Sends later commands to one of the page's iframes, until another page is opened. */
  enterFrame(index) {
    return this.#changeDocument("/frame", { id: index });
  }

  /**
   * Evaluates a function in the page and returns its awaited result.
   * @param {Function} body self-contained
   */
  async run(body, ...args) {
    const script = `const [args, done] = [[...arguments].slice(0, -1), arguments[arguments.length - 1]];
      Promise.resolve().then(() => (${body})(...args)).then((value) => done({ value }), (error) => done({ error: String(error) }));`;
    const { value, error } = await this.request("POST", "/execute/async", { script, args });
    if (error) throw new Error(error);
    return value;
  }

  /** Clicks the element returned by a function that runs in the page. */
  async click(find) {
    const script = `return (${find})()`;
    const element = await this.request("POST", "/execute/sync", { script, args: [] });
    await this.request("POST", `/element/${element[ELEMENT]}/click`, {});
  }

  /** Performs WebDriver's pointer actions with the mouse. */
  mouse(...actions) {
    return this.request("POST", "/actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
  }

  async close() {
    await this.request("DELETE", "").catch(() => {});
    this.stop();
  }
}

async function request(address, method, path, body) {
  const headers = { "Content-Type": "application/json" };
  const answer = await fetch(address + path, { method, headers, body: body && JSON.stringify(body) });
  const { value } = await answer.json();
  if (!answer.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

/**
 * Retries until the attempt returns a truthy value, and returns that value.
 * @template T
 * @param {() => Promise<T>} attempt
 * @param {string} what
 */
export async function waitFor(attempt, what) {
  const end = Date.now() + TIMEOUT_MS;
  for (;;) {
    let failure;
    try {
      const found = await attempt();
      if (found) return found;
    } catch (error) {
      failure = error;
    }
    if (Date.now() > end) throw new Error(`timed out waiting for ${what}`, { cause: failure });
    await pause(200);
  }
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  server.close();
  return port;
}
