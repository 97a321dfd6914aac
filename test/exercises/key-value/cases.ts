import type { Cases, Variation } from "../cases.ts";

type Replaces = Variation["replaces"];

const submits = "links: { deliver: (_s, io, _from, m) => io.raft.submit(JSON.stringify(m)) },";
const isNew = "if (last === undefined || compare(m, last) > 0) execute(s, m);";
const toAll = "for (const to of io.nodes) io.links.send(to, s.pending);";
const ownRaft = "compacting-raft.ts";

/** A server of to-all.ts that runs `first` on each call `m`, and submits the call unless `first` returns. */
const beforeSubmit = (first: string): Replaces => [
  [submits, `links: { deliver(s, io, from, m) { ${first}; io.raft.submit(JSON.stringify(m)); } },`],
];

const localRead =
  'return io.links.send(from, { kind: "reply", incarnation: m.incarnation, serial: m.serial, value: s.values.get(m.key) ?? "" })';

const leaderReads: Replaces = [
  ...beforeSubmit(`if (m.kind === "get" && s.isReady) ${localRead}`),
  ["elected: () => undefined,", "elected(s) { s.isElected = true; },"],
  [isNew, `${isNew} s.isReady = s.isElected === true;`],
];

const slowRaft: Replaces = [
  ["{ from: 150, to: 300 }", "{ from: 2500, to: 5000 }", ownRaft],
  ["set(50)", "set(500)", ownRaft],
];

