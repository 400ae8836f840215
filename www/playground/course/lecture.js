// The lecture planner. A lecturer ticks some lessons and gets one link that plays them in order. The ticks are
// in the page's address.

import { copyText } from "../../ui/copy.js";
import { counted } from "../../ui/format.js";
import { onNavigate, writeEntry } from "../../ui/history.js";
import { playgroundUrl } from "../../ui/urls.js";

/** @import { Lesson } from "virtual:course" */

/** @typedef {{ lessons: Lesson[] }} Chapter */

/**
 * A planned lecture. `address` opens the first lesson, and each lesson leads to the next.
 * @typedef {{ count: number, minutes: number, address: string }} Lecture
 */

/** The query parameter that lists the ticked lessons. The planner is open while the address has it. */
const TICKS = "lessons";

/**
 * @param {Chapter[]} chapters
 * @param {Set<string>} chosen the keys of the ticked lessons
 * @returns {Lecture | null} null if no lesson is ticked
 */
export function lectureOf(chapters, chosen) {
  const lessons = chapters.flatMap((chapter) => chapter.lessons).filter(({ key }) => chosen.has(key));
  if (lessons.length === 0) return null;
  const keys = lessons.map(({ key }) => key);
  return {
    count: lessons.length,
    minutes: lessons.reduce((sum, { minutes }) => sum + minutes, 0),
    address: `?lessons=${keys.join(",")}#${keys[0]}`,
  };
}

/**
 * Returns the URL that opens the lecture in presentation mode.
 * @param {Lecture} lecture
 */
export function presentationUrl({ address }) {
  return address.replace("?", "?present&");
}

/**
 * Sets up the lesson checkboxes and the footer that summarises the selection.
 * @param {Chapter[]} chapters
 */
export function planLectures(chapters) {
  const button = /** @type {HTMLButtonElement} */ (document.querySelector("#plan"));
  const bar = /** @type {HTMLElement} */ (document.querySelector("#session"));
  const [present, begin] = /** @type {HTMLAnchorElement[]} */ ([...bar.querySelectorAll("a")]);
  const copy = /** @type {HTMLButtonElement} */ (bar.querySelector("button"));
  const summary = /** @type {HTMLElement} */ (bar.querySelector("output"));

  /** @type {Set<string>} */
  let chosen = new Set();

  const show = () => {
    const lecture = lectureOf(chapters, chosen);
    summary.textContent = lecture
      ? `${counted(lecture.count, "lesson")}, ${lecture.minutes} min to read`
      : "Tick the lessons for your lecture.";
    for (const one of [begin, present, copy]) one.hidden = !lecture;
    if (!lecture) return;

    begin.href = playgroundUrl(lecture.address);
    present.href = playgroundUrl(presentationUrl(lecture));
    copy.ariaLive = null;
    copy.textContent = "Copy link";
  };

  const tick = (/** @type {Event} */ { target }) => {
    const { value, checked } = /** @type {HTMLInputElement} */ (target);
    if (checked) chosen.add(value);
    else chosen.delete(value);
    writeTicks(chosen);
    show();
  };

  const follow = () => {
    const ticks = new URLSearchParams(location.search).get(TICKS);
    const isOpen = ticks !== null || location.hash === `#${button.id}`; // Share links here
    if (ticks !== null) chosen = new Set(ticks.split(",").filter(Boolean));
    else if (isOpen) writeTicks(chosen);

    button.setAttribute("aria-expanded", String(isOpen));
    bar.hidden = !isOpen;
    showCheckboxes(isOpen ? chosen : null, tick);
    show();
  };

  button.hidden = false;
  button.addEventListener("click", () => {
    writeTicks(bar.hidden ? chosen : null);
    follow();
  });
  onNavigate(follow);
  follow();

  copy.addEventListener("click", async () => {
    copy.ariaLive = "polite"; // screen readers don't always notice a button's new label
    copy.textContent = (await copyText(begin.href)) ? "Copied" : "Copy the “Start” link instead";
  });
}

/** @param {Set<string> | null} chosen null closes the planner */
function writeTicks(chosen) {
  const url = new URL(location.href);
  // Split the raw query, because `searchParams` would escape the commas.
  const others = url.search.split(/[?&]/).filter((option) => option && option.split("=")[0] !== TICKS);
  url.search = (chosen ? [...others, `${TICKS}=${[...chosen].join(",")}`] : others).join("&");
  if (!chosen && url.hash === "#plan") url.hash = "lessons";
  writeEntry("replaceState", history.state, url.href);
}

/**
 * @param {Set<string> | null} chosen null removes the checkboxes
 * @param {(event: Event) => void} tick
 */
function showCheckboxes(chosen, tick) {
  for (const box of document.querySelectorAll("#lessons [type=checkbox]")) box.remove();
  if (!chosen) return;

  const links = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("#lessons [data-lesson]"));
  for (const link of links) {
    const key = link.dataset.lesson ?? "";
    const box = Object.assign(document.createElement("input"), {
      type: "checkbox",
      value: key,
      checked: chosen.has(key),
      autocomplete: "off", // or the browser would restore ticks of its own
    });
    box.setAttribute("aria-label", link.querySelector(".claim")?.textContent ?? key);
    box.addEventListener("change", tick);
    link.before(box);
  }
}
