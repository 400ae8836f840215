// Grades small classes with the `attack` command, in worker threads.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { linkSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { text as textOf } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test, vi } from "vitest";
import { attack } from "../../../www/workshop/cli/attack.js";
import { Spreadsheet } from "../../../www/workshop/cli/csv.js";
import { grade, isProvisional, unfinished } from "../../../www/workshop/cli/grade.js";
import { Journal } from "../../../www/workshop/cli/journal.js";
import { readOptions } from "../../../www/workshop/cli/options.js";
import { readSubmissions } from "../../../www/workshop/cli/submissions.js";
import { THREADS } from "../../../www/workshop/cli/threads.js";
import { decodeProgramLink, encodeProgramLink } from "../../../www/workshop/program/link.js";
import { shipped } from "./harness.js";
import { plant } from "./planted-bugs.js";

const SETTINGS = { stage: "retries", findsHighest: false, seed: 1, schedules: 100 };
const THROWS = "onRequest(() => { throw new Error('=1+1'); });";

const folder = mkdtempSync(path.join(tmpdir(), "attack-"));
afterAll(() => rm(folder, { recursive: true }));

function write(name, text) {
  mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  writeFileSync(path.join(folder, name), text);
  return path.join(folder, name);
}

const linkTo = (source) =>
  `https://playground.example/write.html#${encodeProgramLink({ source, stage: "elect", run: "", passed: null })}`;

/** Runs the command, and returns its exit code and what it printed. */
async function run(...args) {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  const code = await attack(args, "1.0.0");
  const printed = log.mock.calls.join("\n");
  log.mockRestore();
  return { code, printed };
}

test.each([
  ["bare.js", `${linkTo("mine")}\n`, "mine"],
  ["note.txt", `Hi, here's my Raft (${linkTo("mine")}).\nThanks!`, "mine"],
  ["wrapped.eml", `Hello,\n> ${linkTo("mine").replace(/.{70}/g, "$&\n> ")}\nBye`, "mine"],
  ["twice.md", `My work: [${linkTo("mine")}](${linkTo("mine")})`, "mine"],
  [
    "redirect.html",
    `<meta content="0; url=${linkTo("mine")}">\n<a href="${linkTo("mine")}">Open</a>`,
    "mine",
  ],
  ["escaped.txt", `See https://mail.example/?url=${encodeURIComponent(linkTo("mine"))}&id=7`, "mine"],
  ["commented.js", `// From ${linkTo("theirs")}\nlet = ;`, expect.stringContaining("let = ;")],
  ["commented.txt", `// From ${linkTo("theirs")}\nlet a;`, expect.stringContaining("let a;")],
])("%s holds one submission", async (name, text, source) => {
  const file = write(name, text);
  expect(await readSubmissions([file])).toMatchObject([{ name: file, source }]);
});

/** Returns each submission's name, with its program or the reason why it has none. */
async function submitted(args, column) {
  const submissions = await readSubmissions(args, column);
  return submissions.map(({ name, source, mistake }) => [path.basename(name), source ?? mistake.message]);
}

// crates/cli/tests/cli/classes.rs tests the parser itself. These are the things that depend on programs' links.
test.each([
  [
    "quoted.csv",
    `"Timestamp","Name","Link"\n"10:10","Ann Lee","${linkTo("a")}"\n"10:11","Bob Ray","${linkTo("b")}"`,
  ],
  ["quoted.txt", `"Ann Lee","${linkTo("a")}"\n"Bob Ray","${linkTo("b")}"`],
  ["link-first.txt", `Link,Name\n${linkTo("a")},Ann Lee\n${linkTo("b")},Bob Ray`],
  [
    "two-lines.csv",
    `Name,Hardest,Link\nAnn Lee,"Elections.\nAlso logs",${linkTo("a")}\nBob Ray,,${linkTo("b")}`,
  ],
  [
    "sources.tsv",
    `Name\tSources\tYour work\nAnn Lee\thttps://raft.example/#safety\t${linkTo("a")}\nBob Ray\t#none\t${linkTo("b")}`,
  ],
  ["wrapped.txt", `Ann Lee ${linkTo("a").replace(/.{50}/g, "$&\n")}\nBob Ray: <${linkTo("b")}>`],
  ["mail.eml", `Hello,\nAnn Lee ${linkTo("a")}\nBob Ray ${linkTo("b")}\nThanks`],
])("%s has two students", async (name, text) => {
  expect(await submitted([write(name, text)])).toEqual([
    ["Ann Lee", "a"],
    ["Bob Ray", "b"],
  ]);
});

