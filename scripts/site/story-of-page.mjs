// Gives the site's own scripts the function that recognises a story's page. They aren't bundled, and not every supported
// browser lets a service worker import a module.

import { storyOfPage } from "../../www/content/story-address.js";

/** The statement to put before a script that uses `globalThis.storyOfPage`. */
export const STORY_OF_PAGE = `globalThis.storyOfPage = ${storyOfPage};\n\n`;
