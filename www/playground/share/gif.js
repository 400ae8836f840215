// Encodes pictures as a looping GIF. Each frame only stores the pixels that have changed, to keep the file
// small.

// @ts-expect-error: gifenc has no type declarations
import * as gifenc from "gifenc";

// Node loads the package's CommonJS build, which only has a default export.
const { GIFEncoder, nearestColorIndex, quantize } = gifenc.quantize ? gifenc : gifenc.default;

/** @typedef {{ data: Uint8Array | Uint8ClampedArray, width: number, height: number }} Bitmap RGBA pixels */

/** The last index of the palette marks a pixel that hasn't changed. */
const UNCHANGED = 127;
/** The GIF disposal method that leaves a frame in place under the next one. */
const KEEP = 1;
/** The number of most common colours that the palette holds exactly. */
const EXACT_COLOURS = 40;
/** The palette is chosen from every nth pixel. It's odd, so that the sample doesn't follow the columns. */
const SAMPLE_STRIDE = 7;
/** With more key frames than this, the stride grows so that the sample doesn't. */
const MAX_FULLY_SAMPLED = 8;

/**
 * Draws and encodes one frame at a time, so a long animation needs no more memory than a short one.
 * @template {{ delay: number, isKey?: boolean }} Frame
 * @param {Frame[]} frames the delays are in milliseconds. The palette comes from the key frames, or else from
 *   all
 * @param {(frame: Frame) => Bitmap | Promise<Bitmap>} draw
 * @param {{ signal?: AbortSignal, onProgress?: (share: number) => void }} [watch]
 * @returns {Promise<Uint8Array<ArrayBuffer>>}
 */
export async function gifOf(frames, draw, { signal, onProgress } = {}) {
  const keyFrames = frames.some(({ isKey }) => isKey) ? frames.filter(({ isKey }) => isKey) : frames;
  let drawn = 0;
  /** @param {Frame} frame */
  const drawNext = async (frame) => {
    const bitmap = await draw(frame);
    signal?.throwIfAborted();
    drawn += 1;
    onProgress?.(drawn / (keyFrames.length + frames.length));
    return { data: new Uint8Array(bitmap.data), width: bitmap.width, height: bitmap.height };
  };

  const stride = SAMPLE_STRIDE * (Math.ceil(keyFrames.length / MAX_FULLY_SAMPLED) | 1);
  const samples = [];
  for (const frame of keyFrames) samples.push(sampleOf((await drawNext(frame)).data, stride));
  const palette = paletteOf(new Uint32Array(await new Blob(samples).arrayBuffer()));
  const indexOf = nearestIn(palette);

  const gif = GIFEncoder();
  /** @type {Uint8Array | null} */
  let before = null;
  for (const frame of frames) {
    const { data, width, height } = await drawNext(frame);
    const pixels = new Uint8Array(new Uint32Array(data.buffer).map(indexOf));
    const changes = pixels.map((colour, at) => (before?.[at] === colour ? UNCHANGED : colour));

    const frameOptions = {
      transparent: true,
      transparentIndex: UNCHANGED,
      dispose: KEEP,
      delay: frame.delay,
    };
    gif.writeFrame(
      changes,
      width,
      height,
      before ? frameOptions : { ...frameOptions, palette: padded(palette) },
    );
    before = pixels;
  }

  gif.finish();
  return gif.bytes();
}

/**
 * @param {Uint8Array} rgba
 * @param {number} stride
 */
function sampleOf(rgba, stride) {
  const pixels = new Uint32Array(rgba.buffer);
  return Uint32Array.from({ length: Math.floor(pixels.length / stride) }, (_, n) => pixels[n * stride]);
}

/**
 * Chooses the colours. gifenc merges similar ones, which is right for the edges of text but would give an
 * empty cell and a doomed entry the same pale colour. So the flat colours are kept as they are.
 * @param {Uint32Array} pixels
 * @returns {number[][]}
 */
function paletteOf(pixels) {
  /** @type {Map<number, number>} */
  const counts = new Map();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const common = [...counts].sort(([, a], [, b]) => b - a).slice(0, EXACT_COLOURS);

  const others = quantize(new Uint8Array(pixels.buffer), UNCHANGED - EXACT_COLOURS);
  return [...common.map(([pixel]) => channelsOf(pixel)), ...others];
}

/**
 * Returns a function that finds the closest colour of a palette.
 * @param {number[][]} palette
 * @returns {(pixel: number) => number}
 */
function nearestIn(palette) {
  const known = new Map();
  return (pixel) => {
    if (!known.has(pixel)) known.set(pixel, nearestColorIndex(palette, channelsOf(pixel)));
    return known.get(pixel);
  };
}

/**
 * Returns the red, green and blue of four RGBA bytes that were read as one number.
 * @param {number} pixel
 */
function channelsOf(pixel) {
  return [...new Uint8Array(Uint32Array.of(pixel).buffer, 0, 3)];
}

/**
 * Fills a palette up to the index of unchanged pixels, because a simple picture has fewer colours than that.
 * @param {number[][]} palette
 */
function padded(palette) {
  return Array.from({ length: UNCHANGED + 1 }, (_, n) => palette[n] ?? [0, 0, 0]);
}
