import { describe, expect, onTestFinished, test } from "vitest";
import { API } from "./api.js";
import { openInterpreter } from "./interpreter.js";

const TIMER = '["timer",0]';
const command = (op, fields = {}) => JSON.stringify({ client: "c1", seq: 1, op, key: "x", ...fields });

/** Starts server n1 of three, and returns functions that move it from event to event. */
async function start(source) {
  const interpreter = await openInterpreter(source);
  onTestFinished(() => interpreter.close());
  const server = { interpreter, memory: "", disk: "" };
  const request = (event) => `["n1",3]\n${server.memory}\n${server.disk}\n${event}`;
  server.step = (event = TIMER) => {
    // The first call continues from the state in the sandbox if it can, and the second has to restore it.
    const response = interpreter.step(request(event));
    expect(interpreter.step(request(event)), "the same request again").toBe(response);
    const [memory, disk, ...effects] = response.split("\n");
    Object.assign(server, { memory, disk });
    return effects;
  };
  server.explain = (event = TIMER) => interpreter.explain(request(event));
  server.restart = () => {
    server.memory = "";
    return server.step('["start"]');
  };
  server.restart();
  return server;
}

/** Returns the error of a timer whose handler is `body`, on line 2. */
async function failureOf(body, top = "") {
  const server = await start(
    `${top};on("M", () => {}); onTimer("ok", () => {}); onTimer("t", () => {\n${body}\n});`,
  );
  const { memory } = server;
  const effects = server.step('["timer",1]');
  expect(effects).toEqual([expect.stringMatching(/^error /)]);
  expect(server.memory).toBe(memory);
  expect(server.step(), "the next event").toEqual([]);
  return JSON.parse(effects[0].slice("error ".length));
}

test("responses have the frozen form", async () => {
  const server = await start(`
    const disk = persistent({ term: 0 });
    const LIMIT = 2, name = "é€";
    let unset, best = -Infinity, votes = new Set(), own = { $type: 1 }, same = own;
    setTimer("t", 10.4, 20);
    on("M", () => {});
    onTimer("t", () => {
      const message = { term: ++disk.term, text: "\\nsend n2 0 {}" };
      broadcast("M", message);
      message.term = 9;
      votes.add(me);
      cancelTimer("t");
    });
    onRequest((command) => redirect(command));`);
  expect(server.restart()).toEqual(["timer 0 10 20"]);
  const fields = '{"term":1,"text":"\\nsend n2 0 {}"}';
  expect(server.step()).toEqual([`send n2 0 ${fields}`, `send n3 0 ${fields}`, "cancel 0"]);
  expect(server.step(`["request",${command("get")}]`)).toEqual([`redirect [${command("get")},null]`]);
  expect(server.disk).toBe('{"term":1}');
  expect(server.memory).toBe(
    '{"name":"é€","unset":{"$type":"undefined"},"best":{"$type":"-Infinity"},' +
      '"votes":{"$type":"Set","items":["n1"]},"own":{"$$type":1},"same":{"$$type":1},' +
      '"$store":{},"$applied":0,"$shared":[[["memory","same"],["memory","own"]]]}',
  );
});

