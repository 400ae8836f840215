import { expect, test, vi } from "vitest";
import { MistakeReporter } from "./mistakes.js";

function reporterAt(hostname) {
  vi.stubGlobal("location", { hostname });
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const element = { notice: "", notify: (notice) => Object.assign(element, { notice }) };
  return { element, warn, reporter: new MistakeReporter(element) };
}

test.each([
  ["localhost", true],
  ["blog.localhost", true],
  ["127.0.0.1", true],
  ["[::1]", true],
  ["blog.example", false],
  ["127.blog.example", false],
  ["localhost.example", false],
])("at %s, a warning is logged, and is shown with the errors: %s", (hostname, isShown) => {
  const { element, warn, reporter } = reporterAt(hostname);
  reporter.reportMarkup({ errors: ["wrong part"], warnings: ["odd width"] });

  expect(warn.mock.calls.join()).toMatch(/wrong part.*odd width/);
  expect(element.notice).toContain("wrong part");
  expect(element.notice.includes("odd width")).toBe(isShown);
});

test("a fixed mistake disappears, but another notice is never replaced", () => {
  const { element, reporter } = reporterAt("localhost");
  reporter.reportMarkup({ errors: ["wrong part"], warnings: [] });
  reporter.reportMarkup({ errors: [], warnings: [] });
  expect(element.notice).toBe("");

  element.notify("n1 is down");
  reporter.reportMarkup({ errors: [], warnings: ["odd width"] });
  expect(element.notice).toBe("n1 is down");
});