test("each row of a class list gets a program or a reason, even if its link is the same as another", async () => {
  const rows = [
    "Name,Link",
    `"Müller, Zoë",${linkTo("a")}`,
    `Ann,${linkTo("a")}`,
    `Bob,"${linkTo("b").slice(0, -9)}"`,
    "Cy,https://playground.example/write.html",
    "Di,",
    `,${linkTo("c")}`,
  ];

  expect(await submitted([write("class.csv", rows.join("\r\n")), linkTo("d")])).toEqual([
    ["Müller, Zoë", "a"],
    ["Ann", "a"],
    ["Bob", expect.stringContaining("truncated")],
    ["Cy", "this link doesn't contain a program"],
    ["Di", "no link"],
    ["class.csv, line 7", "c"],
    ["link 2", "d"],
  ]);
});

test("a class list is never attacked as a program, and a column can name its students", async () => {
  const file = write("roster.csv", '"Name","Number"\n"Ann","17"');

  expect(await submitted([file], "number")).toEqual([["17", "no link"]]);
  expect(await submitted([file], "Email")).toEqual([
    ["roster.csv", expect.stringMatching(/^the list has no column/)],
  ]);
  expect(await submitted([write("empty.csv", "")])).toEqual([
    ["empty.csv", "there are no students in the list"],
  ]);
});

test("a row with two programs gets a warning that says which one was graded", async () => {
  const file = write("two.csv", `Name,Draft,Link\nAnn,${linkTo("draft")},${linkTo(THROWS)}`);
  const { printed } = await run(file, "--stage", "crashes");

  expect(printed).toMatch(
    /^FAIL {2}Ann.+Warning: this row has 2 possible solutions, and only the one under “Link” is graded/s,
  );
});

test("each student's folder gives a program or a reason, and wildcards need no shell", async () => {
  const files = {
    "ann/src/raft.js": THROWS,
    "ann/vite.config.js": "export default {};",
    "ann/node_modules/x/index.js": "on('x', f);",
    "ann/README.md": linkTo("older"),
    "bob/onlinetext.html": `<p><a href="${linkTo("b")}">${linkTo("b")}</a></p>`,
    "cy/one.js": THROWS,
    "cy/two.js": THROWS,
    "di/work.zip": "PK",
    "eve.zip": "PK",
    "fay.xlsx": "PK",
  };
  for (const [name, text] of Object.entries(files)) write(`class/${name}`, text);

  expect(await submitted(readOptions([path.join(folder, "class", "*")]).inputs)).toEqual([
    ["raft.js", THROWS],
    ["onlinetext.html", "b"],
    ["cy", expect.stringContaining("this folder has 2 programs (one.js, two.js); pass the one to grade")],
    ["di", "this folder has no .js file and no link to a program; extract work.zip first"],
    ["eve.zip", "this is an archive; extract it, and pass the files or folders in it"],
    ["fay.xlsx", "this is a spreadsheet; save it as CSV in UTF-8"],
  ]);
  expect(readOptions([path.join(folder, "class", "*", "one.js")]).inputs).toEqual([
    path.join(folder, "class", "cy", "one.js"),
  ]);
});

test("no cell of the spreadsheet is a formula, and Excel reads it as UTF-8", () => {
  const file = path.join(folder, "cells.csv");
  const sheet = new Spreadsheet(file, SETTINGS);
  for (const name of ["Zoë", "=1+1", " @x", '-"a",b', "a;=b", "a\n+b"])
    sheet.add({ name, ...unfinished(SETTINGS) }, {});
  const names = readFileSync(file, "utf8").match(/^.*(?=,(verdict|unfinished),)/gm);
  expect(names).toEqual(["\uFEFFname", "Zoë", "'=1+1", "' @x", `"'-""a"",b"`, `"a;'=b"`, "a +b"]);
});

