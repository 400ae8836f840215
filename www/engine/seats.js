// Decides the order of the servers on the ring and of the clients in the corners. It is decided once, when a run
// opens, so that nobody changes seats while it plays.

/** @import { Info } from "./types" */

/**
 * @typedef {object} Seats
 * @property {string[]} servers clockwise from the top
 * @property {string[]} clients top left, top right, bottom left and bottom right. An empty corner has an empty name
 */
/** @typedef {{ nodes: { name: string, twinOf?: string }[], clients: { name: string }[] }} Cluster */

/** The direction of each client's corner, as a fraction of a clockwise turn from the top. */
const CORNERS = [0.84, 0.16, 0.62, 0.38];

/**
 * Returns the servers in their usual clockwise order. Four servers are in reading order instead, so that the two
 * sides of a split vote form columns, and a liar's twin is next to it.
 * @param {Cluster["nodes"]} nodes
 */
export function usualOrder(nodes) {
  const twinsOf = (/** @type {string} */ original) => nodes.filter(({ twinOf }) => twinOf === original);
  const originals = nodes.filter(({ twinOf }) => !twinOf);
  const names = originals.flatMap((node) => [node, ...twinsOf(node.name)]).map(({ name }) => name);
  return names.length === 4 ? [names[0], names[1], names[3], names[2]] : names;
}

/**
 * @param {Cluster} cluster
 * @returns {Seats}
 */
export function usualSeats({ nodes, clients }) {
  return { servers: usualOrder(nodes), clients: clients.map(({ name }) => name) };
}

/**
 * Returns the seats that keep the sides of a story's partitions together. The user's own partitions don't count,
 * so that a link to their run opens with the seats that they saw.
 * @param {Cluster} cluster
 * @param {Pick<Info, "story" | "partitions">} info
 * @returns {Seats}
 */
export function seatsFor(cluster, { story, partitions }) {
  const usual = usualSeats(cluster);
  if (story.length === 0) return usual;

  const [first, ...others] = usual.servers;
  const servers = [
    first,
    ...improveBySwapping(others, (order) => countBorders([first, ...order], partitions)),
  ];
  const corners = [...usual.clients, ...CORNERS.slice(usual.clients.length).map(() => "")];
  const clients = improveBySwapping(corners, (order) =>
    countSeparatedClients({ servers, clients: order }, partitions),
  );
  return { servers, clients: clients.slice(0, clients.findLastIndex(Boolean) + 1) };
}

/**
 * Returns the server that is nearest to a client's corner.
 * @param {string} client
 * @param {Seats} seats
 * @param {number} [lean] a fraction of a turn by which to look further clockwise
 */
export function serverNextTo(client, { servers, clients }, lean = 0) {
  // Four servers form a square, so the first is in the top left corner instead of at the top.
  const turn = CORNERS[clients.indexOf(client) % CORNERS.length] + (servers.length === 4 ? 1 / 8 : 0);
  // Two servers sit side by side, with the first on the left.
  if (servers.length === 2) return servers[turn > 0.5 ? 0 : 1];
  return servers[Math.round((turn + lean) * servers.length) % servers.length];
}

/**
 * Returns the index of an endpoint's side. It is −1 for the side of the servers that a partition doesn't name.
 * @param {string} name
 * @param {string[][]} sides
 */
const sideOf = (name, sides) => sides.findIndex((side) => side.includes(name));

/**
 * Counts how often the partitions pass between two neighbours.
 * @param {string[]} servers
 * @param {string[][][]} partitions
 */
function countBorders(servers, partitions) {
  return partitions.flatMap((sides) =>
    servers.filter((name, n) => sideOf(name, sides) !== sideOf(servers[(n + 1) % servers.length], sides)),
  ).length;
}

/**
 * Counts how often the partitions separate a client from the server next to it.
 * @param {Seats} seats
 * @param {string[][][]} partitions
 */
function countSeparatedClients(seats, partitions) {
  return partitions.flatMap((sides) =>
    seats.clients.filter(
      (name) => sideOf(name, sides) >= 0 && sideOf(name, sides) !== sideOf(serverNextTo(name, seats), sides),
    ),
  ).length;
}

/**
 * Swaps two seats at a time for as long as that lowers the cost, so an order that is good enough stays as it is.
 * @param {string[]} order
 * @param {(order: string[]) => number} costOf
 * @returns {string[]}
 */
function improveBySwapping(order, costOf) {
  let best = order;
  let lowest = costOf(order);

  for (let a = 0; a < order.length; a += 1)
    for (let b = a + 1; b < order.length; b += 1) {
      const swapped = order.with(a, order[b]).with(b, order[a]);
      const cost = costOf(swapped);
      if (cost < lowest) [best, lowest] = [swapped, cost];
    }

  return best === order ? order : improveBySwapping(best, costOf);
}
