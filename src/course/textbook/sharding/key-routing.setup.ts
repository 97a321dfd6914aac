import { hashPlain53, network, stack } from "../../../model/index.ts";
import { properties, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, scenario } from "../../../tools/simulator/index.ts";
import { keyRouting, type OwnerOf } from "./key-routing.ts";

/** The last server joins later. */
export const serverNames: readonly string[] = ["A", "B", "C", "D"];

/** Hashes from 0 to 99. All remainders modulo 12 occur, so they divide evenly among three servers, and among four. */
export const storedKeys: readonly number[] = [5, 14, 22, 31, 39, 47, 56, 61, 72, 78, 88, 93];

export const ringSize = 100;

/** The positions of each server on the ring. Without them, a key belongs to its hash modulo the number of servers. */
export type Positions = readonly (readonly number[])[] | undefined;

/** Each server has `count` positions. All but the first are hashes of its name, in hundredths so that they rarely meet. */
export const ringWithDAt = (position: number, count = 1): Positions =>
  [33, 66, 99, position].map((first, server) =>
    Array.from({ length: count }, (_, at) =>
      at === 0 ? first : (hashPlain53(`${serverNames[server]}#${at}`) % (100 * ringSize)) / 100,
    ),
  );

/** The percentage of the ring that each server owns, in a cluster with this many servers. */
export const sharesOf = (positions: NonNullable<Positions>, servers: number): readonly number[] => {
  const all = positions
    .slice(0, servers)
    .flat()
    .toSorted((one, other) => one - other);
  const arcOf = (end: number): number => (end - all.at(all.indexOf(end) - 1)! + ringSize) % ringSize;
  return positions.map((own, server) =>
    server < servers ? Math.round(own.reduce((sum, end) => sum + arcOf(end), 0)) : 0,
  );
};

/** Three virtual nodes for each server. A, B and C own four keys each, as on the plain ring. */
export const virtualRingWithDAt = (position: number): Positions => [
  [9, 51, 83],
  [26, 58, 91],
  [34, 74, 99],
  [0, 25, 50].map((offset) => (position + offset) % ringSize),
];

export const placementOf =
  (positions: Positions): OwnerOf =>
  (key, servers) => {
    if (positions === undefined) return key % servers;
    const distances = positions
      .slice(0, servers)
      .map((own) => Math.min(...own.map((position) => (position - key + ringSize) % ringSize)));
    return distances.indexOf(Math.min(...distances));
  };

const keysAreFound = property<null>({
  id: "FOUND",
  kind: "safety",
  text: "A lookup of a stored key finds it.",
  init: () => null,
  on(_s, { kind, name, args, event }, report) {
    if (kind !== "indication") return;
    report.premise();
    if (name === "missing") report.violated(`the stored key ${String(args[0])} is not found`, event);
  },
});

/** Four servers, and a client after them. */
export const keyRoutingScenario = (positions: Positions, rebalances = true, followsKeys = true): AnyScenario =>
  scenario({
    id: "sharding/key-routing",
    title: "Which server has the key?",
    model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => {
      const options = { servers: 3, keys: storedKeys, ownerOf: placementOf(positions), rebalances, followsKeys };
      const one = stack(keyRouting(options), { links: network() });
      return {
        processes: [...serverNames, "client"].map((name) => ({ name, stack: one })),
        workload: () => [],
        properties: properties(keysAreFound),
      };
    },
  });