describe("state survives between events", () => {
  // Each case is the top level, a statement to run in two events, and what must then be true in a third.
  test.each([
    ["const state = { n: 0 }", "state.n++", "state.n === 2"],
    ["var n = 0; { var m = 0 }", "n++, m++", "n + m === 4"],
    ["let { a, b: [c] } = { a: 1, b: [2] }", "[a, c] = [c, a + c]", "a === 3 && c === 5"],
    ["let a = 0, b = []", "a = NaN, b.push(undefined)", "Number.isNaN(a) && 1 in b"],
    ["let next = []", "next.n2 = (next.n2 ?? 0) + 1", "next.n2 === 2 && Array.isArray(next)"],
    ["let slots = []", "slots[slots.length + 1] = 1", "Object.keys(slots).join() === '1,3'"],
    ["let m = new Map()", "m.set(m.size, new Set([{ n: 1 }]))", "[...m.get(1)][0].n === 1"],
    ["let n = 0n, re = /a/g", "n++, re.test('aaa')", "n === 2n && re.lastIndex === 2"],
    ["const disk = persistent({ log: [] }), log = disk.log", "log.push(1)", "disk.log.length === 2"],
    ["let a = new Set(), b = a", "a.add(a.size)", "b.size === 2"],
    ["let next = [], n = 0", "if (n++ === 0) next.n2 = 1", "next.n2 === 1"],
    ["let a = {}", "a.self = a", "a.self.self === a"],
    ["let o = {}", "o['__proto__'] = { $type: 'Set' }", "o['__proto__'].$type === 'Set' && !o.$type"],
    ["class A { n = 0; up() { this.n++ } } class B extends A {} let b = new B()", "b.up()", "b.n === 2"],
    [
      "function A() { this.n = 0 } A.prototype.up = function () { this.n++ }; let a = new A()",
      "a.up()",
      "a.n === 2",
    ],
    ["const node = { n: 0, up() { this.n++ } }", "node.up()", "node.n === 2"],
    ["const a = () => b, b = () => 2; let f = a", "f = f()", "f === 2"],
    [
      "let up; class S { n = 0; constructor() { up = () => this.n++ } } const s = new S()",
      "up()",
      "s.n === 2",
    ],
    ["const s = { log: [] }, up = s.log.push.bind(s.log)", "up(1)", "s.log.length === 2"],
    ["const Role = { A: Symbol(), B: Symbol() }; let role = Role.A", "role = Role.B", "role === Role.B"],
    ["\uFEFFlet n = 0\r\nlet majority = 7\r", "if (n < 5) n++\r\nelse n--", "n === 2 && majority === 7"],
  ])("%s", async (top, change, check) => {
    const server = await start(`${top}
      onTimer("change", () => { ${change} });
      onTimer("check", () => { if (${check}) cancelTimer("check") });`);
    expect(server.explain().lines).not.toEqual([]);
    expect([server.step(), server.step(), server.step('["timer",1]')]).toEqual([[], [], ["cancel 1"]]);
  });

  test("only the disk survives a crash, with its classes", async () => {
    const server = await start(`
      const disk = persistent({ log: [] });
      class Entry { get size() { return 7 } }
      let n = disk.log.length * 10;
      onTimer("t", () => { n += disk.log[0]?.size ?? 1; disk.log.push(new Entry()) });`);
    server.step();
    server.restart();
    expect(server.disk).toBe('{"log":[{"$type":"class Entry"}]}');
    server.step();
    expect(JSON.parse(server.memory).n).toBe(17);
  });
});

describe("an event fails with a line, and leaves no trace", () => {
  test.each([
    ["missing()", /'missing' is not defined/],
    ["const { command } = [][0]", /is undefined or null/],
    ["let a = 1, [b] = null", /of null/],
    ["for (var { a } = null; ; );", /is undefined or null/],
    ["let a; if (({ a } = null));", /is undefined or null/],
    ["for (const a of null);", /of null/],
    ["const a = [...{}]", /not iterable/],
    ["'a' in null", /undefined or null/],
    ["servers[9].vote = {\nfrom: me }", /'vote' of undefined/],
    ["throw 'no'", /threw no/],
    ["throw null", /threw null/],
    ["throw new Error('\\ud800\\nsend n2 0 {}')", /^\uFFFD\nsend/],
    ["send('n4', 'M')", /Expected a server .* "n4"/],
    ["send('n2', 'N')", /Add on\("N", …\)/],
    ["send('n2', 'M', { f() {} })", /`message.f` is a function/],
    ["const m = {}; m.m = m; send('n2', 'M', m)", /contains itself/],
    ["send('n2', 'M', 'x'.repeat(200001))", /message is larger/],
    ["setTimer('t', 5001)", /from 1 to 5000 ms/],
    ["for (let i = 0; i < 2001; i++) cancelTimer('t')", /more than 2000/],
    ["on('M', () => {})", /at the top level/],
    ["apply(2, null); apply(2, null)", /already applied index 2/],
    ["apply(1001, null); apply(2003, null)", /2003 would skip/],
    ["apply(1, { term: 1 })", /needs a command/],
    [`reply(${command("incr")}, "ok")`, /`incr` must be a number/],
    ["others.pop()", /make a copy/],
    ["Math.n = 1", /top-level variable/],
    ["send.n = 1", /top-level variable/],
    ["(() => {}).constructor('return 1')()", /not a function/],
    ["const f = () => f(); f()", /endless recursion/],
  ])("%s", async (body, message) => {
    expect(await failureOf(body)).toEqual({
      line: 2,
      message: expect.stringMatching(message),
      isFatal: false,
    });
  });

  test.each([
    ["while (true) {\nfor (const s of servers); }", /endless loop/],
    ["try { for (;;); } catch {}", /endless loop/],
    ["const a = []; try { for (;;) a.push('€'.repeat(1e6)) } catch {}", /64 MB/],
    ["/(a+)+b/.test('a'.repeat(50))", /takes too long/],
  ])("%s", async (body, message) => {
    expect(await failureOf(body)).toEqual({
      line: 2,
      message: expect.stringMatching(message),
      isFatal: true,
    });
  });

  test.each([
    ["let log = []", "log.push('x'.repeat(200000))", 1, /Does `log` grow/],
    ["let log = []", "log[4e9] = 1", 1, /too many items/],
    ["let a = []", "for (let i = 0; i < 5000; i++) a = [a]", 1, /`a` is nested/],
    ["let a = []", "for (let i = 0; i < 40; i++) a = [a, a]", 1, /state is larger/],
    ["let waiting = []", "waiting.push(() => {})", 1, /`waiting\[0\]` is a function/],
    ["const next = (() => { let n = 0; return () => n++ })()", "next()", 1, /`n` is inside a function/],
    ["const add = ((a) => () => a.push(1))([])", "add()", 1, /top-level variable/],
    ["function f() {} f.n = 0", "f.n++", 2, /top-level variable/],
    ["class A { static n = 0 }", "A.n++", 2, /top-level variable/],
  ])("%s; %s", async (top, body, line, message) => {
    expect(await failureOf(body, top)).toMatchObject({ line, message: expect.stringMatching(message) });
  });
});

