import {
  allArrive,
  calls,
  type Handler,
  isArrivalOf,
  type Lesson,
  type LessonRun,
  type LessonStep,
  type Move,
} from "../../../tools/lesson-engine/index.ts";
import { keyRoutingScenario, type Positions, ringWithDAt, virtualRingWithDAt } from "./key-routing.setup.ts";
import { shardingPicture } from "./sharding.picture.ts";
import { shardingPlayground } from "./sharding.playground.ts";

const gets = (key: number): Move => calls("client", "get", key);
const looksUp = (...keys: readonly number[]): readonly Move[] => [...keys.map(gets), allArrive(), allArrive()];
const addsD = calls("client", "resize", 4);

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Each server stores only a part of the keys",
    caption:
      "Twelve keys are split into three shards, one for each server. This is sharding. To find a key, the client takes its hash modulo the number of servers: [47 mod 3 = 2]. Remainder 2 means server C, which [has 47].",
    moves: looksUp(47),
    handler: "lookUp",
  },
  {
    part: "watch",
    title: "Different shards work in parallel",
    caption:
      "The client sends [get 39] to A and [get 22] to B. Neither server needs the other, so more servers can store more keys and answer more requests. A good hash function spreads the keys about evenly.",
    moves: looksUp(39, 22),
    handler: "lookUp",
    verdict: "holds",
  },
];

const forgets: readonly LessonStep[] = [
  {
    part: "break",
    title: "A fourth server changes the formula",
    caption:
      "The servers fill up, so the client [adds D]. From now on it divides by 4. No key has moved, but [14 mod 4 = 2] still points to server C, and the client [finds 14].",
    moves: [addsD, ...looksUp(14)],
    handler: "lookUp",
    question: {
      text: "How many of the twelve keys now belong to another server?",
      options: [
        { text: "About 3", reply: "That is D's share. But the remainders change for the other servers too." },
        { text: "About 9", reply: "Only one hash in four has the same remainder for 3 and for 4.", isRight: true },
        { text: "All 12", reply: "Key 14 has just been found at its old server." },
      ],
    },
  },
  {
    part: "why",
    title: "Most lookups now go to the wrong server",
    caption:
      "Now [47 mod 4 = 3], so the client asks D, and [misses 47]. The key is still at C. When the placement changes, the keys must move with it.",
    moves: looksUp(47),
    handler: "lookUp",
    verdict: "violated",
  },
];

const rebalancing: readonly LessonStep[] = [
  {
    part: "fix",
    title: "With hash mod n, most keys must move",
    caption:
      "The servers learn that [D joins], and send each key to its new owner. This is rebalancing. Nine of the twelve keys move, although D needs only three. The other six, such as [56], only move between old servers.",
    moves: [addsD, allArrive(), allArrive()],
    handler: "rebalance",
  },
  {
    part: "fix",
    title: "Lookups work again, but the price was high",
    caption:
      "The client [finds 47] at D. But going from n to n + 1 servers moves about n of every n + 1 keys. Adding one server to 99 others would send 99% of the data over the network.",
    moves: looksUp(47),
    handler: "lookUp",
    verdict: "holds",
  },
];

