import { expect, test } from "vitest";
import { attributeMistakes } from "./attribute-mistakes.js";
import { PARAMETERS } from "./properties.js";

const mistakesIn = (query, supported) => attributeMistakes(new URLSearchParams(query), supported);

test.each([
  "theme=Dark&labels=PLAIN&show=Stage,caption&width=600px&height=480&autoplay&sandbox=true",
  "theme=&labels=&show=&width=100%25&autoplay=autoplay",
  "id&class&style&title&lang&dir&role&slot&part&hidden&inert&nonce&name&open&tabindex&translate&itemprop",
  "data-theme&aria-label&v-show&x-text&_ngcontent-c1&client:load&markdown&key&ref&is&onfailure&cdkdrag",
])("%s has no mistake", (query) => {
  expect(mistakesIn(query)).toEqual({ errors: [], warnings: [] });
});

test.each([
  ["theme=drak", "theme: unknown value “drak”. Valid values: light, dark, auto."],
  ["labels=simple", "labels: unknown value “simple”. Valid values: protocol, plain."],
  ["height=30em", "height: “30em” isn't a number of pixels"],
  ["height=100%25", "height: “100%” isn't a number of pixels"],
  ["width=-5", "width: “-5” isn't a number of pixels"],
  ["autoplay=false", "autoplay: any value switches it on, even “false”"],
  ["heigth=600", "Did you mean `height`?"],
  ["nodes=5", "Did you mean the line `servers`"],
  ["protocl=zab", "Did you mean the line `protocol`"],
])("%s gets a warning", (query, warning) => {
  expect(mistakesIn(query)).toEqual({ errors: [], warnings: [expect.stringContaining(warning)] });
});

test.each([
  ["show=stage+lanes", "show: unknown part “lanes”. Valid parts: stage, "],
  ["protocol=paxos", "Put the line `protocol paxos` in the scenario."],
  ["client-retries=0", "Put the line `client-retries 0` in the scenario."],
])("%s gets an error", (query, error) => {
  expect(mistakesIn(query)).toEqual({ errors: [expect.stringContaining(error)], warnings: [] });
});

test("embed.html reports the attributes that it doesn't take, but not other people's parameters", () => {
  const { warnings } = mistakesIn("height=600&theme=dark&utm_source=mail&v=2", PARAMETERS);
  expect(warnings).toEqual([expect.stringContaining("height: embed.html doesn't have this parameter")]);
});

test("an option that is written as an attribute is an error", () => {
  const { errors } = attributeMistakes([["reads", "local"]], undefined, ["reads"]);
  expect(errors).toEqual([expect.stringContaining("Put the line `option reads local` in the scenario")]);
});
