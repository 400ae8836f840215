import { expect, test } from "vitest";
import { headersOf } from "../../scripts/build/headers.mjs";

test("other sites can frame only the embed page, and can load the modules", () => {
  const policyOf = (file) => headersOf(file)["Content-Security-Policy"];
  expect(policyOf("/index.html")).toContain("frame-ancestors 'none'");
  for (const file of ["/embed.html", "/embed"]) expect(policyOf(file)).not.toContain("frame-ancestors");
  expect(headersOf("/embed.js")["Access-Control-Allow-Origin"]).toBe("*");
});