test.each([
  ["missing()", /not defined/],
  ["for (;;);", /endless loop/],
  ["setTimer('t', 5)", /has no handler/],
  ["on('a b', () => {})", /must start with a letter/],
  ["on('clientReply', () => {})", /reserved/],
  ["on('Vote', () => {}); on('vote', () => {})", /differs from "Vote"/],
  ["for (let i = 0; i < 33; i++) onTimer('t' + i, () => {})", /at most 32 timers/],
  ["{ const votes = new Set(); on('M', () => votes.add(1)) }", /`votes` is inside/],
])("%s doesn't load", async (source, message) => {
  const mistake = { name: "ProgramError", line: 2, message: expect.stringMatching(message) };
  await expect(openInterpreter(`\n${source}`)).rejects.toMatchObject(mistake);
});

// Each case has a state that differs from a saved copy of it, in a way that the second event would reveal.
test.each([
  ["", "o[9 - n] = String(1 / o.z), o.z = 0 * -n"],
  ["", "o[n] = others"],
  ["", "o.seen = Object.isFrozen(o.a ??= {}), Object.freeze(o.a)"],
  ["", "o.seen = o.found?.index, o.found = 'ab'.match(/b/)"],
  ["const KEY = Symbol()", "o.seen = o[KEY], o[KEY] = 1"],
  ["class A { static EMPTY = [] }", "o[n] = A.EMPTY"],
  ["const empty = ((list) => () => list)([])", "o[n] = empty()"],
])("a response doesn't depend on earlier requests: %s %s", async (top, body) => {
  const source = `${top}; let n = 0, o = {}; onTimer("t", () => { n++, ${body} })`;
  const server = await start(source);
  const first = server.interpreter.step(`["n1",3]\n${server.memory}\n\n${TIMER}`);
  const request = `["n1",3]\n${first.split("\n")[0]}\n\n${TIMER}`;
  expect(first).not.toContain("\nerror");
  expect(server.interpreter.step(request)).toBe((await start(source)).interpreter.step(request));
});

test("integer keys come first and in order, however they were added", async () => {
  const server = await start(`let a = {}, b = {}, c = {};
    onTimer("t", () => { a[2] = a[1] = 0; b[1] = b.x = 0; c[1] = c[2] = 0 });
    onTimer("u", () => { a = b = c = null; a = { x: 0, 3000000000: 0 } })`);
  server.step();
  expect(server.memory).toContain('{"a":{"1":0,"2":0},"b":{"1":0,"x":0},"c":{"1":0,"2":0},');
  server.step('["timer",1]');
  expect(server.memory).toContain('{"a":{"3000000000":0,"x":0},');
});

