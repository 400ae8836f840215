import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { course } from "../../scripts/build/course.mjs";
import { reportsIn, splitAtReports } from "./reports.js";

const linked = (caption) =>
  splitAtReports(caption, reportsIn(caption))
    .map(({ text, address }) => (address ? `[${text}](${address})` : text))
    .join("");

test.each([
  ["Copycat did (issue 265).", "Copycat did ([issue 265](https://github.com/atomix/copycat/issues/265))."],
  [
    "ZooKeeper's tickets 1 and 2",
    "ZooKeeper's [tickets 1](https://issues.apache.org/jira/browse/ZOOKEEPER-1) and [2](https://issues.apache.org/jira/browse/ZOOKEEPER-2)",
  ],
  ["Our issue 7, from 2015", "Our issue 7, from 2015"],
  ["Unlike etcd, Valkey has issue 7", "Unlike etcd, Valkey has issue 7"],
])("“%s” only links to a report that it identifies", (caption, expected) => {
  expect(linked(caption)).toBe(expected);
});

test("every real bug in the course links to its report", () => {
  const lessons = course().flatMap(({ key, lessons }) => lessons.map((one) => ({ ...one, chapter: key })));
  const steps = course().flatMap(({ elsewhere }) => elsewhere.map(({ step }) => step.split("/")[0]));
  const bugs = lessons.filter(({ key, report }) => report || steps.includes(key));

  const hasLink = ({ chapter, key }) => {
    const text = readFileSync(new URL(`../lessons/${chapter}/${key}.scenario`, import.meta.url), "utf8");
    return text.match(/^caption .*$/gm).some((caption) => reportsIn(caption).size > 0);
  };
  expect(bugs.length).toBeGreaterThan(10);
  expect(bugs.filter((bug) => !hasLink(bug)).map(({ key }) => key)).toEqual([]);
});