test("a journal only returns finished grades for the same program, settings and version", () => {
  const file = path.join(folder, "journal");
  const first = new Journal(file, SETTINGS, "1");
  first.record("passes", { verdict: "passed" });
  first.record("slow", { verdict: "unfinished" });
  writeFileSync(file, '\n{"key":"cut off', { flag: "a" });
  new Journal(file, SETTINGS, "1").record("fails", { verdict: "broken" });
  const found = (settings, version) =>
    ["passes", "slow", "fails"].map((source) => new Journal(file, settings, version).find(source)?.verdict);
  expect(found(SETTINGS, "1")).toEqual(["passed", undefined, "broken"]);
  expect([...found(SETTINGS, "2"), ...found({ ...SETTINGS, seed: 2 }, "1")].filter(Boolean)).toEqual([]);
});

test("a submission is never overwritten by a spreadsheet or a journal", async () => {
  const [one, list] = [write("one.js", THROWS), write("list.csv", linkTo("a"))];
  await expect(run("--csv", one, list)).rejects.toThrow("won't be overwritten");
  await expect(run("--csv", list, list)).rejects.toThrow("also reads");
  await expect(run("--resume", one, list)).rejects.toThrow("choose another name");
  expect(readFileSync(one, "utf8")).toBe(THROWS);
});

test("a spreadsheet only changes a file that has exactly its own header", async () => {
  const results = path.join(folder, "results.csv");
  new Spreadsheet(results, { ...SETTINGS, findsHighest: true });
  new Spreadsheet(results, SETTINGS);
  const header = readFileSync(results, "utf8");
  expect(header).toMatch(/^\uFEFFname,verdict,stage,.+\r\n$/);

  for (const marks of [
    "Student,Midterm,Final\nAnn Lee,81,92\n",
    header.replace("\r", ",mark\r"),
    "\nAnn,81",
    `${header}Ann,passed,,,,,,,,,,well done\r\n`,
  ]) {
    const gradebook = write("gradebook.csv", marks);
    await expect(run(linkTo(THROWS), "--csv", gradebook)).rejects.toThrow("won't be overwritten");
    expect(readFileSync(gradebook, "utf8")).toBe(marks);
  }
});

/** Records results such as `Ann:a`, for a name and a program, with a label as their details. Returns the file's rows. */
function record(file, label, results) {
  const sheet = new Spreadsheet(file, SETTINGS);
  for (const [name, source] of results.map((result) => result.split(":"))) {
    const report = {
      name,
      ...unfinished(SETTINGS),
      mistake: { message: label },
      link: source && linkTo(source),
    };
    sheet.add(report, { source, isUnnamed: name.startsWith("link") });
  }
  if (sheet.hasEarlier) sheet.update();

  const rows = readFileSync(file, "utf8").matchAll(/^(.+),unfinished,retries,0,,,(old|new),/gm);
  return Array.from(rows, ([, name, label]) => `${name} ${label}`);
}

test.each([
  [
    ["Ann:a", "Bob:b"],
    ["Cy:c", "Ann:d"],
    ["Ann new", "Bob old", "Cy new"],
  ],
  [
    ["Lee, Ann:a", "=Bob:b"],
    ["=Bob:c", "Lee, Ann:d"],
    ['"Lee, Ann" new', "'=Bob new"],
  ],
  [
    ["Ann:a", "Bob"],
    ["Ann", "Bob:b"],
    ["Ann old", "Bob new"],
  ],
  [
    ["Ann:a", "Ann:b"],
    ["Ann:b", "Ann:c"],
    ["Ann old", "Ann new", "Ann new"],
  ],
  [
    ["link 1:a", "link 2:b"],
    ["link 1:c", "link 2:b"],
    ["link 1 old", "link 2 new", "link 1 new"],
  ],
])("a spreadsheet with %j is updated with %j, and loses nobody's grade", (earlier, later, rows) => {
  const file = write("class.csv", "");
  record(file, "old", earlier);
  expect(record(file, "new", later)).toEqual(rows);
});

