import type { Parameters } from "../../../tools/checkers/index.ts";
import { calls, type Deed, type Goal, type Playground } from "../../../tools/lesson-engine/index.ts";
import { hueOf, type Snapshot } from "../../../tools/simulator/index.ts";
import { keyRoutingScenario, ringWithDAt, sharesOf, storedKeys } from "./key-routing.setup.ts";
import { holderOf, keysAt, sendsOf, serversIn, shardingPicture, toneOfKey } from "./sharding.picture.ts";

const ring = "consistent hashing";
const modulo = "hash mod n";
const serverD = 3;

const adds = (says: string): Deed => ({ kind: "request", text: "Add server D", says });
const gets = (key: number): Deed => ({ kind: "request", text: `Get ${key}` });

const hasGrown = ({ events }: Snapshot): boolean => serversIn(events) > 3;
const sharesFor = ({ position, virtualNodes }: Parameters): readonly number[] =>
  sharesOf(ringWithDAt(Number(position), Number(virtualNodes))!, 4);
const isEven = (values: Parameters): boolean => sharesFor(values).every((percent) => Math.abs(percent - 25) <= 5);
const whyNoChange = ({ events }: Snapshot): string =>
  serversIn(events) === 3 ? "" : "The cluster changes once in each run. Undo, or reset.";

const ifCHasLeft = ({ events }: Snapshot): string =>
  serversIn(events) < 3 ? "C has left, so D can't join in this run. Undo that." : "";

const isSettled = (snapshot: Snapshot): boolean =>
  hasGrown(snapshot) && storedKeys.every((key) => holderOf(key, snapshot) >= 0);

const goals: readonly Goal[] = [
  {
    id: "miss",
    title: "Miss a key",
    text: "A rule is off: no key moves when a server joins. Make a lookup miss a key that is stored.",
    hint: "Add server D, and then get a key that lies on its arc of the ring.",
    moral:
      "The key is still there, but the client now computes another server for it. A new placement needs rebalancing.",
    settings: { rebalances: false },
    breaks: "FOUND",
    coach: ({ events }) => (serversIn(events) !== 3 ? "Now get a key." : "Start with “Add server D”."),
    solution: { deeds: [adds("Now 14 lies on D's arc. But it is still stored at A."), gets(14)] },
  },
  {
    id: "cool-down",
    title: "Split a hot shard",
    text: "Keys 47 and 56 are popular, and server B has both. Choose D's position on the ring and add it, so that the two keys end up on different servers.",
    hint: "A key belongs to the first server at or after its hash. D must come after one of the keys, and before the other.",
    moral:
      "D took a part of B's arc, and no other server was disturbed. This helps with two hot keys. A single hot key can't be split by any placement: it needs copies or a cache.",
    unlocks: ["position"],
    reached: (snapshot) => isSettled(snapshot) && holderOf(47, snapshot) !== holderOf(56, snapshot),
    coach: (snapshot, { position }) =>
      hasGrown(snapshot) && (Number(position) < 47 || Number(position) >= 56)
        ? "With D there, the two keys stay together. Move the slider to try again."
        : ifCHasLeft(snapshot),
    solution: { settings: { position: 50 }, deeds: [adds("At 50, D takes 39 and 47 from B, and leaves it 56.")] },
  },
  {
    id: "even-out",
    title: "Even it out",
    text: "With one position each, D would leave A only 8% of the ring. Give the servers virtual nodes, so that all four get between 20% and 30%. Then add D.",
    hint: "Raise the slider, and watch the bars. The positions are random, so more of them help only on average.",
    moral:
      "A server's share is now the sum of many small arcs, so long and short ones cancel out. And D's arcs lie all around the ring, so it has more than one neighbour to relieve. Twelve keys are too few to follow these shares, but millions would.",
    unlocks: ["virtualNodes"],
    isAtRest: true,
    reached: (snapshot, values) => hasGrown(snapshot) && isEven(values),
    coach: (snapshot, values) => {
      if (ifCHasLeft(snapshot) !== "") return ifCHasLeft(snapshot);
      if (isEven(values)) return hasGrown(snapshot) ? "" : "These shares are even enough. Add D.";
      return `Now they get ${Math.min(...sharesFor(values))}% to ${Math.max(...sharesFor(values))}%.`;
    },
    solution: { settings: { virtualNodes: 40 }, deeds: [adds("Each server has 40 small arcs.")] },
  },
  {
    id: "in-transit",
    title: "Caught in transit",
    text: "With hash mod n, keys move to their new owners. But a server that lacks a key says so at once. Make a lookup miss a key that is stored.",
    hint: "While a key travels, no server has it. Add D, and get a key right away.",
    moral:
      "Rebalancing takes time, and lookups don't stop for it. So the old owner must forward a lookup, and the new owner must wait for the key.",
    settings: { placement: modulo, follows: false },
    breaks: "FOUND",
    solution: { deeds: [adds("The lookup reaches D before key 47 does."), gets(47)] },
  },
  {
    id: "old-servers",
    title: "Disturb the others",
    text: "With consistent hashing, place D so that adding it moves a key from one old server to another old server.",
    hint: "A key goes to the next server on the ring. Which server can be next that was not next before?",
    moral:
      "A, B and C keep their positions, so a key's next server is either the same as before, or D. Keys move only to the new server. With hash mod n, six of these twelve keys move between old servers.",
    unlocks: ["position", "virtualNodes"],
    reached: (snapshot) => hasGrown(snapshot) && sendsOf("move", snapshot).some(({ peer }) => peer !== serverD),
    isImpossible: true,
    solution: {
      settings: { position: 80 },
      deeds: [adds("At 80, D takes two keys from C. Nothing else moves."), { kind: "wait", until: 40 }],
    },
  },
];

