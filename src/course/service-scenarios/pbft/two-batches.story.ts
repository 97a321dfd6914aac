import type { ClientMessage, ReplicaMessage } from "../../../service/consensus/pbft/messages.ts";
import type { TellingRun } from "../../../tools/simulator/index.ts";

type Scene = TellingRun["scenes"][number];
type Steps = Scene["steps"];
type Kind = ReplicaMessage<unknown>["kind"] | ClientMessage<unknown, unknown>["kind"];

const client = "client 1";
const replica = (id: number): string => `replica ${id}`;

/** Syncs the writes of a replica half a millisecond after its step. Only then are its messages sent. */
const writes = (ms: number, id: number): Steps => [{ ms: ms + 0.5, step: "sync", process: replica(id) }];
const receives = (ms: number, process: string, from: string, kind: Kind): Steps => [
  { ms, step: "receive", process, from, message: { kind } },
];
const takes = (ms: number, to: number, from: number, kind: Kind): Steps =>
  receives(ms, replica(to), replica(from), kind);
const timesOut = (ms: number, process: string, timer: string): Steps => [
  { ms, step: "timer", process, timer, args: [] },
];
const scene = (caption: string, ...steps: readonly Steps[]): Scene => ({ caption, steps: steps.flat() });

/** A primary that sends its backups different batches, and the view change that replaces it. */
export const twoBatchesStory: TellingRun = {
  title: "One number, two batches: a primary that equivocates is replaced",
  parameters: { n: 4, f: 1, clients: 1, operations: 1, lies: "orders" },
  scenes: [
    scene(
      "The client introduces itself to the replicas.",
      ...[1, 2, 3].map((id) => receives(1, replica(id), client, "hello")),
      ...[1, 2, 3].map((id) => receives(2, client, replica(id), "welcome")),
    ),
    scene(
      "It sends a write to the primary, replica 0. That one lies: under number 1, replica 2 gets the write, and replicas 1 and 3 get an empty batch.",
      [{ ms: 10, step: "call", process: client, request: "invoke", args: [{ kind: "write", value: "v4.1" }] }],
      receives(11, replica(0), client, "request"),
      [{ ms: 11, step: "settle", process: replica(0) }],
      ...[1, 2, 3].flatMap((id) => [takes(11 + id, id, 0, "pre-prepare"), writes(11 + id, id)]),
    ),
    scene(
      "Replica 2 stands alone with the write: no quorum prepares it. The client gets no result, and asks all replicas.",
      takes(16, 2, 1, "prepare"),
      takes(16, 2, 3, "prepare"),
      takes(16, 1, 2, "prepare"),
      takes(16, 3, 2, "prepare"),
      timesOut(70, client, "retry"),
      ...[1, 2, 3].map((id) => receives(71, replica(id), client, "request")),
    ),
    scene(
      "The write is not executed in time. The backups suspect the primary, and ask for the next view. Only then does replica 1 receive the message that replica 3 prepared the empty batch too.",
      ...[1, 2, 3].flatMap((id) => [timesOut(190 + id, replica(id), "replica.suspect"), writes(190 + id, id)]),
      takes(194, 1, 3, "prepare"),
    ),
    scene(
      "Replica 1 is the primary of view 1. With three view changes, its own among them, it begins the view. No batch was prepared in view 0, so none is ordered again.",
      ...[2, 3].map((id) => takes(195, 1, id, "view-change")),
      writes(195, 1),
      ...[2, 3].flatMap((id) => [takes(195 + id, id, 1, "new-view"), writes(195 + id, id)]),
    ),
    scene(
      "It orders the write. Three replicas prepare and commit it, and the lie has changed nothing.",
      [{ ms: 200, step: "settle", process: replica(1) }],
      writes(200, 1),
      ...[2, 3].flatMap((id) => [takes(200 + id, id, 1, "pre-prepare"), writes(200 + id, id)]),
      ...[
        [1, 2],
        [1, 3],
        [2, 3],
        [3, 2],
      ].map(([to, from]) => takes(205, to!, from!, "prepare")),
      ...[1, 2, 3].map((id) => writes(205 + id, id)),
      ...[
        [1, 2],
        [1, 3],
        [2, 1],
        [2, 3],
      ].map(([to, from]) => takes(210, to!, from!, "commit")),
    ),
    scene(
      "The client accepts the result when f + 1 = 2 replicas agree on it.",
      receives(211, client, replica(1), "reply"),
      receives(211, client, replica(2), "reply"),
    ),
  ],
};
