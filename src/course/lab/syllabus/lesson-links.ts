/** The lessons of links that have a number instead of an id. Saved links must keep their lesson, so never edit this. */
const numberedLessons = `no-reply rpc two-generals byzantine-generals system-models ntp monotonic-clocks happens-before
  lamport-clocks vector-clocks failure-detectors causal-broadcast total-order quorums leader-election flp paxos
  raft-election raft-log pbft two-phase-commit linearizability eventual-consistency membership`.split(/\s+/);

/** The id of the lesson that a link names, either by its id or by its number in `numberedLessons`. */
export const lessonIdOf = (name: string): string => numberedLessons[Number(name) - 1] ?? name;

/** Steps that have kept their ids in another lesson. A link may also give the position that a step had. */
const splitOff = (from: string, to: string, positions: { readonly [step: string]: number }) =>
  Object.fromEntries(
    Object.entries(positions).flatMap(([step, at]) => [step, at].map((name) => [`${from}/${name}`, `${to}/${step}`])),
  );

/**
 * The released steps that have moved, as `"system-models/7": "links/1"`. A key hides any step that has its address
 * today, so a lesson must not use that number again.
 */
const movedSteps: { readonly [released: string]: string } = {
  "system-models/5": "links/1",
  "system-models/6": "links/2",
  "system-models/7": "links/3",
  "system-models/8": "links/4",
  "system-models/9": "links/5",
  "system-models/10": "links/6",
  "fallacies/3": "latency/4",
  "fallacies/9": "latency/byte-order",
  "two-generals/9": "two-generals/play",
  "byzantine-generals/9": "byzantine-generals/play",
  "flp/10": "flp/play",
  ...splitOff("raft-log", "raft-safety", {
    outdated: 13,
    "figure-8": 14,
    "old-entry": 15,
    "elected-without": 16,
    overwritten: 17,
    "own-term": 18,
    refused: 19,
    "in-practice": 20,
  }),
  "raft-log/21": "raft-log/play",
  ...splitOff("leader-election", "fencing", {
    lease: 10,
    "lease-expires": 11,
    "late-write": 12,
    "numbered-leases": 13,
    "fencing-token": 14,
    "starts-over": 15,
  }),
  "leader-election/16": "leader-election/play",
  ...splitOff("paxos", "multi-paxos", { duel: 15, livelock: 16, "back-off": 17, "multi-paxos": 19, log: 20 }),
  "paxos/18": "paxos/rules",
  "paxos/21": "paxos/play",
  ...splitOff("pbft", "blockchain", { blockchain: 17, finality: 18 }),
  "pbft/19": "pbft/play",
};

/** The lessons to which released goals have moved. */
const movedGoals: { readonly [released: string]: string } = {
  "raft-log/outdated-leader": "raft-safety",
  "raft-log/figure-8": "raft-safety",
  "raft-log/committed-is-final": "raft-safety",
  "leader-election/slow-write": "fencing",
  "leader-election/fenced": "fencing",
};

/** The lesson that has a goal today. */
export const lessonOfGoal = (id: string, goal: string): string => movedGoals[`${id}/${goal}`] ?? id;

/** The lesson and the step that a link opens today. The `moves` of a playground's link start with their goal. */
export const placeOf = (
  name: string,
  step: string | undefined,
  moves = "",
  moved: typeof movedSteps = movedSteps,
): { readonly id: string; readonly step: string | undefined } => {
  const [id = lessonOfGoal(lessonIdOf(name), moves.split("~")[0]!), movedStep = step] =
    moved[`${lessonIdOf(name)}/${step}`]?.split("/") ?? [];
  return { id, step: movedStep };
};