test("a handler may exist on only some servers", async () => {
  const server = await start('if (me === "n5") on("M", () => send(me, "M"))');
  expect(server.interpreter.kinds).toEqual(["M"]);
  expect(server.step('["message",0,"n2",{}]')).toEqual([]);
  expect(server.explain('["message",0,"n2",{}]').warnings[0].message).toMatch(/no handler/);
});

test("a second handler for an event is reported with both lines, and still replaces the first", async () => {
  const server = await start(`let n = 0;
    const handle = (kind, handler) => on(kind, handler);
    handle("M", () => (n = 1));
    handle("M", () => (n = 2));
    if (me === "n1") onRequest(() => {});
    else onRequest(() => {});`);
  const message = expect.stringContaining('`on("M")`, on line 4, replaces the one on line 3');
  expect(server.interpreter.duplicates).toEqual([{ line: 4, column: 0, message }]);
  server.step('["message",0,"n2",{}]');
  expect(JSON.parse(server.memory).n).toBe(2);
});

test.each([
  ["", "majority()", /^`majority` is a value/],
  ["let votes = []", "votes.add(me)", /^`votes.add` is not a function/],
  ["", "structuredClone({})", /JSON.parse/],
  ["const termOf = (entry) => entry.term", "termOf()", /of undefined. This code was called from line 2.$/],
  [
    "let big = new Map()",
    "for (let i = 0; i < 50; i++) big.set(i, 'x'.repeat(90_000) + i)",
    /Does `big` grow/,
  ],
])("the error for %s; %s says what to look at", async (top, body, message) => {
  const server = await start(`${top};\nonTimer("t", () => { ${body} })`);
  expect(server.explain().error.message).toMatch(message);
});

test("the API is in scope, and nothing outside is", async () => {
  const server = await start(`
    let types = [${API.map(({ name }) => `typeof ${name}`)}];
    let outside = ["process", "fetch", "Date", "eval", "Function"].filter((name) => name in globalThis);`);
  expect(JSON.parse(server.memory)).toMatchObject({
    types: expect.not.arrayContaining(["undefined"]),
    outside: [],
  });
});

test("the store gives the same results as the engine's", async () => {
  const server = await start("let n = 0; onRequest((command) => reply(command, apply(++n, command)))");
  for (const [op, fields, result] of [
    ["get", { key: "__proto__" }, "null"],
    ["append", { key: "__proto__", value: "a" }, '"ok"'],
    ["get", { key: "__proto__" }, '"a"'],
    ["incr", { key: "$type" }, "1"],
    ["incr", { key: "$type" }, "2"],
    ["cas", { old: "a", value: "b" }, '{"found":null}'],
    ["set", { value: "é".repeat(2048) }, '"ok"'],
    ["append", { value: "a" }, '{"error":"the value would be too long"}'],
    ["incr", {}, '{"error":"the value is not a number"}'],
    ["set", { value: "+9223372036854775806" }, '"ok"'],
    ["incr", {}, "9223372036854775807"],
    ["incr", {}, '{"error":"the number would be too large"}'],
  ]) {
    const text = command(op, fields);
    expect(server.step(`["request",${text}]`)[1]).toBe(`reply [${text},${result}]`);
  }
});

test("explain ties changes and output to their lines", async () => {
  const server = await start(`const disk = persistent({ log: [] });
    let next = { n2: 1 }, size = 0;
    const grow = (command) =>
      disk.log.push({ term: 1, command });
    onRequest((command) => {
      size = grow(command);
      if (size > 5)
        return;
      next.n2 += 1;
      console.error("got", command, new Set([1]));
    });`);
  expect(server.explain(`["request",${command("set", { value: "a" })}]`)).toEqual({
    server: "n1",
    event: { type: "request", command: "set x=a" },
    lines: [6, 4, 7, 9, 10],
    changes: [
      { name: "disk.log", before: "[]", after: "[x=a]", line: 4 },
      { name: "next.n2", before: "1", after: "2", line: 9 },
      { name: "size", before: "0", after: "1", line: 6 },
    ],
    output: [{ line: 10, text: "got set x=a Set {1}" }],
    warnings: [],
    error: null,
  });
});

test("explain limits the output, and shows it up to an error", async () => {
  const server = await start(
    'onTimer("t", () => { for (let i = 0; i < 300; i++) console.log("x".repeat(2000));\nx() })',
  );
  const { output, error } = server.explain();
  expect([output.length, output[0].text.length, error.line]).toEqual([201, 1000, 2]);
});