export const cases: Cases = {
  solutions: ["to-all.ts", "one-server.ts"],
  styles: [
    { name: "runs on a Raft with the longest timeouts", of: "one-server.ts", replaces: slowRaft },
    {
      name: "runs on a Raft with the shortest timeouts",
      of: "one-server.ts",
      replaces: [
        ["{ from: 150, to: 300 }", "{ from: 50, to: 100 }", ownRaft],
        ["set(50)", "set(15)", ownRaft],
      ],
    },
    {
      name: "asks a random server every second",
      of: "to-all.ts",
      replaces: [
        [toAll, 'io.links.send(io.nodes[io.random("server", io.nodes.length)], s.pending);'],
        ["set(200)", "set(1000)"],
      ],
    },
    {
      name: "retries every 20 ms, and takes a snapshot after each command",
      of: "to-all.ts",
      replaces: [
        ["set(200)", "set(20)"],
        ["% 10", "% 1"],
      ],
    },
    { name: "takes a snapshot after every 20 commands", of: "to-all.ts", replaces: [["% 10", "% 20"]] },
  ],
  mistakes: [
    {
      name: "reads from the state of any server",
      of: "to-all.ts",
      replaces: beforeSubmit(`if (m.kind === "get") ${localRead}`),
      test: "partitions",
      property: "KV3",
    },
    {
      name: "reads from the state of a server that was elected and has applied a command since",
      of: "to-all.ts",
      replaces: leaderReads,
      test: "deposed-leader",
      property: "KV3",
    },
    {
      name: "reads from its state for 100 ms after it has applied a command",
      of: "to-all.ts",
      replaces: [
        [
          "const m: Call = JSON.parse(command);",
          'const m: Call = JSON.parse(command); if (m.by === io.self) s.leaseEnd = io.clock("monotonic") + 100;',
        ],
        [
          "(_s, io, _from, m) => io.raft.submit(JSON.stringify(m))",
          `(s, io, from, m) => m.kind === "get" && io.clock("monotonic") < s.leaseEnd
            ? io.links.send(from, { ...m, kind: "reply", value: s.values.get(m.key) ?? "" })
            : io.raft.submit(JSON.stringify({ ...m, by: io.self }))`,
        ],
      ],
      test: "deposed-leader",
      property: "KV3",
    },
    {
      name: "has no deduplication",
      of: "to-all.ts",
      replaces: [[isNew, "execute(s, m);"]],
      test: "loss",
      property: "KV2",
    },
    {
      name: "deduplicates only before it submits",
      of: "to-all.ts",
      replaces: [
        ...beforeSubmit(
          "const last = s.replies.get(from); if (last && compare(m, last) <= 0) return io.links.send(from, last)",
        ),
        [isNew, "execute(s, m);"],
      ],
      test: "loss",
      property: "KV2",
    },
    {
      name: "keeps its table only at servers that were elected",
      of: "one-server.ts",
      replaces: [["elected: () => undefined,", "elected(s) { s.store.sessions = {}; },"]],
      test: "lost-replies",
      property: "KV2",
    },
    {
      name: "recognizes only a copy of the last call",
      of: "to-all.ts",
      replaces: [["compare(m, last) > 0", "compare(m, last) !== 0"]],
      test: "all-faults",
      property: "KV3",
    },
    {
      name: "gives up after 40 retries",
      of: "to-all.ts",
      replaces: [
        [
          "timer: { retry: send },",
          "timer: { retry: (s, io) => (s.tries = (s.tries ?? 0) + 1) <= 40 && send(s, io) },",
        ],
      ],
      test: "long-partition",
      property: "KV4",
    },
    {
      name: "answers a retry with the key's present value",
      of: "to-all.ts",
      replaces: [["s.replies.get(m.client)!);", '{ ...m, kind: "reply", value: s.values.get(m.key) ?? "" });']],
      test: "lost-replies",
      property: "KV2",
    },
    {
      name: "takes any reply for that of the pending call",
      of: "to-all.ts",
      replaces: [[" || compare(m, s.pending) !== 0", ""]],
      test: "concurrent",
      property: "KV2",
    },
    {
      name: "indicates each reply",
      of: "to-all.ts",
      replaces: [["s.pending = null;", ""]],
      test: "basic",
      property: "KV1",
    },
    {
      name: "numbers its calls from 1 again after a restart",
      of: "to-all.ts",
      replaces: [["incarnation: io.incarnation,", "incarnation: 0,"]],
      test: "restarts",
      property: "KV4",
    },
    {
      name: "compares serial numbers as text",
      of: "to-all.ts",
      replaces: [["a.serial - b.serial", "String(a.serial).localeCompare(String(b.serial))"]],
      test: "many-requests",
      property: "KV4",
    },
    {
      name: "submits each call only once",
      of: "one-server.ts",
      replaces: [["s.asking.add(from);", "if (s.asking.has(from)) return; s.asking.add(from);"]],
      test: "partitions",
      property: "KV4",
    },
    {
      name: "has no replication, and keeps a log of calls on the disk of one server",
      of: "to-all.ts",
      replaces: [
        [toAll, "io.links.send(0, s.pending);"],
        [
          "  init: () => ({ values:",
          `  disk: { calls: "log" },
          start(s, io) { for (let at = 0; at < io.disk.calls.end; at++) execute(s, io.disk.calls.at(at)); },
          init: () => ({ values:`,
        ],
        ...beforeSubmit(`const last = s.replies.get(from);
          if (!last || compare(m, last) > 0) { io.disk.calls.append(m); execute(s, m); }
          return io.links.send(from, s.replies.get(from))`),
      ],
      test: "failover",
      property: "KV4",
    },
    {
      name: "knows only three servers",
      of: "to-all.ts",
      replaces: [["of io.nodes)", "of [0, 1, 2])"]],
      test: "five-servers",
      property: "KV4",
    },
    {
      name: "takes no snapshots",
      of: "to-all.ts",
      replaces: [["index !== undefined", "false"]],
      test: "bounded-disk",
      property: "KV5",
    },
    {
      name: "keeps the reply to every call",
      of: "one-server.ts",
      replaces: [["if (s.asking.delete", 's.store.sessions[from + "/" + number] = answer; if (s.asking.delete']],
      test: "bounded-disk",
      property: "KV5",
    },
    {
      name: "runs on a Raft whose leader compacts only what every follower has",
      of: "one-server.ts",
      replaces: [
        ["snapshot(_s, io, index, state) {", "snapshot(s, io, index, state) {", ownRaft],
        [
          "if (index > io.disk.log.first)",
          'if (s.role === "leader" && othersOf(io).some((to) => s.match[to] < index - 9)) return; if (index > io.disk.log.first)',
          ownRaft,
        ],
      ],
      test: "bounded-disk",
      property: "KV5",
    },
    {
      name: "leaves the replies to puts out of its snapshots",
      of: "to-all.ts",
      replaces: [
        ["incarnation, serial, value });", 'incarnation, serial, value, isPut: kind === "put" });'],
        ["[...s.replies]]", "[...s.replies].filter(([, { isPut }]) => !isPut)]"],
      ],
      test: "snapshot-restarts",
      property: "KV3",
    },
    {
      name: "leaves the table of replies out of its snapshots",
      of: "to-all.ts",
      replaces: [["[...s.replies]]", "[]]"]],
      test: "snapshot-restarts",
      property: "KV2",
    },
    {
      name: "restores only the snapshot that it starts with",
      of: "to-all.ts",
      replaces: [["const [values, replies]", "if (s.applied > 0) return; const [values, replies]"]],
      test: "lagging-server",
      property: "KV3",
    },
    {
      name: "takes a snapshot before it executes the command of that index",
      of: "one-server.ts",
      replaces: [
        ["apply(s, io, command, index) {", "apply(s, io, command, index) { const before = JSON.stringify(s.store);"],
        ["index, JSON.stringify(s.store)", "index, before"],
      ],
      test: "snapshot-restarts",
      property: "KV3",
    },
    {
      name: "runs on a Raft that never sends its snapshot",
      of: "one-server.ts",
      replaces: [['if (m.kind === "Install" && isCurrent)', "if (false)", ownRaft]],
      test: "lagging-server",
      property: "KV4",
    },
    {
      name: "runs on a Raft that discards confirmed entries when it gets a snapshot",
      of: "one-server.ts",
      replaces: [["if (index > log.end || termAt(io, index) !== snapshot.term) log.cutFrom", "log.cutFrom", ownRaft]],
      test: "slow-disk",
      property: "KV3",
    },
    {
      name: "runs on a Raft that restores a snapshot of entries that it has applied",
      of: "one-server.ts",
      replaces: [
        ["if (index > s.applied) {", "if (index > log.first) {", ownRaft],
        ["s.applied = index;", "s.applied = Math.max(s.applied, index);", ownRaft],
      ],
      test: "slow-disk",
      property: "KV3",
    },
    {
      name: "runs on a Raft that indicates no snapshot after a restart",
      of: "one-server.ts",
      replaces: [["if (io.disk.log.first > 0) restore(s, io);", "s.applied = io.disk.log.first;", ownRaft]],
      test: "snapshot-faults",
      property: "KV3",
    },
  ],
};