const onRing: readonly LessonStep[] = [
  {
    part: "fix",
    title: "Consistent hashing puts keys and servers on a ring",
    caption:
      "Bend the hashes 0 to 99 into a ring, and give each server a position: A at 33, B at 66, C at 99. In consistent hashing, a key belongs to the next server clockwise: [22 → A].",
    moves: looksUp(22),
    handler: "lookUp",
    question: {
      text: "D joins at position 25. Which keys move?",
      options: [
        { text: "5, 14 and 22", reply: "Only for these keys does D come before their old server.", isRight: true },
        { text: "Only 31", reply: "Key 31 comes after 25, so its next server is still A at 33." },
        { text: "One from each server", reply: "The keys of B and C have the same next server as before." },
      ],
    },
  },
  {
    part: "fix",
    title: "Only the new server's keys move",
    caption:
      "D joins at 25, and takes over the first part of A's arc. So A hands over [5], [14] and [22]. Every other key has the same next server as before, and stays where it is.",
    moves: [addsD, allArrive(), allArrive()],
    handler: "rebalance",
    question: {
      text: "Key 47 becomes very popular. Will more servers spread its load?",
      options: [
        { text: "Yes", reply: "More servers spread the keys, but each key still has one owner." },
        { text: "No", reply: "Every lookup of that key goes to the same server.", isRight: true },
      ],
    },
  },
  {
    part: "fix",
    title: "No placement spreads a single hot key",
    caption:
      "Every [get 47] goes to B, while the other servers are idle. Such a key is a hot spot. Hashing balances keys, not requests. For a key that is mostly read, caches or extra replicas help.",
    moves: [gets(47), allArrive(), gets(47), allArrive(), gets(47), allArrive(), allArrive()],
    handler: "lookUp",
    verdict: "holds",
  },
];

const virtual: readonly LessonStep[] = [
  {
    id: "virtual-nodes",
    part: "fix",
    title: "Virtual nodes give each server several arcs",
    caption:
      "With one position, D relieved only A, and left it a single key. So real systems give each server many positions, called virtual nodes. Here each has three. The rule stays the same: the next position after 22 is one of B's, so [22 → B].",
    moves: looksUp(22),
    handler: "lookUp",
    question: {
      text: "D joins at 15, 40 and 65. Which servers give it keys?",
      options: [
        { text: "Only A", reply: "Only 40 lies in an arc of A. Look at the colours of the ring at 15 and 65." },
        { text: "A, B and C", reply: "Each position cuts an arc of a different server.", isRight: true },
      ],
    },
  },
  {
    id: "virtual-join",
    part: "fix",
    title: "The new server takes a little from each",
    caption:
      "D takes [39] from A, [14] from B and [61] from C. Again only three keys move, but now every server has three. Real positions are random, and the more of them a server has, the more even the shares become.",
    moves: [addsD, allArrive(), allArrive()],
    handler: "rebalance",
    verdict: "holds",
  },
];

const handler = (anchor: string, kind: string): Handler => ({
  file: "src/course/textbook/sharding/key-routing.ts",
  anchor,
  handles: isArrivalOf({ kind }),
});

const withRing = (positions: Positions): Omit<LessonRun, "steps"> => ({
  scenario: keyRoutingScenario(positions),
  picture: shardingPicture(positions),
});

export const shardingLesson: Omit<Lesson, "number"> = {
  id: "sharding",
  title: "Sharding",
  problem:
    "The data no longer fits on one server, so each server stores a part. How does a client find a key, and how much data must move when a server is added?",
  rule: "Sharding splits the keys among servers. When one server joins n others, hash mod n moves almost all keys. Consistent hashing moves only those that the new server takes, on average 1 / (n + 1) of them. Neither spreads the load of a single hot key.",
  keywords: ["partitioning", "hash modulo n", "hash ring", "vnodes", "hot key", "scaling out"],
  terms: ["sharding", "rebalancing", "consistent hashing", "hot spot", "virtual node"],
  scenario: keyRoutingScenario(undefined),
  property: {
    id: "FOUND",
    name: "A lookup finds every stored key",
    violated: "The key exists, but the client asked a server that did not have it.",
    holds: "Every lookup has found its key.",
  },
  picture: shardingPicture(undefined),
  playground: shardingPlayground,
  handlers: { lookUp: handler("const lookUp = ", "get"), rebalance: handler("const rebalance = ", "resized") },
  runs: [
    { steps: watch },
    {
      action: "Break it: add a server",
      condition: "no key moves",
      scenario: keyRoutingScenario(undefined, false),
      steps: forgets,
    },
    { action: "Fix it: move the keys", steps: rebalancing },
    { ...withRing(ringWithDAt(25)), action: "Next: move fewer keys", steps: onRing },
    { ...withRing(virtualRingWithDAt(15)), action: "Next: even out the shards", steps: virtual },
  ],
};
