// A host doesn't find a lesson's or a rule's page if its address has lost `.html`, or if a chat app has included the
// punctuation after it. This script forwards such an address to the playground. The site build prepends the definition
// of `globalThis.storyOfPage`.

const root = new URL("./", import.meta.url);
// The site's own folder is left out, because it may be called `lessons` too.
const story = globalThis.storyOfPage(location.pathname.replace(root.pathname, "/") + location.hash);
if (story) location.replace(`${root}#${story}`);
