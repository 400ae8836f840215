import type { Presenter } from "./presenter.js";
import type { SavedRun } from "./saved-run.js";
import type { Story } from "./story/story.js";

/**
 * What a screen remembers besides its link, as JSON. It comes back after Back, Forward or a reload, but it isn't
 * shared. These are the player's keys; the page and the workshop add theirs in their own `types.d.ts`.
 *
 * History entries outlive a release. A new optional key is safe, but any other change needs a new version and an
 * upgrade in `playground/app/stored-memory.js`.
 */
export interface Memory {
  /** Absent if the run has only played by itself, or was read from the user's files. */
  run?: SavedRun;
  story?: Story["memory"];
  presenter?: Presenter["memory"];
}
