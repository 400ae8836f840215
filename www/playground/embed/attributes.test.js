import { expect, test, vi } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { Connection } from "../../engine/connection.js";
import { MainThreadHost } from "../../engine/main-thread-host.js";
import { RemoteRun } from "../../engine/remote-run.js";
import { partsOf, readUpTo, sourceOf } from "./attributes.js";

test("a response is only read up to the scenario size limit", async () => {
  let sent = 0;
  const endless = () =>
    new Response(
      new ReadableStream({
        pull(controller) {
          sent += 1;
          controller.enqueue(new Uint8Array(100));
        },
      }),
    );
  expect(await readUpTo(endless(), 1_000)).toBe(null);
  expect(sent).toBeLessThan(20);
  const bytes = await readUpTo(new Response("a".repeat(1_000)), 1_000);
  expect(new TextDecoder().decode(bytes ?? undefined)).toBe("a".repeat(1_000));
});

test("`show` chooses the parts", () => {
  expect([...partsOf(null).parts]).toEqual([
    "stage",
    "caption",
    "transport",
    "rows",
    "actions",
    "story",
    "link",
  ]);
  expect([...partsOf(" Stage, rows lanes").parts]).toEqual(["stage", "rows"]);
});

test("the `text` attribute can leave out the header, like text inside the element", async () => {
  const textOf = async (attributes) => {
    const element = {
      getAttribute: (name) => attributes[name] ?? null,
      hasAttribute: (name) => name in attributes,
    };
    const run = await new RemoteRun().open(
      new Connection(() => new MainThreadHost(Run)),
      await sourceOf(element),
    );
    return run.source.text;
  };

  expect(await textOf({ text: "servers 5" })).toBe("consensus 1\nprotocol raft\nservers 5");
  expect(await textOf({ text: "consensus 1\nprotocol zab" })).toBe("consensus 1\nprotocol zab");
  expect(await textOf({ text: "", sandbox: "" })).toContain("servers 5");
});

test("a file in `src` may be UTF-16, and is refused with the cause if it's Latin-1", async () => {
  const text = 'consensus 1\ncaption "Café: élection"';
  const load = (bytes) => {
    vi.stubGlobal("document", { baseURI: "https://example.org/" });
    vi.stubGlobal("fetch", async () => new Response(bytes));
    return sourceOf({ getAttribute: (name) => (name === "src" ? "my.scenario" : null) });
  };

  expect(await load(Buffer.from(`\ufeff${text}`, "utf16le"))).toEqual({ text });
  await expect(load(Buffer.from(text, "latin1"))).rejects.toThrow(
    "my.scenario, line 2, column 13: invalid UTF-8",
  );
});
