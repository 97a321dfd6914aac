import { expect, it } from "vitest";
import type { HistoryEvent } from "../../../../tools/maelstrom/recorder.ts";
import type { TestRun } from "../../../../tools/maelstrom/run-test.ts";
import type { TestSettings, WorkloadName } from "../../../../tools/maelstrom/settings.ts";
import { judgeRun } from "./judge-run.ts";
import type { TestFlags } from "./test-flags.ts";

type Call = readonly [at: number, client: number, f: string, value: unknown, more?: Partial<HistoryEvent>];

const judge = (workload: WorkloadName, calls: readonly Call[], flags: Partial<TestFlags> = {}, lagMs = 0, sent = 0) => {
  const history = calls.flatMap(([at, client, f, value, more]): HistoryEvent[] => {
    const event = { process: `c${client}@n${client}`, f, at, value, final: more?.final, key: more?.key };
    return [
      { ...event, type: "invoke", value: f === "read" ? null : value },
      { ...event, type: "ok", ...more },
    ];
  });
  const run = {
    ending: { kind: "complete" },
    history,
    examples: [],
    messages: { clients: { sent: 0, received: 0 }, servers: { sent, received: sent } },
    lateServerMessages: sent,
    lag: { median: lagMs, p99: lagMs, max: lagMs },
  } as unknown as TestRun;
  return judgeRun(
    { workload, rate: 100, timeLimitMs: 20_000, latencyMs: 100, recoveryMs: 10_000 } as TestSettings,
    flags as TestFlags,
    run,
  );
};

const final = { final: true };
const timeout = { type: "info", error: "timeout" } as const;

it.each([
  [399, 0, 119, "holds holds holds"],
  [399, 0, 120, "violated holds holds"],
  [399, 8_000, 120, "unknown holds holds"],
  [400, 0, 0, "holds violated holds"],
  [600, 1, 0, "holds violated unknown"],
  [420, 10, 0, "holds unknown holds"],
  [900, 10, 0, "holds violated violated"],
])("challenge 3d with a latency of %i ms, a lag of %i ms and %i messages: %s", async (ms, lagMs, sent, outcomes) => {
  const calls: Call[] = [
    [50, 0, "broadcast", 7],
    [50 + ms, 1, "read", []],
    [5_000, 0, "read", [7], final],
    [5_000, 1, "read", [7], final],
  ];
  const { findings, statistics } = await judge("broadcast", calls, { challenge: "3d" }, lagMs, sent);
  expect(statistics.elements).toMatchObject({ stable: 1, stale: 1, lost: [], stableLatencies: { 1: ms } });
  expect(
    findings
      .slice(-3)
      .map(({ outcome }) => outcome)
      .join(" "),
  ).toBe(outcomes);
});

