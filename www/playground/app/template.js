// The page's template: the top bar, and below it the sandbox, a lesson, or another story with its stage and
// timeline. Events are handled by the app's methods.

import "../../views/timeline/overview.js";
import { SHARED } from "../../content/glossary.js";
import { html, nothing } from "../../ui/element.js";
import { spokenOf } from "../../views/player/story/content.js";
import { STORY } from "../../views/stage/presets.js";
import { renderPlayback, renderTools } from "./tools/tools.js";
import { renderBar } from "./top-bar.js";

/** @import { App } from "./app.js" */

/**
 * The labels of the links to the tabs that a story can point at.
 * @type {Record<string, string>}
 */
const TAB_LINKS = {
  checks: "See the invariants",
  clients: "Inspect the client",
  server: "Inspect the servers",
};

/** @param {App} app */
export function renderPage(app) {
  const { page } = app;
  const { modes, sandbox } = page;
  return html`
    ${renderBar(page, sandbox.renderSetup())}
    ${sandbox.isOpen ? renderSandbox(app) : renderStoryScreen(app)}
    ${modes.render("page")}
    <div @dismiss=${app.onDismiss}>${app.dialog}</div>`;
}

/**
 * Renders the sandbox, and handles the events from its tabs that only the page can.
 * @param {App} app
 */
function renderSandbox({ page }) {
  /** @type {(handler: (detail: any) => unknown) => (event: CustomEvent) => unknown} */
  const handle = (handler) => (event) => page.reportErrors(Promise.resolve(handler(event.detail)));

  return html`
    <main class="sandboxed" aria-label="Sandbox"
      @rewrite=${() => page.address.onAct()}
      @write=${handle((text) => page.written.play(text))}
      @breaks=${handle((request) => page.modes.open("counterexample", request))}>
      ${page.sandbox.render()}
    </main>`;
}

/** @param {App} app */
function renderStoryScreen(app) {
  const { player, page } = app;
  const { modes } = page;
  const lesson = page.lessonScreen.isOpen ? page.lessonScreen : null;
  const status = player.frame || modes.cover || !app.busy ? nothing : "Starting the engine…";

  return html`
    ${renderStory(app)}
    <main aria-label=${modes.on.find(({ title }) => title)?.title ?? nothing}>
      <div class="marks">${renderMarks(app)} ${app.renderNotice()}</div>
      ${lesson && !modes.picture ? lesson.renderPicture() : renderStage(app)}
      ${renderPicture(app)}
      <playground-loading class="wait" role="status">${status}</playground-loading>
      ${app.menus?.render() ?? nothing}
    </main>
    ${lesson?.renderBar() ?? (modes.picture ? nothing : renderRun(app))}
    ${app.renderWhy()}`;
}

/**
 * Renders the stage of a run that isn't a lesson. The first story doesn't mention terms, so it leaves them
 * out until the user goes their own way or asks why something happened.
 * @param {App} app
 */
function renderStage({ page, player, why }) {
  const isIntroduction = page.lesson.isFirst && (player.frame?.onStory ?? true) && !why?.why;
  const preset = { ...STORY, terms: !isIntroduction };
  return html`<playground-stage .fixed=${player.isFixed} .preset=${preset}></playground-stage>`;
}

/**
 * Renders a mode's picture, which replaces the stage.
 * @param {App} app
 */
function renderPicture({ page }) {
  const { picture } = page.modes;
  const pick = (/** @type {CustomEvent<number>} */ { detail }) =>
    page.reportErrors(page.run.do("pick", detail));
  return picture && "lay" in picture
    ? html`<playground-pictures .view=${picture} @pick=${pick}></playground-pictures>`
    : (picture ?? nothing);
}

/**
 * Renders the timeline and the playback controls.
 * @param {App} app
 */
function renderRun(app) {
  const { player, page, details } = app;
  const { areOpen } = details;
  const overview = html`<playground-overview compact labelled .player=${player} .stamp=${app.stamp}></playground-overview>`;

  return html`
    <section class="run" aria-label="History">
      ${renderPlayback(page)}
      ${areOpen ? details.render?.(app) : overview}
      ${renderMore(app)}
      ${page.modes.render("history")}
    </section>`;
}

/**
 * Renders the links next to the timeline. A read-only run can't go to the sandbox, so it has its own switch
 * for the message diagram.
 * @param {App} app
 */
function renderMore({ player, page, details }) {
  const hasSwitch = player.isFixed || details.areWanted;
  const toSandbox = html`<button class="plain" @click=${() => page.reportErrors(page.sandbox.reveal("events"))}
    aria-label="Open in Sandbox"><span class="lead-in">Open in </span>Sandbox</button>`;
  const label = details.areWanted ? "Hide the diagram" : "Message diagram";
  const diagramSwitch = html`<button class="plain" @click=${() => details.toggle()}>${label}</button>`;

  return html`
    <span class="more">
      ${player.isFixed ? nothing : toSandbox}
      ${hasSwitch ? diagramSwitch : nothing}
    </span>`;
}

/**
 * Renders the story bar, with the “Why?” button and the sandbox tools.
 * @param {App} app
 */
export function renderStory(app) {
  const { run, modes } = app.page;
  const { content } = run;
  const { info } = app.player;
  const glossary = info?.comparison ? SHARED : (info?.protocol.key ?? "");
  // In a diagnosis, “log” means a log file, so the glossary's definitions would mislead.
  const hasGlossary = !modes.cover && !(app.player.isFixed && !info?.comparison);

  /** @param {CustomEvent} event */
  const handle = ({ type, detail }) => {
    app.reportErrors(
      type === "whatif" ? run.showWhatIf(detail) : run.do(type === "go" ? detail : type, detail),
    );
  };

  return html`
    <playground-story .content=${content} .protocol=${hasGlossary ? glossary : ""}
      @go=${handle} @back=${handle} @answer=${handle} @whatif=${handle} @step=${handle}>
      ${renderWhy(app, content)}
      ${app.page.sandbox.isOpen ? nothing : renderTools(app.page)}
      ${modes.render("under")}
    </playground-story>
    <p class="sr" aria-live="polite">${spokenOf(content)}</p>`;
}

/**
 * Renders the buttons that open the tab the story points at and explain the current caption.
 * @param {App} app
 * @param {import("../../views/player/story/story-bar.js").Content | null} content
 */
function renderWhy(app, content) {
  const { looks = [], told } = app.player.frame ?? {};
  const { about = "", answers = [] } = content ?? {};
  const rule = about === `event ${told?.position}` ? told?.rule : null;
  const whyButton = html`<button class="plain" title=${rule?.words ?? nothing}
    aria-expanded=${app.why?.why != null} @click=${() => app.toggleWhy()}>Why?</button>`;

  const { sandbox } = app.page;
  const look = sandbox.isOpen || content?.isAlone ? undefined : looks.find(({ kind }) => kind === "panel");
  const tab = look?.kind === "panel" ? look.panel : "";
  const open = () => app.reportErrors(sandbox.reveal(tab));
  const tabButton = html`<button class="plain"
    @click=${open}>${TAB_LINKS[tab] ?? "Look in the sandbox"}</button>`;

  return html`
    <span class="why">
      ${tab ? tabButton : nothing}
      ${about && !answers.length ? whyButton : nothing}
    </span>`;
}

/**
 * Renders the note that this run's starting state was preset, not reached by simulation.
 * @param {App} app
 */
function renderMarks(app) {
  const { synthetic = "" } = app.player.info ?? {};
  return synthetic && !app.cover ? html`<p class="mark">${synthetic}</p>` : nothing;
}
