// The captions and controls of the “You are the network” puzzles.

import { html, nothing } from "../../../ui/element.js";

/** @import { GameSession } from "../session.js" */
/** @import { Action, Prompt } from "../prompts.js" */
/** @import { Network } from "./network.js" */

/**
 * @param {GameSession} session
 * @returns {Prompt}
 */
export function networkPrompt(session) {
  const { puzzle: network } = session;
  /** @type {Action} */
  const skip = ["Skip this puzzle", () => session.go()];
  if (!network) return { headline: "The puzzle is starting.", button: deliver(session), links: [skip] };

  const { status, puzzle, turn, hasStarted } = network;
  if (status === "won") return victoryPrompt(network, session);

  /** @type {Action} */
  const restart = ["Start over", () => session.report(session.show())];
  /** @type {Action} */
  const undo = ["Undo", () => session.back()];
  if (status === "lost")
    return {
      headline: "Nothing went wrong.",
      detail: `${turn.text} Try again, and hold a message back at the right moment.`,
      button: restart,
      links: [undo, skip],
    };

  const hint = network.hint ? `Hint: ${network.hint}` : "";
  const controls = { button: buttonOf(network, session), isSteady: true };
  if (hasStarted)
    return {
      headline: turn.text,
      detail: `Your goal: ${puzzle.goal}`,
      more: hint ? html`<p class="advice">${hint}</p>` : nothing,
      moreText: [hint],
      links: [undo, restart, skip],
      ...controls,
    };

  const off = network.isFound ? `One rule is off: “${network.card.words}”` : "";
  const help = hint || "Select a message to hold it back, and again to release it.";
  return {
    headline: puzzle.goal,
    detail: puzzle.scene,
    more: html`${off ? html`<p>${off}</p>` : nothing}<p class="advice">${help}</p>`,
    moreText: [off, help],
    links: [skip],
    ...controls,
  };
}

/**
 * @param {GameSession} session
 * @returns {Action}
 */
function deliver(session) {
  return ["Deliver the next one", () => session.advance()];
}

/**
 * Returns the main button, which says what happens next unless the player intervenes.
 * @param {Network} network
 * @param {GameSession} session
 * @returns {Action}
 */
function buttonOf({ status, puzzle, cue }, session) {
  if (status === "blocked") return ["Release them all", () => session.releaseAll()];
  if (status === "open") return deliver(session);
  const { server, timer, client } = puzzle.later[cue];
  return [timer ? `Let ${server} time out` : `Let ${client} ask ${server}`, () => session.advance()];
}

/**
 * @param {Network} network
 * @param {GameSession} session
 * @returns {Prompt}
 */
function victoryPrompt({ isFound, card, turn }, session) {
  const lesson = isFound
    ? `So this rule is needed: “${card.words}”`
    : "None of your rules prevents that. The next round is about the one that does.";

  return {
    headline: "You've fooled them.",
    detail: turn.text,
    more: html`<p>${lesson}</p>`,
    moreText: [lesson],
    button: [isFound ? "Continue" : "Find the rule", () => session.go()],
  };
}
