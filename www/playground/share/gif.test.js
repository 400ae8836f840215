import { expect, test } from "vitest";
import { gifOf } from "./gif.js";

const plain = ({ grey }) => ({ data: new Uint8Array(64 * 4).fill(grey), width: 8, height: 8 });
const FRAMES = [
  { grey: 0, delay: 100 },
  { grey: 255, delay: 2_500 },
];

test("a GIF loops, and shows each frame for its own time", async () => {
  const gif = Buffer.from(await gifOf(FRAMES, plain)).toString("latin1");
  expect(gif).toMatch(/^GIF89a.*NETSCAPE2\.0/s);

  // A graphic control extension holds the delay in hundredths of a second.
  const controls = gif.split("\x21\xf9\x04").slice(1);
  expect(controls.map((control) => control.charCodeAt(1))).toEqual([10, 250]);
});

test("encoding reports its progress, and stops when it is cancelled", async () => {
  const stop = new AbortController();
  const shares = [];
  const onProgress = (share) => {
    shares.push(share);
    if (share >= 0.5) stop.abort();
  };
  await expect(gifOf(FRAMES, plain, { signal: stop.signal, onProgress })).rejects.toThrow();
  expect(shares).toEqual([0.25, 0.5]);
});

test("two flat colours that are nearly the same stay distinct", async () => {
  const [pink, grey] = [
    [251, 233, 230, 255],
    [248, 235, 228, 255],
  ];
  const data = Uint8Array.from(Array.from({ length: 64 }, (_, n) => (n < 32 ? pink : grey)).flat());
  const gif = Buffer.from(await gifOf([{ delay: 100 }], () => ({ data, width: 8, height: 8 })));
  for (const colour of [pink, grey]) expect(gif.includes(Buffer.from(colour.slice(0, 3)))).toBe(true);
});
