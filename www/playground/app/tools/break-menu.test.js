import { expect, test, vi } from "vitest";
import { breakItems } from "./break-menu.js";

const protocol = { findsLeader: true, leads: "leads" };

/** Returns a fake page whose run has the given servers. */
function page(nodes, { cuts = [], isFaulty = false, findsLeader = true, slots = false } = {}) {
  const frame = { nodes, cuts, holds: [] };
  const fault = { name: "Random faults", isOpen: isFaulty, open: vi.fn() };
  const info = { protocol: { ...protocol, findsLeader, slots } };
  return { player: { frame, info }, modes: { menuItems: () => [fault] }, act: vi.fn(), fault };
}

const node = (name, more = {}) => ({ name, up: true, paused: false, kind: "idle", term: "2", ...more });
const labels = (items) => items.map(({ label }) => label);
const choose = (items, label) => items.find((item) => item.label === label).open();

test("one item fixes every fault, and appears at the top only when something is broken", () => {
  const healthy = [node("n1"), node("n2"), node("n3", { kind: "leading" })];
  expect(labels(breakItems(page(healthy)))).not.toContain("Fix everything");

  const broken = page([node("n1", { up: false }), node("n2", { paused: true }), node("n3")], {
    cuts: [{ from: "n1", to: "n3" }],
    isFaulty: true,
  });
  const [first] = breakItems(broken);
  expect(first.label).toBe("Fix everything");
  first.open();
  expect(broken.fault.open).toHaveBeenCalled(); // toggles random faults off
  expect(broken.act).toHaveBeenCalledWith(["heal", []], ["restart", ["n1"]], ["resume", ["n2"]]);
});

test("targets the newer of two leaders, and is disabled when there is no leader", () => {
  const two = page([node("n1", { kind: "leading", term: "9" }), node("n2", { kind: "leading", term: "10" })]);
  choose(breakItems(two), "Crash the leader, n2");
  expect(two.act).toHaveBeenCalledWith(["crash", ["n2"]]);

  const none = breakItems(page([node("n1"), node("n2")])).find(({ label }) => label === "Crash the leader");
  expect(none).toMatchObject({ enabled: false, why: "No server leads right now" });
  expect(labels(breakItems(page([node("n1")], { findsLeader: false, slots: true })))).not.toContain(
    "Crash the leader",
  );
});

test("targets the leader even if clients don't have to find it, as in ZAB", () => {
  const zab = page([node("n1", { kind: "leading", term: "1" })], { findsLeader: false });
  expect(labels(breakItems(zab))).toContain("Crash the leader, n1");
});
