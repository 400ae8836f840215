// <cluster-control> puts the sandbox's choice of cluster size in the site's header, which is outside the editor's page.

import { iconStyles } from "../../playground/sandbox/icons.js";
import { setupStyles } from "../../playground/sandbox/setup.js";
import { BaseElement, define } from "../../ui/element.js";
import { base, controls } from "../../ui/styles.js";

/** @import { Sandbox } from "../../playground/sandbox/sandbox.js" */

export class ClusterControl extends BaseElement {
  static styles = [base, controls, iconStyles, setupStyles];

  /** @type {Sandbox | null} */
  sandbox = null;

  render() {
    return this.sandbox?.renderSetup();
  }
}

define("cluster-control", ClusterControl);
