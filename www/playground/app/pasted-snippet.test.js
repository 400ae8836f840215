import { expect, test } from "vitest";
import { attributesOf, optionsFrom } from "../share/figure-options.js";
import { elementSnippet, frameSnippet, ownSiteSnippet } from "../share/snippets.js";
import { figureIn } from "./pasted-snippet.js";

const DEFAULT_OPTIONS = optionsFrom({});
const link = "a-crash.7Ab-_9";
const embedding = (options) => ({
  root: "https://a.example/",
  link,
  title: "#1: n1's autoplay -> n2",
  ...attributesOf(options),
  poster: options.omitsPoster
    ? null
    : { svg: `<svg>${"東京 ".repeat(20_000)}</svg>`, alt: 'See “x”, <a href="#y">' },
});
const CHOICES = [
  {},
  { servers: false, logs: false, messages: true, theme: "dark", autoplay: true },
  { logs: false, theme: "light", size: 1 },
  { size: 2, omitsPoster: true },
].map((choice) => ({ ...DEFAULT_OPTIONS, ...choice }));
const SURROUNDINGS = [
  (code) => code,
  (code) => `\`\`\`html\r\n${code}\r\n\`\`\``,
  (code) => `Here's the \`<consensus-playground>\` element:\n\n${code}\n\n<a href="#next">Next</a>`,
  (code) => code.replace(/"(.*?)"/g, "“$1”"),
  (code) => code.replaceAll('=""', "").replaceAll('" ', '"\n  '),
];

test.each([frameSnippet, elementSnippet, ownSiteSnippet])(
  "%o leads back to its run and options",
  (snippet) => {
    for (const options of CHOICES)
      for (const surround of SURROUNDINGS) {
        const { run, attributes } = figureIn(surround(snippet(embedding(options))));
        const restored = { ...optionsFrom(attributes), diagramHeight: 500 };
        expect([run, attributesOf(restored)]).toEqual([{ link }, attributesOf(options)]);
      }
  },
);

test("a size that the dialog doesn't offer is kept, and values that it can't use are ignored", () => {
  const read = (code) => attributesOf(optionsFrom(figureIn(code).attributes));
  expect(read(`<iframe src='embed.html#${link}' width=800 height=500>`)).toMatchObject({
    width: 800,
    height: 500,
  });
  expect(read(`<consensus-playground link="${link}" width="100%" theme="pink" show="stage">`)).toEqual(
    attributesOf(DEFAULT_OPTIONS),
  );
});

test("a scenario inside the element is found too", () => {
  const figure =
    '<consensus-playground><script type="text/plain">consensus 1</script></consensus-playground>';
  expect(figureIn(`${figure}<a href="#next">`).run).toEqual({ text: "consensus 1" });

  const inPre = "<consensus-playground><pre hidden>cut n1&lt;->n2</pre></consensus-playground>";
  expect(figureIn(inPre).run).toEqual({ text: "cut n1<->n2" });
});

test("anything else is pasted as usual", () => {
  const others = [
    "set x=1",
    '<iframe src="https://a.example/#1"></iframe>',
    `# ${frameSnippet(embedding(DEFAULT_OPTIONS))}\nconsensus 1`,
  ];
  expect(others.map(figureIn)).toEqual([null, null, null]);
});

test("a figure that links to a lesson's own page opens that lesson", () => {
  const figure = '<consensus-playground link="https://example.org/lessons/make-n3-lead#3">';
  expect(figureIn(figure).run).toEqual({ link: "make-n3-lead/3" });

  const anchor = '<a href="https://example.org/lessons/make-n3-lead.html">A puzzle</a>';
  expect(figureIn(`<consensus-playground>${anchor}</consensus-playground>`).run).toEqual({
    link: "make-n3-lead",
  });
});
