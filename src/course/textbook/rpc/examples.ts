import { crash, oneWay, type TimedExamples } from "../timed-example.setup.ts";

const binding = { "events of the setup": ["restored", "bind", "bound"] };

export const rpcExamples: TimedExamples = {
  "rpc/marshalling": {
    calls: [
      [0, "p1", "send", 2, 9007199254740993n],
      [20, "p2", "send", 1, new Map([[1, "one"]])],
      [40, "p0", "send", 1, 7],
    ],
    parts: [
      ["p2 deliver", "An integer above 2^53 becomes bytes, and arrives with all its digits."],
      ["p1 deliver", "A map arrives as a map."],
      ["p1 refuses", "p0 runs an older version of the format, so p1 refuses its bytes."],
    ],
  },
  "rpc/no-reply": {
    set: { trouble: "reply lost" },
    hides: binding,
    parts: [
      ["client 1 like(call 1) =", "The first call gets its reply."],
      [
        400,
        "No reply to the second call gets through, and the client gives up. A lost request or a crashed server would look the same to it, but here the call was executed.",
      ],
    ],
  },
  "rpc/at-most-once": {
    set: { clients: 1 },
    calls: [[0, "client 1", "like", 1]],
    lost: [[0, 1, 1]],
    hides: binding,
    parts: [
      ["server executed", "The server executes the call and remembers its result. The reply is lost."],
      [
        "client 1 like(call 1) =",
        "The client retries. The server sends the result again, without executing the call a second time.",
      ],
    ],
  },
  "rpc/at-least-once": {
    set: { clients: 1, service: "counter" },
    calls: [[0, "client 1", "like", 1]],
    lost: [[0, 1, 0]],
    hides: binding,
    parts: [
      ["server executed", "The server counts the like: 12,301. The reply is lost."],
      ["client 1 like(call 1) =", "The client retries, and the server counts the same like again: 12,302."],
    ],
  },
  "rpc/exactly-once": {
    set: { clients: 1 },
    calls: [[0, "client 1", "like", 1]],
    lost: [[0, 1, 0]],
    faults: [crash(0, 12, 18)],
    hides: binding,
    parts: [
      ["server executed", "The server logs the like together with the number of the call. The reply is lost."],
      ["server recovers", "The server crashes, and rebuilds its state from the log."],
      [
        "client 1 like(call 1) =",
        "The client retries. The server finds the call in its log and only repeats the reply.",
      ],
    ],
  },
  "rpc/deadlines": {
    calls: [
      [0, "client 1", "like", 1],
      [1, "client 2", "like", 1],
      [2, "client 3", "like", 1],
    ],
    hides: { ...binding, "progress checks": ["under way", "timeout for call", "an answer"] },
    hidesRoutine: true,
    parts: [
      [17, "Three clients call, each with a deadline of 60 ms. A call takes the server 25 ms."],
      [
        120,
        "Each request carries its remaining time. The server counts it down, and skips the third call, whose client has given up.",
      ],
    ],
  },
  "rpc/idempotent-retry": {
    set: { clients: 1 },
    calls: [
      [0, "client 1", "likeAs", 1, 1_000_001],
      [100, "client 1", "like", 2],
    ],
    model: { network: "fair-loss" },
    faults: [oneWay([0], [1], 0, 20), oneWay([0], [1], 100, 120)],
    hides: binding,
    parts: [
      [
        "client 1 likeAs(call 1) =",
        "The reply to likeAs is lost. The call is idempotent, so the client retries, and the count stays at 12,301.",
      ],
      [300, "The reply to like is lost too. A retry could count twice, so the call fails instead."],
    ],
  },
  "rpc/add-remove": {
    calls: [
      [0, "client 1", "add", 1, "x", 1],
      [8, "client 2", "remove", 1, "x", 2],
      [150, "client 2", "has", 2, "x"],
    ],
    lost: [[0, 1, 0]],
    hides: { ...binding, executions: ["executed"] },
    parts: [
      ["client 2 remove(call 1) =", "Client 1 adds x, and the reply is lost. Client 2 removes x."],
      ["client 1 add(call 1) =", "Client 1 retries its old request."],
      [
        "client 2 has(call 2) = false",
        "The tombstone has the later timestamp, so x stays removed. Without it, x would be back.",
      ],
    ],
  },
};
