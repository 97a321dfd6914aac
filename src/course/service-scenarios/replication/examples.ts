import type { Omissions, TimedExample } from "../../../tools/simulator/scenario/timed-example.ts";
import { oneWay, type TimedExamples } from "../../textbook/timed-example.setup.ts";

export const replicas: NonNullable<Omissions["hides"]> = {
  "messages of Raft": ["RequestPreVote", "RequestVote", "AppendEntries", "InstallSnapshot", "ReadIndex", "ready"],
  "checksums of the state": ["hash("],
  "reports of disk space": ["space"],
  notes: ["from an earlier election", "no open session", "session ended", "begins", "done", "an answer that"],
};
export const service: Omissions & Pick<TimedExample, "from"> = { hidesRoutine: true, hides: replicas, from: 400 };
const add = (ms: number, client: number, call: number, by: number): NonNullable<TimedExample["calls"]>[number] => [
  ms,
  `client ${client}`,
  "execute",
  call,
  { by, author: client, number: call },
];

export const replicatedServiceExamples: TimedExamples = {
  "service/counter": {
    ...service,
    set: { clients: 1 },
    calls: [add(400, 1, 1, 3)],
    faults: [oneWay([0], [3], 425, 440)],
    parts: [
      ["client 1 opened", "The client opens a session with the leader."],
      [445, "All replicas apply its addition, but the reply is lost."],
      [
        "client 1 outcome",
        "The client retries, and the reply gets through. Session and number identify the command, so the counter is 3, not 6.",
      ],
    ],
  },
  "service/forwarded": {
    ...service,
    set: { clients: 1 },
    calls: [add(400, 1, 1, 3)],
    parts: [
      [
        "client 1 open refused",
        "The client can't reach the leader, replica 1. Replica 2 refuses, since it is a follower.",
      ],
      ["client 1 opened", "The client asks it to forward requests, and gets a session through it."],
      [464, "The command and its reply take the same way."],
    ],
  },
  "service/limits": {
    ...service,
    set: { clients: 1 },
    calls: [1, 2, 3, 4].map((call) => [398 + 2 * call, "client 1", "query", call, null, "linearizable"] as const),
    parts: [
      ["client 1 queries refused", "A replica holds at most three queries. It refuses the fourth as overloaded."],
      [
        "client 1 result(call 4",
        "It answers the three. Then it has room again, and answers the client's retry, which is not drawn.",
      ],
    ],
  },
  "service/requests": {
    ...service,
    set: { replicas: 3, voters: 3 },
    hides: { ...replicas, "messages of Raft": ["RequestPreVote", "AppendEntries", "ready"] },
    calls: [[400, "replica 1", "operate", 1, { kind: "transfer", to: 2 }]],
    parts: [
      [405, "The operator asks replica 1 to hand over to replica 3. The leader tells it to start an election."],
      [
        "replica 1 ended",
        "The request stays pending while replica 1 steps down, and succeeds only when replica 3 leads.",
      ],
    ],
  },
  "service/session-limits": {
    ...service,
    from: 300,
    calls: [add(300, 1, 1, 1), add(330, 2, 1, 2), add(980, 3, 1, 3)],
    hides: { ...replicas, "applied commands": ["applied"], "attempts at followers": ['open refused("not'] },
    parts: [
      ["client 2 outcome", "Two clients take the only two sessions, and then stay silent."],
      [
        "client 3 outcome",
        "A third client needs a session. The leader ends a silent one to make room, so no client is locked out.",
      ],
    ],
  },
};
