// Describes the screen for its history entry. Each part of the page declares what it keeps there as its `memory`.

/**
 * @param {import("./app.js").App} app
 * @returns {Promise<import("./address.js").Description>}
 */
export async function describeScreen({ page, activity }) {
  const { run, lesson, modes, sandbox, router } = page;
  // A page that only plays by itself keeps the address that it was opened with.
  const hasLink = activity.acted || lesson.key || modes.replacingMode || router.entry === "new";

  const memory = Object.assign(run.memory, lesson.memory, sandbox.memory, modes.memory);
  return { link: hasLink ? await lesson.linkHere() : null, memory };
}
