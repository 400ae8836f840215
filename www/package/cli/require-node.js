// Ends the process on a Node that is too old. npm only warns about `engines`, and an old Node doesn't always fail: it may
// skip a script's `import.meta.main`, or ignore an option of `globSync` and miss files.
//
// Node parses all static imports before it runs any, so an entry point must load modules that have newer syntax or
// import newer APIs with `import()`.

/** The same as `engines` in package.json. */
const MIN_VERSION = "26.15";

const { node } = process.versions;
if (node.localeCompare(MIN_VERSION, "en", { numeric: true }) < 0) {
  console.error(`Node ${MIN_VERSION} or later is required (this is ${node}): https://nodejs.org`);
  process.exit(2);
}
