// Bundles every tab except the feed and the editor, so that they load together on demand.

import { checksTab } from "./checks-tab.js";
import { inspectTab } from "./inspect-tab.js";
import { messagesTab } from "./messages-tab.js";
import { networkTab } from "./network-tab.js";
import { rulesTab } from "./rules-tab.js";

export { meterStyles } from "./liveness-meter.js";
export { tabStyles } from "./tab-styles.js";

/** @type {Record<string, import("./panel.js").Tab>} */
export const tabs = {
  hand: messagesTab,
  rules: rulesTab,
  network: networkTab,
  checks: checksTab,
  server: inspectTab,
};