test("a late student is added to a file that a spreadsheet has saved, and an interrupted run changes nothing", async () => {
  vi.spyOn(console, "error").mockImplementation(() => {});
  const header = "name,verdict,highest,stage,schedules,invariant,line,details,warnings,link,provisional";
  const ann = '"Ann",passed,retries,retries,20000,,,"Good,\n""tidy"" work",,,';
  const saved = `${header.replace(/\w+/g, '"$&"')}\n${ann}\n,,,,,,,,,,\n`;
  const [csv, late] = [write("saved.csv", saved), write("late.js", "let = ;")];

  // Only the command's own listener hears the signal, and the command mustn't end this process.
  const listen = vi
    .spyOn(process, "once")
    .mockImplementation((event, listener) => event === "SIGINT" && listener(event));
  await run(late, "--highest", "--csv", csv);
  expect(readFileSync(csv, "utf8")).toBe(saved);

  listen.mockRestore();
  await run(late, "--highest", "--csv", csv);
  expect(readFileSync(csv, "utf8")).toContain(`\uFEFF${header},command\r\n${ann},\r\n${late},invalid,none,`);
});

test.each([
  [{ stage: "elect" }, "with --stage elect", "with --stage retries"],
  [{ schedules: 5 }, "with --schedules 5", "with --schedules 100"],
  [{ seed: 7 }, "with --seed 7", "with --seed 1"],
  [{ findsHighest: true }, "with --highest", "without --highest"],
  [{ servers: 5 }, "with --servers 5", "without --servers 5"],
])("a spreadsheet is refused if only one of the runs has %j", (change, firstHas, secondHas) => {
  const changed = { ...SETTINGS, ...change };
  for (const [first, second, difference] of [
    [changed, SETTINGS, firstHas],
    [SETTINGS, changed, secondHas],
  ]) {
    const file = write("week.csv", "");
    new Spreadsheet(file, first).add({ name: "Ann", ...unfinished(first) }, {});
    expect(() => new Spreadsheet(file, second)).toThrow(`Ann was graded ${difference}, so`);
    expect(new Spreadsheet(file, first).hasEarlier).toBe(true);
  }
});

const OLD_HEADER = "name,verdict,stage,schedules,invariant,line,details,warnings,link,provisional";
const CLAIM = `#${encodeProgramLink({ source: "a", stage: "retries", run: "", passed: SETTINGS })}`;

test.each([
  [`passed,retries,100,,,,,${CLAIM},`, {}, null],
  [`passed,retries,100,,,,,${linkTo("a")},`, { seed: 7 }, null],
  ["broken,retries,3,Progress,,,,,", { seed: 7 }, null],
  [`passed,retries,3,Progress,,overruled,,${linkTo("a")},`, {}, null],
  ["excused,,,,,,,,", {}, null],
  [",,300,,,,,,", {}, null],
  ["invalid,elect,0,,,,,,", {}, "at stage elect"],
  ["passed,retries,5,,,,,,", {}, "with --schedules 5"],
  ["broken,retries,101,Progress,,,,,", {}, "with more than 100 schedules"],
  ["broken,retries,3,Progress,,,,,", { findsHighest: true }, "without --highest"],
  [`passed,retries,100,,,,,${CLAIM},`, { seed: 7 }, "with another --seed or --servers"],
  [`passed,retries,100,,,,,${linkTo("a")},`, {}, "with another --seed or --servers"],
])(
  "a row without a command is only refused if its result rules out the settings (%#)",
  (cells, change, why) => {
    const file = write("older.csv", `${OLD_HEADER}\nAnn,${cells}\n`);
    const update = () => new Spreadsheet(file, { ...SETTINGS, ...change }).update();

    if (why) expect(update).toThrow(`Ann was graded ${why}, so`);
    else expect(update().warnings).toEqual([expect.stringContaining("don't record their command")]);
  },
);

test("a student whose row stays although they handed in nothing is named", async () => {
  const errors = vi.spyOn(console, "error").mockImplementation(() => {});
  const csv = write("kept.csv", "");
  await run(write("first.csv", `Name,Link\nBob,${linkTo(THROWS)}`), "--csv", csv);
  await run(write("second.csv", "Name,Link\nBob,"), "--csv", csv);

  expect(errors.mock.lastCall[0]).toMatch(/^warning: Bob keeps the earlier result \(broken\)/);
});

