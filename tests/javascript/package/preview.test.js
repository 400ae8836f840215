import { mkdtempSync, realpathSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "vitest";
import { preview } from "../../../www/package/preview.js";

test("the preview server lists a folder's lessons, reports changes and serves no other files", async () => {
  // On Windows, the temporary folder may have a short name such as RUNNER~1, which Node can't reliably watch.
  const folder = mkdtempSync(path.join(realpathSync.native(tmpdir()), "lessons-"));
  const lesson = path.join(folder, "one.scenario");
  writeFileSync(lesson, "consensus 1\n");
  for (const name of ["notes.txt", "._one.scenario"]) writeFileSync(path.join(folder, name), "not a lesson");
  const { address, close } = await preview([folder], (file) => ({ text: file, remarks: [] }), 0);
  try {
    expect(await (await fetch(address)).text()).toContain("<script");
    const names = async () => (await (await fetch(`${address}lessons`)).json()).map(({ name }) => name);
    expect(await names()).toEqual([lesson]);
    const changes = (await fetch(`${address}changes`)).body.getReader();
    writeFileSync(path.join(folder, "two.scenario"), "consensus 1\n");
    let received = "";
    while (!received.includes("changed")) received += new TextDecoder().decode((await changes.read()).value);
    expect(await names()).toHaveLength(2);
    for (const other of ["element/..%2f..%2fpackage.json", "element/%2e%2e/cli.js", "notes.txt"])
      expect((await fetch(`${address}${other}`)).status, other).toBe(404);
  } finally {
    close();
    await rm(folder, { recursive: true });
  }
  await expect(preview([lesson], () => ({ text: "", remarks: [] }))).rejects.toThrow("ENOENT");
});
