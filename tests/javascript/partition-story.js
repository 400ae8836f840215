// The most ordinary story that Share proposes: write, partition, write on both sides and heal.

import { DirectEngine } from "../../www/engine/direct.js";
import { Draft } from "../../www/playground/share/story/draft.js";
import { freshText } from "./sources.js";

/** Returns the story's draft and its scenario. The leader and its neighbour are the minority. */
export async function partitionStory(Run, protocol, seed) {
  const run = Run.fromText(freshText(protocol).replace(/seed \d+/, `seed ${seed}`));
  const wait = (ms) => run.run(run.frame().at + (ms + seed * 7) * 1000);
  const leaderBut = (other) =>
    run.frame().nodes.find(({ kind, name }) => kind === "leading" && name !== other)?.name;

  wait(2000);
  const old = leaderBut();
  const minority = [old, `n${(Number(old[1]) % 5) + 1}`];
  const majority = ["n1", "n2", "n3", "n4", "n5"].filter((name) => !minority.includes(name));

  run.act(`submit c1 -> ${old} set x=1`);
  wait(400);
  run.act(`partition ${minority.join(" ")} c1 | ${majority.join(" ")} c2`);
  wait(150);
  run.act(`submit c1 -> ${old} set x=2`);
  wait(2000);
  run.act(`submit c2 -> ${leaderBut(old) ?? majority[0]} set x=3`);
  wait(600);
  run.act("heal");
  run.run(run.frame().at + 1_500_000);

  const engine = new DirectEngine(Run);
  const draft = await Draft.propose(engine, run.toText(), run.frame());
  return { draft, text: await draft.text(engine) };
}