test.each([
  [["bo invalid", "bob/a.js passed"], "bo", ["bo/new.js broken", "bob/a.js passed"]],
  [["bo/src/old.js passed", "cy invalid"], "bo/", ["bo/new.js broken", "cy invalid"]],
  [["bo/ invalid", "cy invalid", "bo/old.js passed"], "bo", ["bo/new.js broken", "cy invalid"]],
  [["bo invalid"], "bo/new.js", ["bo/new.js broken"]],
  [["bo/old.js passed"], "bo/new.js", ["bo/old.js passed", "bo/new.js broken"]],
  [["bo/ann.js passed", "bo/new.js passed"], "bo", ["bo/ann.js passed", "bo/new.js broken"]],
])("a folder has one row unless it has several grades: %j, then %s", async (earlier, argument, wanted) => {
  vi.spyOn(console, "error").mockImplementation(() => {});
  const root = path.dirname(path.dirname(write("folders/bo/new.js", THROWS)));
  const inRoot = (row) => path.join(root, row.replace(" ", ","));
  const csv = write(
    "folders.csv",
    [OLD_HEADER, ...earlier.map((row) => `${inRoot(row)},,,,,,,,`)].join("\n"),
  );
  await run(path.join(root, argument), "--csv", csv);

  const [, ...rows] = readFileSync(csv, "utf8").match(/^[^,\n]+,\w+/gm);
  expect(rows).toEqual(wanted.map(inRoot));
});

test("an input is never written to, however its path is spelled", async () => {
  const list = write("real/earlier.csv", "");
  new Spreadsheet(list, SETTINGS).add({ name: "Ann", ...unfinished(SETTINGS), link: linkTo("a") }, {});
  const empty = write("real/ann/raft.js", "");
  symlinkSync(path.join(folder, "real"), path.join(folder, "linked"), "junction");
  linkSync(list, path.join(folder, "hard.csv"));

  for (const args of [
    [list, "--csv", path.join(folder, "linked", "earlier.csv")],
    [list, "--csv", path.join(folder, "hard.csv")],
    [path.dirname(empty), "--csv", empty],
    [path.join(folder, "linked", "ann"), "--resume", empty],
  ])
    await expect(run(...args), args.join(" ")).rejects.toThrow("also reads");
  expect([readFileSync(list, "utf8"), readFileSync(empty, "utf8")]).toEqual([
    expect.stringContaining("Ann"),
    "",
  ]);
});

test("a link only claims a pass with the public seed, even if a journal's link has another", async () => {
  const source = shipped("stages/elect");
  const args = [write("seeded.js", source), "--stage", "elect", "--schedules", "5", "--json"];
  const claimOf = async (...more) => {
    const [{ verdict, link }] = JSON.parse((await run(...args, ...more)).printed);
    return [verdict, decodeProgramLink(link).passed];
  };
  expect(await claimOf()).toEqual(["passed", { seed: 1, schedules: 5 }]);
  expect(await claimOf("--seed", "48213")).toEqual(["passed", null]);

  const settings = { stage: "elect", findsHighest: false, seed: 48213, schedules: 5 };
  const link = `#${encodeProgramLink({ source, stage: "elect", run: "", passed: settings })}`;
  const journal = new Journal(path.join(folder, "seeded.journal"), settings, "1.0.0");
  journal.record(source, { ...unfinished(settings), verdict: "passed", link });
  const connect = vi.spyOn(THREADS, "connect");
  expect(await claimOf("--seed", "48213", "--resume", journal.file)).toEqual(["passed", null]);
  expect(connect).not.toHaveBeenCalled();
});

test("two stages are refused, because only one of them would be checked", () => {
  expect(() => readOptions(["a.js", "--stage", "crashes", "--stage", "elect"])).toThrow("use --highest");
});

test("a program that is stopped is unfinished, and hasn't failed", async () => {
  const controller = new AbortController();
  const control = { signal: controller.signal, onProgress: () => controller.abort() };
  const settings = { ...SETTINGS, stage: "safety", schedules: 20_000 };
  const paxos = readFileSync(new URL("../../../www/workshop/examples/paxos.js", import.meta.url), "utf8");
  const result = await grade({ ...THREADS, size: 1 }, paxos, settings, control);
  expect(result).toMatchObject({ verdict: "unfinished", failure: null, mistake: null });
});

