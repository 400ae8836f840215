// A correct Multi-Paxos with a stable leader. It has no vote, and `hint` names the last known leader for redirects.

export const MULTI_PAXOS = `const disk = persistent({ promised: 0, slots: [] });
let mine = 0, active = false, promises = {}, acks = {}, hint = null;
let chosen = [], done = 0, table = {}, progress = {};

const rank = servers.indexOf(me) + 1;
const wait = () => setTimer("suspect", 300, 600);
wait();

function promise(ballot) {
  if (ballot <= disk.promised) return;
  disk.promised = ballot;
  active = false;
  wait();
}
function execute() {
  while (chosen[done] !== undefined) {
    const { cmd } = chosen[done++];
    if (!cmd) { apply(done, null); continue; }
    if (cmd.seq > (table[cmd.client]?.seq ?? 0)) table[cmd.client] = { seq: cmd.seq, result: apply(done, cmd) };
    if (active && table[cmd.client].seq === cmd.seq) reply(cmd, table[cmd.client].result);
  }
}
onTimer("suspect", () => {
  mine = (Math.floor(disk.promised / 16) + 1) * 16 + rank;
  promise(mine);
  promises = { [me]: disk.slots.slice() };
  broadcast("P1a", { ballot: mine });
});
on("P1a", ({ ballot }, from) => {
  promise(ballot);
  if (ballot === disk.promised) send(from, "P1b", { ballot, slots: disk.slots });
});
on("P1b", ({ ballot, slots }, from) => {
  if (active || ballot !== mine || mine !== disk.promised) return;
  promises[from] = slots;
  if (Object.keys(promises).length < majority) return;
  const merged = [];
  for (const list of Object.values(promises)) {
    list.forEach((slot, i) => { if (!merged[i] || slot.ballot > merged[i].ballot) merged[i] = slot; });
  }
  disk.slots = merged.map(({ cmd }) => ({ ballot: mine, cmd }));
  active = true; promises = {}; acks = {}; hint = me;
  cancelTimer("suspect");
  beat();
});
function beat() {
  if (!active) return;
  for (const peer of others) {
    const first = acks[peer] ?? 0;
    send(peer, "P2a", { ballot: mine, first, slots: disk.slots.slice(first), decided: done });
  }
  setTimer("beat", 100);
}
onTimer("beat", beat);
on("P2a", ({ ballot, first, slots, decided }, from) => {
  promise(ballot);
  if (ballot < disk.promised) return send(from, "Nack", { ballot: disk.promised });
  hint = from; wait();
  slots.forEach((slot, i) => { disk.slots[first + i] = slot; });
  for (let i = done; i < decided && disk.slots[i]?.ballot === ballot; i++) chosen[i] = disk.slots[i];
  execute();
  send(from, "P2b", { ballot, count: first + slots.length });
});
on("Nack", ({ ballot }) => promise(ballot));
on("P2b", ({ ballot, count }, from) => {
  if (!active || ballot !== mine) return;
  acks[from] = Math.max(acks[from] ?? 0, count);
  for (let i = done; i < disk.slots.length; i++) {
    if (1 + others.filter((peer) => acks[peer] > i).length >= majority) chosen[i] = disk.slots[i];
  }
  execute();
});
onRequest((cmd) => {
  if (!active) return redirect(cmd, hint === me ? null : hint);
  disk.slots.push({ ballot: mine, cmd });
  beat();
});
`;
