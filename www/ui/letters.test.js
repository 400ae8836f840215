import { expect, test } from "vitest";
import { Run, toScriptEnd } from "../../tests/javascript/engines.js";
import { withoutNames } from "../playground/share/server-names.js";
import { commandStates, partsOf } from "../views/player/commands.js";
import { wordsOf } from "./letters.js";
import { withNames } from "./names.js";

const chipsIn = (text, frame) =>
  partsOf(text, commandStates(frame)).flatMap((part) => (part.kind === "entry" ? part.text : []));

function played(lines) {
  const run = Run.fromText(`consensus 1\nprotocol raft\n${lines}\n`);
  run.seek(toScriptEnd(run));
  return run;
}

test.each([
  ["Größe", "groß", "Er schreibt Größe=groß."],
  ["счёт", "сто", "Запись счёт=сто."],
  ["رصيد", "مئة", "يقبل رصيد=مئة."],
  ["余额", "一百", "仍然接受写入余额=一百的请求"],
  ["मूल्य", "सौ", "वह मूल्य=सौ लिखता है"],
  ["ค่า", "ร้อย", "เขียนค่า=ร้อยแล้ว"],
])("%s=%s needs no quotes, plays as if it had them, and gets a chip", (key, value, caption) => {
  const script = (key, value) => `submit c1 set ${key}=${value}\nuntil n1.kv[${key}] == ${value} within 3s`;
  const [run, quoted] = [script(key, value), script(`"${key}"`, `"${value}"`)].map(played);

  expect(run.frame().failures).toEqual([]);
  expect(run.toText()).toContain(`set "${key}"="${value}"`);
  expect(run.toLink(false)).toBe(quoted.toLink(false));
  expect(chipsIn(caption, run.frame())).toEqual([`${key}=${value}`]);
});

test("without a run, a chip is never a guess or part of a word", () => {
  expect(chipsIn("größe=5, счёт=сто, Größe=5, N=3, 写入余额=100, 写入x=1后, y=2를")).toEqual([
    "größe=5",
    "счёт=сто",
    "x=1",
    "y=2",
  ]);
});

test("the engine and the page both accept names with combining marks", () => {
  const names = ["सर्वर1", "เครื่อง1", "cafe\u0301"];
  expect(played(`names ${names.join(" ")}`).info().labels).toEqual(names);
  expect(wordsOf(names.join(", "))).toEqual(names);
});

test("a name is replaced in a sentence without spaces, but not inside a word", () => {
  expect(withNames("领导者n1赢了 Türkçén1", { labels: ["甲"] })).toBe("领导者甲赢了 Türkçén1");
  expect(withoutNames("Юг и Югославия", ["Юг"], "n1")).toBe("n1 и Югославия");
});
