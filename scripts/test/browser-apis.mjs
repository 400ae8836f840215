// Finds the JavaScript and web APIs that one of the oldest supported browsers lacks. No other test would notice them,
// because Node and the tests' browsers are new, and so are TypeScript's declarations.
//
// The type checker says which API a name refers to, and MDN's data says since when each browser has had it.

import { globSync } from "node:fs";
import mdn from "@mdn/browser-compat-data" with { type: "json" };
import { isIdentifier, isPropertyAccessExpression } from "typescript/ast/is";
import { API } from "typescript/sync";
import { OLDEST_BROWSERS } from "../build/targets.mjs";
import { at, root, urlPath } from "../tools.mjs";

/** @import { CompatStatement, SimpleSupportStatement } from "@mdn/browser-compat-data" */
/** @import { Identifier, Node } from "typescript/ast" */
/** @import { Checker, Symbol as TypeSymbol } from "typescript/sync" */

/** The files that run in a browser but aren't part of the page's type check. */
const OUTSIDE_THE_PAGE = ["scripts/**/*.js", "www/package/engine-browser.js", "www/package/workers.js"];

/** Excuses a line that copes without the API. The rest of the comment says how. */
const EXCUSE = "// optional API:";

/**
 * Returns a line for each use of an API that is too new.
 * @param {string[]} [only] the files to check, instead of all that run in a browser
 */
export function unsupportedApis(only) {
  using api = new API();
  const page = api.parseConfigFile(at("tsconfig.json"));
  const files = only ?? [
    ...page.fileNames.filter((file) => file.endsWith(".js")),
    ...globSync(OUTSIDE_THE_PAGE, { cwd: root }).map((file) => at(file)),
  ];

  using program = api.createProgram(files, { ...page.options, lib: ["lib.esnext.d.ts", "lib.dom.d.ts"] });
  const { checker } = program.getProject();

  return files.flatMap((file) => {
    const source = program.getSourceFile(file);
    const lines = source.text.split("\n");
    const names = identifiersIn(source);

    return checker.getSymbolAtLocation(names).flatMap((symbol, n) => {
      const feature = symbol && featureOf(symbol, names[n], checker);
      const lacking = feature ? browsersWithout(feature) : [];
      const { line } = source.getLineAndCharacterOfPosition(names[n].end);
      if (lacking.length === 0 || lines[line].includes(EXCUSE)) return [];

      return `${urlPath(root, file)}:${line + 1}: ${symbol.name} is missing from ${lacking.join(", ")}`;
    });
  });
}

/**
 * @param {Node} node
 * @param {Identifier[]} found
 */
function identifiersIn(node, found = []) {
  if (isIdentifier(node)) found.push(node);
  node.forEachChild((child) => void identifiersIn(child, found));
  return found;
}

/**
 * Returns MDN's entry for a symbol that the platform declares.
 * @param {TypeSymbol} symbol
 * @param {Identifier} use
 * @param {Checker} checker
 * @returns {CompatStatement | undefined}
 */
function featureOf(symbol, { parent }, checker) {
  const [declaration] = symbol.declarations;
  if (!/\/lib\.[\w.]+\.d\.ts$/.test(declaration?.path ?? "")) return undefined;

  const { builtins } = mdn.javascript;
  const owner = symbol.getParent()?.name.replace(/^Readonly|Constructor$|(?<=Iterator)Object$/, "");
  const builtin = owner ? builtins[owner]?.[symbol.name] : builtins[symbol.name];
  if (builtin) return builtin.__compat;

  // Interfaces that share a member, as `Request` and `Response` share `body`, may have got it at different times.
  if (isPropertyAccessExpression(parent)) {
    const object = checker.getNonNullableType(checker.getTypeAtLocation(parent.expression)).getSymbol();
    const member = mdn.api[object?.name]?.[symbol.name];
    if (member) return member.__compat;
  }

  // The declaration of a web API links to its page on MDN, whose path is also its key in the data.
  const node = declaration.resolve();
  const comment = node.getSourceFile().text.slice(node.pos, node.getStart());
  const [, page = owner ? "" : symbol.name] = /docs\/Web\/API\/([\w/]+)/.exec(comment) ?? [];
  return page.split("/").reduce((entry, key) => entry?.[key], mdn.api)?.__compat;
}

/** @param {CompatStatement} feature */
function browsersWithout({ support }) {
  const lacking = Object.entries(OLDEST_BROWSERS).filter(
    ([name, version]) => ![support[name]].flat().some((statement) => isIn(version, statement)),
  );
  return lacking.map((browser) => browser.join(" "));
}

/**
 * True if a browser's version has a feature under its standard name, without a flag.
 * @param {string} version
 * @param {SimpleSupportStatement} statement
 */
function isIn(version, { version_added: added, prefix, alternative_name: alias, flags }) {
  if (!added || added === "preview" || prefix || alias || flags) return false;
  return added.replace("≤", "").localeCompare(version, "en", { numeric: true }) <= 0;
}
