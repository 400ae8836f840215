// A minimal ZooKeeper client. Unlike the real one, it never reconnects or moves to another server.

import net from "node:net";
import { HOST } from "../network.mjs";

const OPCODES = { create: 1, getData: 4, setData: 5 };
/** Longer than any scenario, so that a session needs no pings. */
export const SESSION_TIMEOUT_MS = 120_000;
/** A reply starts with its xid, a zxid and an error code. */
const REPLY = { errorAt: 12, bodyAt: 16 };

/** @param {number} value */
function int(value) {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

/** @param {Buffer} bytes */
const withLength = (bytes) => Buffer.concat([int(bytes.length), bytes]);
const string = (/** @type {string} */ text) => withLength(Buffer.from(text));

/** A session with one server. An operation resolves to its reply as a scenario names it, or to null if it fails. */
export class Session {
  /** @type {((reply: Buffer | null) => void)[]} */
  #callers = [];
  #unread = Buffer.alloc(0);
  #xid = 0;

  /**
   * Resolves to a new session, or to null if the server isn't serving.
   * @param {number} port
   */
  static async open(port) {
    const session = new Session(port);

    const [version, lastZxid, sessionId, isReadOnly] = [4, 8, 8, 1].map((size) => Buffer.alloc(size));
    const password = withLength(Buffer.alloc(16));
    const reply = await session.#send(
      version,
      lastZxid,
      int(SESSION_TIMEOUT_MS),
      sessionId,
      password,
      isReadOnly,
    );
    return reply && session;
  }

  /** @param {number} port */
  constructor(port) {
    this.socket = net.connect(port, HOST).on("error", () => {});
    this.socket.on("data", (bytes) => this.#receive(bytes));
    this.socket.on("close", () => {
      for (const caller of this.#callers.splice(0)) caller(null);
    });
  }

  /** @param {string} key */
  create(key) {
    const allowEveryone = [int(1), int(31), string("world"), string("anyone")];
    return this.#call(OPCODES.create, key, string(""), ...allowEveryone, int(0));
  }

  /**
   * @param {string} key
   * @param {string} value
   */
  async set(key, value) {
    const anyVersion = int(-1);
    return (await this.#call(OPCODES.setData, key, string(value), anyVersion)) && "stored";
  }

  /** @param {string} key */
  async get(key) {
    const noWatch = Buffer.alloc(1);
    const body = await this.#call(OPCODES.getData, key, noWatch);
    return body && (body.toString("utf8", 4, 4 + body.readInt32BE()) || "none");
  }

  /**
   * @param {number} opcode
   * @param {string} key
   * @param {Buffer[]} fields
   */
  async #call(opcode, key, ...fields) {
    this.#xid += 1;
    const reply = await this.#send(int(this.#xid), int(opcode), string(`/${key}`), ...fields);
    return reply?.readInt32BE(REPLY.errorAt) === 0 ? reply.subarray(REPLY.bodyAt) : null;
  }

  /**
   * @param {Buffer[]} fields
   * @returns {Promise<Buffer | null>}
   */
  #send(...fields) {
    this.socket.write(withLength(Buffer.concat(fields)));
    return new Promise((resolve) => this.#callers.push(resolve));
  }

  /** @param {Buffer} bytes */
  #receive(bytes) {
    this.#unread = Buffer.concat([this.#unread, bytes]);

    while (this.#unread.length >= 4) {
      const end = 4 + this.#unread.readInt32BE();
      if (this.#unread.length < end) return;

      this.#callers.shift()?.(this.#unread.subarray(4, end));
      this.#unread = this.#unread.subarray(end);
    }
  }
}

/**
 * Resolves to a server's answer to the `srvr` command, which is empty if the server is down or paused.
 * @param {number} port
 * @returns {Promise<string>}
 */
export function statusOf(port) {
  const socket = net.connect(port, HOST).on("error", () => {});
  socket.setTimeout(1000, () => socket.destroy());

  let answer = "";
  socket.on("data", (bytes) => {
    answer += bytes;
  });
  socket.write("srvr");
  return new Promise((resolve) => socket.on("close", () => resolve(answer)));
}
