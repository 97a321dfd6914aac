import { testCrossed } from "../crossed.ts";

const timeouts = (election: string, heartbeatMs: number) =>
  [
    ["{ from: 150, to: 300 }", election],
    ["set(50)", `set(${heartbeatMs})`],
  ] as const;

const firstTimeout = (from: number, to: number) =>
  ["start: awaitLeader,", `start: (_s, io) => io.timers.election.set({ from: ${from}, to: ${to} }),`] as const;

const withTimer = (handler: string) => ["      heartbeat,\n", `heartbeat, ${handler},\n`] as const;

const pings = [
  ["start: awaitLeader,", "start(s, io) { awaitLeader(s, io); io.timers.ping.set(50); },"],
  withTimer(`ping(_s, io) {
    for (const to of othersOf(io)) io.links.send(to, { kind: "Alive", term: 0 });
    io.timers.ping.set(50);
  }`),
] as const;

await testCrossed(
  "raft",
  {
    "has a short first timeout": [firstTimeout(20, 60)],
    "has a long first timeout": [firstTimeout(1_000, 2_000)],
    "has a very long first timeout": [firstTimeout(3_000, 5_000)],
    "sends pings": pings,
    "sends pings and has slow timeouts": [...timeouts("{ from: 600, to: 1200 }", 200), ...pings],
    "starts an election at once and retransmits its requests": [
      firstTimeout(1, 10),
      ["votes: new Set([io.self]) });", "votes: new Set([io.self]) }); io.timers.again.set(50);"],
      withTimer(`again(s, io) {
        if (s.role !== "candidate") return;
        const [term, length] = [io.disk.term.value, io.disk.log.end];
        for (const to of othersOf(io))
          if (!s.votes.has(to)) io.links.send(to, { kind: "RequestVote", term, length, lastTerm: termAt(io, length) });
        io.timers.again.set(50);
      }`),
    ],
    "counts ticks": [
      ["io.timers.election.set({ from: 150, to: 300 });", '{ _s.ticks = 15 + io.random("ticks", 16); };'],
      ["start: awaitLeader,", "start(s, io) { awaitLeader(s, io); io.timers.election.set(10); },"],
      ["io.timers.election.cancel();", ""],
      [
        "election(s, io) {",
        'election(s, io) { io.timers.election.set(10); if (s.role === "leader" || --s.ticks > 0) return;',
      ],
    ],
    "has slow timeouts": timeouts("{ from: 2500, to: 5000 }", 500),
    "has fast timeouts": timeouts("{ from: 50, to: 100 }", 15),
    "batches entries until the next heartbeat": [["command });\n        heartbeat(s, io);", "command });"]],
  },
  [
    "commits entries of earlier terms by counting replicas",
    "keeps its match indexes when it is elected again",
    "commits beyond a short message, and steps back to any refused index",
  ],
);
