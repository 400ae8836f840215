// Finds the browsers that the tests need, and gets the ones that are missing.

import { existsSync } from "node:fs";
import path from "node:path";
import { output, packageCommand, retry, runQuietly, say, UserError } from "../tools.mjs";

/**
 * @typedef {object} Browser
 * @property {string} name
 * @property {string} variable the environment variable that overrides the search
 * @property {string[][]} packages its apt packages, each under every name that Debian or Ubuntu gives it
 * @property {string[]} commands its names on the PATH
 * @property {string[]} applications its executables, relative to the applications folders of macOS and Windows
 */

/**
 * Any Chromium-based browser will do. The headless shell comes first because it uses a third less CPU time.
 * @type {Browser}
 */
export const CHROMIUM = {
  name: "Chrome, Chromium or Edge",
  variable: "CHROMIUM",
  packages: [["chromium-headless-shell"]],
  commands: [
    "chromium-headless-shell",
    "google-chrome",
    "google-chrome-stable",
    "chromium",
    "chromium-browser",
    "microsoft-edge",
    "microsoft-edge-stable",
  ],
  applications: [
    "Google Chrome.app/Contents/MacOS/Google Chrome",
    "Chromium.app/Contents/MacOS/Chromium",
    "Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
    "Google/Chrome/Application/chrome.exe",
    "Chromium/Application/chrome.exe",
    "Microsoft/Edge/Application/msedge.exe",
  ],
};

/** @type {Browser} */
export const FIREFOX = {
  name: "Firefox",
  variable: "FIREFOX",
  packages: [["firefox-esr"]],
  commands: ["firefox-esr", "firefox"],
  applications: ["Firefox.app/Contents/MacOS/firefox", "Mozilla Firefox/firefox.exe"],
};

/**
 * WebKit is controlled through its WebDriver, and runs on a virtual display.
 * @type {Browser}
 */
export const WEBKIT = {
  name: "WebKit's WebDriver",
  variable: "WEBKIT_DRIVER",
  packages: [["webkit2gtk-driver", "webkitgtk-webdriver"], ["xvfb"], ["xauth"]],
  commands: ["WebKitWebDriver"],
  applications: [],
};

const DOWNLOAD = ["install", "--only-shell", "chromium"];

/**
 * Returns the path to an installed browser, if there is one.
 * @param {Browser} browser
 */
export function findBrowser({ variable, commands, applications }, env = process.env) {
  if (env[variable]) return env[variable];
  const onPath = (env.PATH ?? "").split(path.delimiter);
  const applicationFolders = [
    "/Applications",
    env.HOME && path.join(env.HOME, "Applications"),
    env.LOCALAPPDATA,
    env.PROGRAMFILES,
    env["PROGRAMFILES(X86)"],
  ];
  const candidates = [...inFolders(commands, onPath), ...inFolders(applications, applicationFolders)];
  return candidates.find((candidate) => existsSync(candidate));
}

/**
 * @param {string[]} files
 * @param {(string | undefined)[]} folders
 */
function inFolders(files, folders) {
  return files.flatMap((file) => folders.flatMap((folder) => (folder ? path.join(folder, file) : [])));
}

/**
 * Makes sure that a Chromium-based browser starts, without ever calling sudo.
 * @returns {Promise<string | undefined>} its path, or undefined for Playwright's own copy
 */
export async function provideChromium() {
  const installed = findBrowser(CHROMIUM);
  if (installed) return checkChromium(installed);
  if ((await launchError(undefined)) === null) return undefined; // downloaded earlier
  // Apt also brings the system libraries that a container lacks. Ubuntu doesn't have the package, though.
  if (isRoot() && hasApt()) await aptInstall(CHROMIUM, []).catch(() => {});
  const fromApt = findBrowser(CHROMIUM);
  if (!fromApt) {
    say("downloading Chromium with Playwright");
    await runQuietly([...packageCommand("@playwright", "test", "cli.js"), ...DOWNLOAD]).catch(() => {}); // reported below
  }
  return checkChromium(fromApt);
}

/**
 * Returns the path unchanged if that browser starts, and explains how to get one otherwise.
 * @param {string | undefined} executablePath
 */
async function checkChromium(executablePath) {
  const error = await launchError(executablePath);
  if (error === null) return executablePath;
  const problem = executablePath
    ? `${executablePath} doesn't start (${error})`
    : "none is installed, and Playwright couldn't get one that starts";
  const download = `npx playwright ${DOWNLOAD.join(" ")} --with-deps`;
  const fix = executablePath
    ? `Set ${CHROMIUM.variable} to the path of another one.`
    : `Install one, set ${CHROMIUM.variable} to its path, or run:\n\n    ${download}`;
  throw new UserError(`The browser tests need ${CHROMIUM.name}, but ${problem}. ${fix}`);
}

/**
 * Starts a browser and closes it again.
 * @param {string | undefined} executablePath
 * @returns {Promise<string | null>} the first line of the error, or null if it started
 */
async function launchError(executablePath) {
  const { chromium } = await import("@playwright/test"); // it may only just have been installed
  try {
    await (await chromium.launch({ executablePath })).close();
    return null;
  } catch (error) {
    return error.message.split("\n")[0];
  }
}

/** Returns the path to Firefox, installing it with apt if necessary. */
export const provideFirefox = () => provideWithApt(FIREFOX);

/** Returns the path to WebKit's WebDriver, installing it with apt if necessary. */
export const provideWebKit = () => provideWithApt(WEBKIT);

/**
 * Only the slow tier needs these browsers, and it may use sudo, as long as that doesn't ask for a password.
 * @param {Browser} browser
 */
async function provideWithApt(browser) {
  const prefix = isRoot() ? [] : ["sudo", "-n"];
  const canInstall = () => hasApt() && output([...prefix, "true"]) !== undefined;
  if (!findBrowser(browser) && canInstall()) await aptInstall(browser, prefix);
  const found = findBrowser(browser);
  if (found) return found;
  const command = hasApt() ? ` (sudo apt-get install ${aptPackages(browser).join(" ")})` : "";
  throw new UserError(
    `These tests need ${browser.name}. Install it${command}, or set ${browser.variable} to its path.`,
  );
}

const isRoot = () => process.getuid?.() === 0;

const hasApt = () => output(["apt-get", "--version"]) !== undefined;

/** @param {string} name */
const aptHas = (name) => Boolean(output(["apt-cache", "show", name]));

/**
 * Returns the names that this system uses for a browser's packages.
 * @param {Browser} browser
 */
export function aptPackages({ packages }, isAvailable = aptHas) {
  return packages.map((names) => names.find(isAvailable) ?? names[0]);
}

/**
 * @param {Browser} browser
 * @param {string[]} prefix the command that grants root access, if one is needed
 */
async function aptInstall(browser, prefix) {
  say(`installing ${browser.name} with apt`);
  const apt = [
    ...prefix,
    "env",
    "DEBIAN_FRONTEND=noninteractive",
    "apt-get",
    "-q",
    "-o",
    "DPkg::Lock::Timeout=300",
  ];
  await retry(3, async () => {
    await runQuietly([...apt, "update"]);
    await runQuietly([...apt, "install", "-y", "--no-install-recommends", ...aptPackages(browser)]);
  });
}
