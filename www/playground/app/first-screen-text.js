// The first screen's fixed text, which the live page and the poster share.

import { SANDBOX_HREF } from "../../ui/sections.js";

export const INTRODUCTION =
  "This is Raft: servers that keep your data safe even when some of them crash. Paxos and ZAB are here too.";
/** The hint below the button, which ends with a link to the sandbox. */
export const HINT = {
  text: "Or click any server, cut a link, or",
  link: "open the sandbox",
  href: SANDBOX_HREF,
};
