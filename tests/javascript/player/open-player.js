import { Connection } from "../../../www/engine/connection.js";
import { MainThreadHost } from "../../../www/engine/main-thread-host.js";
import { OpenRun } from "../../../www/views/player/open-run.js";
import { Player } from "../../../www/views/player/player.js";

export const connectTo = (Run) => new Connection(() => new MainThreadHost(Run));

/** Shows a scenario's text or a `{ link }` in a player, and returns that player. */
export async function openPlayer(connection, source, player = new Player(() => {})) {
  const run = await new OpenRun().open(connection, typeof source === "string" ? { text: source } : source);
  await run.load();
  player.show(run);
  return player;
}
