// Undoes each test's stubs, spies and fake clock. Test files share a worker, so whatever one of them left behind would
// reach whichever file runs next. Vitest's `unstubGlobals` acts too late for that, after the next file's imports.

import { afterEach, vi } from "vitest";

afterEach(() => {
  vi.restoreAllMocks();
  // The clock is restored last, because undoing a stub of `performance` brings back the fake one that it replaced.
  vi.unstubAllGlobals();
  vi.useRealTimers();
});