export const shardingPlayground: Playground = {
  caption:
    "Twelve keys are spread over three servers. Add server D or remove server C, and count the keys that move. Then try virtual nodes, and hash mod n.",
  settings: [
    { kind: "choice", name: "placement", text: "Placement", options: [ring, modulo] },
    // No step of this slider is the position of another server.
    { kind: "slider", name: "position", text: "D's position on the ring", min: 0, max: 95, step: 5, initial: 25 },
    { kind: "slider", name: "virtualNodes", text: "Virtual nodes per server", min: 1, max: 50, initial: 1 },
    { kind: "rule", name: "rebalances", text: "Move keys to their new owners" },
    { kind: "rule", name: "follows", text: "Lookups wait for a moving key" },
  ],
  run: ({ placement, position, virtualNodes, rebalances, follows }) => {
    const positions = placement === ring ? ringWithDAt(Number(position), Number(virtualNodes)) : undefined;
    return {
      scenario: keyRoutingScenario(positions, rebalances === true, follows === true),
      picture: shardingPicture(positions, true),
      clients: ["client"],
      requests: [
        { text: "Add server D", at: "client", move: calls("client", "resize", 4), whyNot: whyNoChange },
        { text: "Remove server C", at: "client", move: calls("client", "resize", 2), whyNot: whyNoChange },
        ...[14, 47, 78].map((key) => ({ text: `Get ${key}`, at: "client", move: calls("client", "get", key) })),
      ],
      bans: [{ verbs: ["crash"], reason: "These shards have no replicas. In a real store, each is replicated." }],
      face: (lane, snapshot) => {
        if (lane === 0) return null;
        const { length } = keysAt(lane - 1, snapshot);
        return { text: `${length}`, detail: length === 1 ? "key" : "keys", tone: hueOf(lane) };
      },
      strip: (lane, snapshot) =>
        lane === 0
          ? [{ text: `n=${serversIn(snapshot.events)}` }]
          : keysAt(lane - 1, snapshot).map((key) => ({ text: `${key}`, tone: toneOfKey(key, positions) })),
    };
  },
  goals,
};