test("--highest reports the last stage passed and the failure at the next one", async () => {
  const elect = readFileSync(new URL("../../../www/workshop/stages/elect.js", import.meta.url), "utf8");
  const file = write("elect.js", elect + THROWS);
  const { code, printed } = await run(file, "--highest", "--stage", "crashes", "--schedules", "20", "--json");
  expect([code, ...JSON.parse(printed)]).toMatchObject([
    1,
    { verdict: "broken", stage: "replicate", highest: "elect", provisional: true },
  ]);
});

test("a stage only counts if the earlier ones pass", async () => {
  const raft = readFileSync(new URL("../../../www/workshop/examples/raft.js", import.meta.url), "utf8");
  const file = write("no-heartbeats.js", raft.replace('"heartbeat", replicate', '"heartbeat", () => {}'));
  const { printed } = await run(file, "--highest", "--stage", "replicate", "--schedules", "1", "--json");
  expect(JSON.parse(printed)).toMatchObject([
    { verdict: "broken", stage: "elect", highest: null, provisional: false },
  ]);
});

test("a pass with less than the full budget is provisional, in the terminal and in the spreadsheet", async () => {
  const elect = readFileSync(new URL("../../../www/workshop/stages/elect.js", import.meta.url), "utf8");
  const csv = path.join(folder, "provisional.csv");
  const { code, printed } = await run(
    write("passes.js", elect),
    "--stage",
    "elect",
    "--schedules",
    "5",
    "--csv",
    csv,
  );

  expect([code, printed]).toEqual([0, expect.stringMatching(/^ok .+ This pass is provisional/)]);
  expect(readFileSync(csv, "utf8")).toMatch(/,provisional,command\r\n.+,passed,.+,yes,attack .+\r\n$/);
  expect(isProvisional({ verdict: "passed" }, { schedules: 20_000 })).toBe(false);
});

test("a class is graded in order despite unreadable files, and a second run needs no attack", async () => {
  const [csv, journal] = ["grades.csv", "grades.journal"].map((name) => path.join(folder, name));
  const args = [path.join(folder, "missing.js"), linkTo(THROWS), "--stage", "crashes", "--resume", journal];
  const first = await run(...args, "--csv", csv);
  expect(first.code).toBe(2);
  expect(first.printed).toMatch(
    /^ERROR .+no such file\nFAIL {2}link 2.+\n[^#]+2 submissions: 1 broken, 1 invalid[^#]+$/,
  );
  expect(readFileSync(csv, "utf8")).toMatch(/\r\nlink 2,broken,crashes,.+,#program1=[\w-]+,,attack .+\r\n$/);
  const connect = vi.spyOn(THREADS, "connect");
  const second = await run(...args, "--json");
  expect(JSON.parse(second.printed).map(({ verdict }) => verdict)).toEqual(["invalid", "broken"]);
  expect(connect).not.toHaveBeenCalled();
});

test("a closed pipe, as after `head`, prints no stack trace and keeps the exit code", async () => {
  const cli = fileURLToPath(new URL("../../../www/package/cli.js", import.meta.url));
  const file = write("piped.js", THROWS);
  const child = spawn(process.execPath, [cli, "attack", file, file, "--stage", "crashes"]);
  child.stdout.destroy();

  const [errors, [code]] = await Promise.all([textOf(child.stderr), once(child, "exit")]);
  expect([errors, code]).toEqual(["", 1]);
});

test("a flag that has no effect gets a warning, and doesn't change the exit code", async () => {
  const warnings = vi.spyOn(console, "error").mockImplementation(() => {});
  const file = write("alone.js", "let = ;");

  expect((await run(file, "--column", "Name")).code).toBe(2);
  expect(warnings.mock.calls).toEqual([["warning: --column has no effect without a class list"]]);
});

test("two leaders in one term are reported before the stall that fails the program", async () => {
  const file = write("votes-twice.js", plant(shipped("examples/raft"), [["&& isFree", ""]]));
  const { code, printed } = await run(file, "--schedules", "1");

  expect(code).toBe(1);
  expect(printed).toContain("votes-twice.js: n1 and n2 both lead term 1. Then “Progress” is violated: ");
});
