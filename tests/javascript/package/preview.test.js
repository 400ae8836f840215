import { once } from "node:events";
import { mkdtempSync, realpathSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { get } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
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
    for (const other of ["element/..%2f..%2fpackage.json", "element/%2e%2e/cli.js", "notes.txt", "/"])
      expect((await fetch(`${address}${other}`)).status, other).toBe(404);
  } finally {
    close();
    await rm(folder, { recursive: true });
  }
  await expect(preview([lesson], () => ({ text: "", remarks: [] }))).rejects.toThrow("ENOENT");
});

test("the preview server only answers loopback host names", async () => {
  const { address, close } = await preview([import.meta.filename], () => ({ text: "", remarks: [] }), 0);
  onTestFinished(close);
  const statusFor = async (host) => {
    const [response] = await once(get(`${address}lessons`, { headers: { host } }), "response");
    return response.resume().statusCode;
  };

  for (const host of ["localhost", "LOCALHOST:4174", "my.localhost:80", "127.0.0.1:4174", "[::1]:4174"])
    expect(await statusFor(host), host).toBe(200);
  for (const host of ["example.org", "localhost.example.org:4174", "127.0.0.1.example.org", "notlocalhost"])
    expect(await statusFor(host), host).toBe(403);
});

test("a lesson that has been deleted is still checked, so that its error replaces its verdict", async () => {
  const folder = mkdtempSync(path.join(realpathSync.native(tmpdir()), "lessons-"));
  const lesson = path.join(folder, "one.scenario");
  writeFileSync(lesson, "consensus 1\n");
  const { address, close } = await preview([lesson], () => ({ text: "", remarks: [] }), 0);
  onTestFinished(async () => {
    close();
    await rm(folder, { recursive: true });
  });

  await rm(lesson);
  expect(await (await fetch(`${address}lessons`)).json()).toMatchObject([{ name: lesson }]);
});
