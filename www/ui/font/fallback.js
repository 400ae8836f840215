// Defines a smaller version of DejaVu Sans for figures on other sites, which don't get font.css. DejaVu is the fallback
// on systems with no other fonts, and it is much wider than Inter. Unlike a style sheet, adding a local font doesn't
// affect the page that embeds the figure.

const NAME = "Narrowed DejaVu";
const sizeAdjust = "88%";
const FACES = [
  { weight: "400", source: 'local("DejaVu Sans")' },
  { weight: "600 900", source: 'local("DejaVu Sans Bold"), local("DejaVuSans-Bold")' },
];

if (globalThis.document?.fonts) {
  for (const { weight, source } of FACES) {
    const descriptors = /** @type {FontFaceDescriptors} */ ({ weight, sizeAdjust });
    document.fonts.add(new FontFace(NAME, source, descriptors));
  }
}
