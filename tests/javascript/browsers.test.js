import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { aptPackages, CHROMIUM, findBrowser, WEBKIT } from "../../scripts/test/browsers.mjs";

/** Leaves out the applications that may really be installed on a Mac. */
const only = (application) => ({
  ...CHROMIUM,
  applications: CHROMIUM.applications.filter((one) => one === application),
});

test.each([
  ["PATH", "microsoft-edge"],
  ["LOCALAPPDATA", "Google/Chrome/Application/chrome.exe"],
  ["PROGRAMFILES(X86)", "Microsoft/Edge/Application/msedge.exe"],
])("a browser is found under %s", (variable, file) => {
  const folder = mkdtempSync(path.join(tmpdir(), "browser-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const env = { [variable]: folder };
  expect(findBrowser(only(file), env)).toBeUndefined();

  const executable = path.join(folder, file);
  mkdirSync(path.dirname(executable), { recursive: true });
  writeFileSync(executable, "");
  expect(findBrowser(only(file), env)).toBe(executable);
  expect(findBrowser(only(file), { ...env, CHROMIUM: "my-browser" })).toBe("my-browser");
});

test.each(["webkit2gtk-driver", "webkitgtk-webdriver"])("WebKit's driver is installed as %s", (name) => {
  expect(aptPackages(WEBKIT, (one) => one === name)).toEqual([name, "xvfb", "xauth"]);
});
