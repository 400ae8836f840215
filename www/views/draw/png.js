// Converts an SVG image to pixels, or to a PNG.

/** The scale factor that keeps the image sharp on high-density screens. */
const SCALE = 2;

/**
 * @param {string} svg
 * @returns {Promise<Blob>}
 */
export async function pngOf(svg) {
  const { canvas } = await drawn(svg);
  const blob = await new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
  if (!blob) throw new Error("This browser can't convert the picture to PNG. Save it as SVG instead.");
  return blob;
}

/** @param {string} svg */
export async function pixelsOf(svg) {
  const context = await drawn(svg);
  return context.getImageData(0, 0, context.canvas.width, context.canvas.height);
}

/** @param {string} svg */
async function drawn(svg) {
  const address = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();

    const canvas = document.createElement("canvas");
    [canvas.width, canvas.height] = [image.naturalWidth * SCALE, image.naturalHeight * SCALE];
    const context = canvas.getContext("2d", { willReadFrequently: true });
    if (!context) throw new Error("This browser can't draw a picture this large. Save it as SVG instead.");
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return context;
  } finally {
    URL.revokeObjectURL(address);
  }
}