it.each<[string, WorkloadName, Call[], string, string | undefined]>([
  [
    "a read of an element that no client added",
    "g-set",
    [
      [1, 0, "add", 1],
      [2, 0, "read", [1, 9], final],
    ],
    "holds",
    "violated",
  ],
  [
    "one final read without an answer",
    "g-set",
    [
      [1, 0, "add", 1],
      [2, 0, "read", [1], final],
      [3, 1, "read", null, { ...final, ...timeout }],
    ],
    "holds",
    "unknown",
  ],
  [
    "a last read without the element, and no final answer",
    "g-set",
    [
      [1, 0, "add", 1],
      [2, 1, "read", []],
      [3, 1, "read", null, { ...final, ...timeout }],
    ],
    "violated",
    undefined,
  ],
  [
    "an early read that is too high",
    "g-counter",
    [
      [1, 0, "read", 50],
      [2, 0, "add", 1],
      [3, 0, "read", 1, final],
    ],
    "holds",
    "violated",
  ],
  [
    "final reads that differ by an unknown addition",
    "g-counter",
    [
      [1, 0, "add", 1],
      [1, 2, "add", 4, timeout],
      [2, 0, "read", 1, final],
      [3, 1, "read", 5, final],
    ],
    "holds",
    "unknown",
  ],
  [
    "a final read that no subset of the additions explains",
    "g-counter",
    [
      [1, 0, "add", 1],
      [1, 2, "add", 4, timeout],
      [2, 0, "read", 3, final],
    ],
    "violated",
    undefined,
  ],
  [
    "a register that reads as null after a write",
    "lin-kv",
    [
      [1, 0, "write", 1, { key: 0 }],
      [2, 0, "read", null, { key: 0 }],
      [3, 0, "read", 1, { key: 0 }],
    ],
    "holds",
    "violated",
  ],
  [
    "a set that answers no final read",
    "g-set",
    [
      [1, 0, "add", 1],
      [2, 0, "read", [1]],
      [3, 0, "read", null, { ...final, ...timeout }],
    ],
    "unknown",
    undefined,
  ],
  [
    "an element that was refused, and is read",
    "g-set",
    [
      [1, 0, "add", 1],
      [1, 1, "add", 2, { type: "fail" }],
      [2, 0, "read", [1, 2], final],
    ],
    "holds",
    "violated",
  ],
  [
    "an echo that times out",
    "echo",
    [
      [1, 0, "echo", "a"],
      [2, 0, "echo", "b", timeout],
    ],
    "violated",
    undefined,
  ],
])("judges %s as Maelstrom does", async (_what, workload, calls, outcome, stricter) => {
  const judged = await judge(workload, calls);
  expect([judged.outcome, judged.judgements[0]!.stricter?.verdict]).toEqual([outcome, stricter]);
});

it.each([
  [0.5, 0, "holds"],
  [0.6, 0, "violated"],
  [0.6, 3_000, "unknown"],
])("half of the calls time out: availability %f with a lag of %i ms %s", async (availability, lagMs, outcome) => {
  const calls = [1, 2, 3, 4].map((at): Call => [at, at, "generate", at, at > 2 ? timeout : {}]);
  expect((await judge("unique-ids", calls, { availability }, lagMs)).outcome).toBe(outcome);
});

it.each([
  [false, "holds"],
  [true, "violated"],
])("a transaction that misses its own write does not hide a dirty write (%s)", async (isDirty, outcome) => {
  const both = (at: number, client: number, operations: unknown[][]): Call => [at, client, "txn", operations];
  const calls = [
    both(1, 0, [
      ["r", 1, isDirty ? 2 : null],
      ["w", 1, 1],
    ]),
    both(1, 1, [
      ["r", 1, 1],
      ["w", 1, 2],
    ]),
    both(2, 0, [
      ["w", 5, 1],
      ["r", 5, null],
    ]),
  ];
  expect((await judge("txn-rw-register", calls, { consistencyModels: ["read-uncommitted"] })).outcome).toBe(outcome);
});

it.each([
  ["still return records", [[0, 7]], [], "unknown"],
  ["return nothing", [], [], "violated"],
  ["fail after one with records", [[0, 7]], [[5, 1, "poll", [["poll"]], timeout] as Call], "violated"],
])("a record is unseen when the final polls end and %s", async (_what, records, later, outcome) => {
  const send = (offset: number): Call => [
    1,
    0,
    "send",
    [["send", "1", 7 + offset]],
    { value: [["send", "1", [offset, 7 + offset]]] },
  ];
  const calls: Call[] = [
    send(0),
    send(1),
    [2, 0, "poll", [["poll"]], { value: [["poll", { 1: [[0, 7]] }]] }],
    [3, 1, "assign", ["1"], { "seek-to-beginning": true }],
    [4, 1, "poll", [["poll"]], { value: [["poll", { 1: records }]] }],
    ...later,
  ];
  expect((await judge("kafka", calls)).outcome).toBe(outcome);
});

it.each([
  ["read-uncommitted", "holds"],
  ["read-committed", "violated"],
] as const)("a transaction reads its own later append: %s %s", async (model, outcome) => {
  const calls: Call[] = [
    [
      1,
      0,
      "txn",
      [
        ["r", 1, [1]],
        ["append", 1, 1],
      ],
    ],
    [2, 0, "txn", [["r", 1, [1]]]],
  ];
  expect((await judge("txn-list-append", calls, { consistencyModels: [model] })).outcome).toBe(outcome);
});

