// Tells a scenario from other text, such as HTML or a log. That has to work before any engine is loaded, so this is the
// one part of the language that the page knows. It's the first line of every version.

const VERSION_LINE = /^(?:\s*(?:#|\/\/).*\r?\n)*\s*consensus\s+\d/; // \s also matches a byte order mark

/**
 * True if the first line that isn't a comment gives the language's version.
 * @param {string} text
 */
export const isScenario = (text) => VERSION_LINE.test(text);
