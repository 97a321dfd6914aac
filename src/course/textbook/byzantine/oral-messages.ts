import {
  anything,
  equal,
  fieldsOf,
  type Links,
  listOf,
  type Module,
  type NodeId,
  type Shape,
  wholeNumber,
} from "../../../model/index.ts";
import type { ByzantineGenerals, Council } from "./byzantine-generals.ts";

/** An order and its path: from the commander to the general that relayed it last. */
export interface Oral<V> {
  readonly path: readonly NodeId[];
  readonly value: V;
}

const isOral: Shape = fieldsOf<Oral<unknown>>({ path: listOf(wholeNumber), value: anything });

const keyOf = (path: readonly NodeId[]): string => path.join(">");

/** The value with more than half of the votes, or the fallback. */
const majority = <V>(votes: readonly V[], fallback: V): V => {
  const at = votes.findIndex((vote) => 2 * votes.filter((other) => equal(other, vote)).length > votes.length);
  return at < 0 ? fallback : votes[at]!;
};

/**
 * A lieutenant's value for a path, computed from what it received along the path and what each other general reported
 * to have received. This is the recursion of OM(m), evaluated from the leaves up.
 */
const resolve = <V>(
  heard: ReadonlyMap<string, V>,
  path: readonly NodeId[],
  council: Council<V>,
  others: readonly NodeId[],
): V => {
  const own = heard.get(keyOf(path)) ?? council.fallback;
  if (path.length > council.m) return own;
  const rest = others.filter((node) => !path.includes(node));
  return majority([own, ...rest.map((node) => resolve(heard, [...path, node], council, others))], council.fallback);
};

/**
 * The Byzantine generals with oral messages, OM(m): in m + 1 rounds every lieutenant relays the orders that it received
 * along each path. Then it takes majorities, starting with the longest paths. Tolerates m traitors among n ≥ 3m + 1
 * generals. With three generals and one traitor, a lieutenant can't distinguish a lying commander from a lying
 * lieutenant.
 *
 * Requires synchrony, because the absence of a message must be detected. All generals start their rounds together.
 *
 * Source: Lamport, Shostak, Pease 1982, section 3.
 */
export const oralMessages = <V>(
  council: Council<V>,
  bug?: "relay-not-checked",
): Module<{
  provides: ByzantineGenerals<V>;
  uses: { links: Links<Oral<V>> };
  state: { round: number; heard: Map<string, V>; toPassOn: Oral<V>[] };
  timers: { roundEnds: [] };
}> => ({
  name: "oral messages",
  source: "Lamport, Shostak, Pease 1982, section 3",
  init: () => ({ round: 0, heard: new Map(), toPassOn: [] }),
  start(_s, io) {
    if (io.self !== council.commander) io.timers.roundEnds.set(council.roundMs);
  },
  upon: {
    request: {
      order(_s, io, value) {
        if (io.self !== council.commander) return io.note("only the commander gives orders");
        for (const node of io.nodes) if (node !== io.self) io.links.send(node, { path: [io.self], value });
      },
    },
    links: {
      deliver(s, io, from, oral) {
        if (!isOral(oral)) return io.note("ignores a malformed order from", from);
        const { path } = oral;
        const belongs =
          path.length === s.round + 1 &&
          path[0] === council.commander &&
          (path[s.round] === from || bug === "relay-not-checked") &&
          !path.includes(io.self) &&
          path.every((general) => io.nodes.includes(general)) &&
          new Set(path).size === path.length;
        if (!belongs || s.heard.has(keyOf(path))) return io.note("not part of this round", path);
        s.heard.set(keyOf(path), oral.value);
        s.toPassOn.push(oral);
      },
    },
    timer: {
      roundEnds(s, io) {
        const heard = s.toPassOn;
        s.toPassOn = [];
        if (s.round === council.m) {
          const others = io.nodes.filter((node) => node !== io.self);
          return io.up.obey(resolve(s.heard, [council.commander], council, others));
        }
        s.round++;
        io.timers.roundEnds.set(council.roundMs);
        for (const { path, value } of heard)
          for (const node of io.nodes)
            if (node !== io.self && !path.includes(node)) io.links.send(node, { path: [...path, io.self], value });
      },
    },
  },
});