const times = <Item>(count: number, item: (at: number) => readonly Item[]): Item[] =>
  Array.from({ length: count }, (_, at) => item(at)).flat();
const sent = (client: number, offset: number): Call => [
  1,
  client,
  "send",
  [["send", "1", offset]],
  { value: [["send", "1", [offset, offset]]] },
];
const polled = (client: number, from: number, ...offsets: readonly number[]): Call => [
  3,
  client,
  "poll",
  [["poll", { 1: from }]],
  { value: [["poll", { 1: offsets.map((offset) => [offset, offset]) }]] },
];
const rewound = (client: number): Call => [2, client, "assign", ["1"], { "seek-to-beginning": true }];
const emptyPolls = (count: number): Call[] => [
  ...[sent(0, 0), rewound(0), polled(0, 0, 0), rewound(1)],
  ...times(count, () => [polled(1, 0)]),
];
/** Each client writes a key of its own, then reads it and the other client's. */
const writesAndReads = (own: number | null, other: number | null): Call[] =>
  times<Call>(20, (at) => [
    [at, 0, "txn", [["w", at, 1]]],
    [at, 0, "txn", [["r", at, own]]],
    [at, 1, "txn", [["r", at, other]]],
  ]);

it.each<[string, WorkloadName, Call[], string, RegExp?, number?]>([
  [
    "logs with a range of offsets for each node",
    "kafka",
    [sent(0, 0), sent(1, 1_000), rewound(0), polled(0, 0, 0), rewound(1), polled(1, 0, 1_000)],
    "violated",
    /from offset 0 skips offset 0: its first record has offset 1000/,
  ],
  ["a node that never returns a record", "kafka", emptyPolls(50), "violated", /n1 never returns/],
  ["a node that returns a record late", "kafka", [...emptyPolls(40), polled(1, 0, 0)], "holds"],
  ["nodes that store nothing", "txn-rw-register", writesAndReads(null, null), "violated", /store nothing/],
  ["nodes that send no message", "txn-rw-register", writesAndReads(1, null), "violated", /don't replicate/],
  ["nodes that replicate slowly", "txn-rw-register", writesAndReads(1, null), "holds", /^$/, 5],
  ["nodes that share a file", "txn-rw-register", writesAndReads(1, 1), "holds"],
  [
    "a node that guesses the next write",
    "txn-rw-register",
    [
      [1, 0, "txn", [["r", 1, 1]]],
      [2, 1, "txn", [["w", 1, 1]]],
    ],
    "violated",
    /before it was written/,
  ],
  [
    "a node that answers no final read",
    "g-set",
    [
      [1, 0, "add", 1],
      [2, 0, "read", [1], final],
      [3, 1, "read", null, { ...final, ...timeout }],
    ],
    "unknown",
    /has no answer/,
  ],
])("only --strict can object to %s", async (_what, workload, calls, outcome, sentence = /^$/, messages = 0) => {
  const flags = { consistencyModels: ["read-committed"] } as const;
  const plain = await judge(workload, calls, flags, 0, messages);
  const strict = await judge(workload, calls, { ...flags, strict: true }, 0, messages);
  expect([plain.outcome, plain.stricter?.outcome, strict.outcome]).toEqual(["holds", outcome, outcome]);
  expect(strict.stricter?.sentence ?? "").toMatch(sentence);
});

it.each<[string, Call[], string]>([
  ["a record that no final poll shows", [sent(0, 0), sent(0, 1), rewound(0), polled(0, 0, 0), polled(0, 1)], "unknown"],
  ["a record that one node never returns", emptyPolls(50), "unknown"],
  ["a skipped record", [sent(0, 0), sent(0, 1), sent(0, 2), rewound(0), polled(0, 0, 0, 2)], "violated"],
])("judges %s with and without lag", async (_what, calls, withLag) => {
  const outcomeAt = async (lagMs: number) => (await judge("kafka", calls, { strict: true }, lagMs)).outcome;
  expect([await outcomeAt(0), await outcomeAt(3_000)]).toEqual(["violated", withLag]);
});
