// Lets `querySelector` return the sandbox's elements with their own types.

declare global {
  interface HTMLElementTagNameMap {
    "playground-diagram": import("../../views/diagram/diagram.js").Diagram;
    "playground-feed": import("./feed.js").PlaygroundFeed;
    "playground-log-grid": import("../../views/log-grid/grid.js").LogGrid;
    "playground-toolbar": import("./toolbar.js").Toolbar;
  }
}

export {};
