// `npm run bench -- simulator [--json] [--summary] [--seconds N]`
//
// Measures the messages that the simulator delivers per second on one core. A bare event loop is the baseline.

import { cpus } from "node:os";
import {
  type AnyBound,
  assert,
  type Bound,
  type Links,
  type Module,
  type Nothing,
  network,
  type Sessions,
  stack,
} from "quorate/model";
import {
  type Broadcast,
  bestEffortBroadcast,
  eagerReliableBroadcast,
  increasingTimeout,
  perfectLink,
  type ReplicatedLog,
  raft,
  waitingCausalBroadcast,
} from "quorate/protocols";
import type { Script } from "quorate/simulate";
import { dialsOf, EventHeap, type HashCover, logIgnored, Simulation, seeded } from "#tools";
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";
import { option } from "./support/options.ts";
import { median } from "./support/processor-time.ts";

interface Row {
  readonly what: string;
  readonly deliveredPerSecond: number;
  /** The rate per second of CPU time, including GC threads. It is more reliable on a busy machine. */
  readonly deliveredPerProcessorSecond: number;
  readonly ofBareLoop: number;
  readonly isInSummary: boolean;
}

const isSummary = process.argv.includes("--summary");
const json = process.argv.includes("--json");
const secondsEach = Number(option("seconds") ?? 1.5);

interface Rate {
  readonly perSecond: number;
  readonly perProcessorSecond: number;
}

/** Repeats `once`, which returns its amount of work, for `secondsEach` after a warm-up. Returns the median rates. */
const rateOf = (once: () => number): Rate => {
  once();
  const rates: Rate[] = [];
  const until = performance.now() + secondsEach * 1_000;
  while (rates.length < 3 || performance.now() < until) {
    const start = performance.now();
    const before = process.cpuUsage();
    const done = once();
    const { user, system } = process.cpuUsage(before);
    rates.push({
      perSecond: (done * 1e3) / (performance.now() - start),
      perProcessorSecond: (done * 1e6) / (user + system),
    });
  }
  return {
    perSecond: median(rates.map(({ perSecond }) => perSecond)),
    perProcessorSecond: median(rates.map(({ perProcessorSecond }) => perProcessorSecond)),
  };
};

/** The minimum work of any simulator: pop the earliest event, count it, and schedule the next one. */
const bareLoop = (events: number) => (): number => {
  const heap = new EventHeap<number>();
  const counts = [0, 0, 0, 0, 0];
  let random = 1;
  for (let node = 0; node < 5; node++) for (let copy = 0; copy < 4; copy++) heap.push(copy, node);
  let time = 0;
  for (let event = 0; event < events; event++) {
    time = heap.nextTime;
    const node = heap.pop()!;
    counts[node]!++;
    random = (Math.imul(random, 1_664_525) + 1_013_904_223) >>> 0;
    heap.push(time + 1_000 + (random % 9_000), random % 5);
  }
  return counts.reduce((sum, count) => sum + count, 0);
};

interface Load {
  readonly n: number;
  readonly stack: AnyBound;
  readonly calls: (node: number) => Script["calls"];
  readonly windowMs?: number;
  readonly cover?: HashCover;
  readonly trace?: boolean;
  /** Freeze messages, writes and indications, as runs of user code do. */
  readonly freeze?: boolean;
}

/** Simulates one run without faults, and returns the number of delivered messages. */
const simulate =
  ({ n, stack: bound, calls, windowMs = 1e9, cover = "outside", trace = false, freeze = false }: Load) =>
  (): number => {
    const scripts = Array.from({ length: n }, (_, node) => ({ node, calls: calls(node) }));
    const result = new Simulation({
      scenario: "bench",
      setup: {
        processes: Array.from({ length: n }, (_, node) => ({ name: `p${node + 1}`, stack: bound })),
        workload: () => scripts,
        properties: [],
        faults: { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0 },
        windowMs,
        patienceMs: 0,
      },
      model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
      parameters: {},
      dials: dialsOf(),
      choices: seeded(7),
      schedule: "timed",
      trace,
      cover,
      laws: { rebuild: false, freeze },
      stopAtViolation: true,
      eventsMax: 1e9,
      seed: 7,
      code: "bench",
    }).run();
    return result.deliveries;
  };

/** Forwards every message to the next process, so that only the links are measured. */
const relay = (): Module<{
  provides: { requests: { start: (text: string) => void }; indications: Record<never, never> };
  uses: { links: Links<string> };
  state: Record<never, never>;
}> => ({
  name: "relay",
  source: "this bench",
  init: () => ({}),
  upon: {
    request: { start: (_s, io, text) => io.links.send((io.self + 1) % io.nodes.length, text) },
    links: { deliver: (_s, io, _from, text) => io.links.send((io.self + 1) % io.nodes.length, text) },
  },
});

interface Numbered<M> {
  readonly sequence: number;
  readonly message: M;
}

/** The size of the reorder buffer. It must be a power of two. */
const earlyMax = 1_024;

/**
 * Permanent sessions over a lossless network that reorders. They deliver in FIFO order, as the port requires. With
 * `inOrder: false` they don't, and Raft followers reject many appends that arrive early.
 */
const openSessions = <M>(
  inOrder: boolean,
): Module<{
  provides: Sessions<M>;
  uses: { links: Links<Numbered<M>> };
  state: { sent: number[]; next: number[]; early: (M | null)[][] };
}> => ({
  name: "open sessions",
  source: "this bench",
  init: ({ nodes }) => ({ sent: nodes.map(() => 0), next: nodes.map(() => 0), early: nodes.map(() => []) }),
  start(_s, io) {
    for (const peer of io.nodes) if (peer !== io.self) io.up.opened(peer, 1);
  },
  upon: {
    request: { send: (s, io, to, message) => io.links.send(to, { sequence: s.sent[to]!++, message }) },
    links: {
      deliver(s, io, from, { sequence, message }) {
        if (!inOrder) return io.up.deliver(from, message);
        const early = s.early[from]!;
        let next = s.next[from]!;
        assert(sequence - next < earlyMax, "the reorder buffer overflowed");
        if (early.length === 0) for (let at = 0; at < earlyMax; at++) early.push(null);
        if (sequence !== next) {
          early[sequence & (earlyMax - 1)] = message;
          return;
        }
        let ready: M | null = message;
        while (ready !== null) {
          io.up.deliver(from, ready);
          ready = early[++next & (earlyMax - 1)]!;
          early[next & (earlyMax - 1)] = null;
        }
        s.next[from] = next;
      },
    },
  },
});

/** Makes the leader propose a command every `everyMs` of virtual time. */
const proposer = (
  everyMs: number,
): Module<{
  provides: Nothing;
  uses: { log: ReplicatedLog<string, string> };
  state: { leads: boolean; last: number };
  timers: { next: [] };
}> => ({
  name: "proposer",
  source: "this bench",
  init: () => ({ leads: false, last: 0 }),
  upon: {
    request: {},
    log: {
      ...logIgnored,
      leadership(s, io, role) {
        if (role === "leader" && !s.leads) io.timers.next.set(everyMs);
        s.leads = role === "leader";
      },
    },
    timer: {
      next(s, io) {
        if (!s.leads) return;
        io.log.propose(++s.last, "x=1");
        io.timers.next.set(everyMs);
      },
    },
  },
});

/**
 * With `commitPatienceMs` 0, the leader announces commits at once. With null, it piggybacks them on its next message.
 */
const raftAt = (perSecond: number, inOrder = true, commitPatienceMs: number | null = 0): AnyBound =>
  stack(proposer(1_000 / perSecond), {
    log: stack(raft<string, string>({ commitPatienceMs }), {
      sessions: stack(openSessions(inOrder), { links: network("raft") }),
    }),
  });

const links: AnyBound = stack(relay(), { links: stack(perfectLink(), { stubborn: network() }) });
const chat: Bound<Broadcast<string>> = stack(waitingCausalBroadcast(), {
  reliable: stack(eagerReliableBroadcast(), {
    bestEffort: stack(bestEffortBroadcast(), { links: stack(perfectLink(), { stubborn: network() }) }),
  }),
});
const heartbeats: AnyBound = stack(increasingTimeout({ stepMs: 50 }), { links: network() });

const starts = (): Script["calls"] => [1, 2, 3, 4].map((at) => ({ request: "start", args: [`token ${at}`] }));
const broadcasts =
  (count: number, afterMs: number) =>
  (node: number): Script["calls"] =>
    Array.from({ length: count }, (_, at) => ({ request: "broadcast", args: [`m${node}.${at}`], afterMs }));

const { perSecond: bare } = rateOf(bareLoop(1_000_000));
const rows: Row[] = [];
const measure = (what: string, load: Load, { isInSummary = false } = {}): void => {
  if (isSummary && !isInSummary) return;
  const { perSecond, perProcessorSecond } = rateOf(simulate(load));
  rows.push({
    what,
    deliveredPerSecond: perSecond,
    deliveredPerProcessorSecond: perProcessorSecond,
    ofBareLoop: perSecond / bare,
    isInSummary,
  });
  if (!json) console.log(line(rows.at(-1)!));
};
const thousands = (rate: number): string =>
  `${Math.round(rate / 1_000)
    .toString()
    .padStart(6)} k`;
const line = ({ what, deliveredPerSecond, deliveredPerProcessorSecond, ofBareLoop }: Row): string =>
  `${what.padEnd(58)} ${thousands(deliveredPerSecond)}/s ${thousands(deliveredPerProcessorSecond)}/s of processor  ${ofBareLoop
    .toFixed(3)
    .padStart(6)}`;

if (!json) {
  console.log(
    `Node ${process.version}, ${cpus()[0]?.model.trim() ?? "unknown processor"}, one core; median rates of delivered messages`,
  );
  console.log(`${"bare event loop".padEnd(58)} ${thousands(bare)}/s`);
}
measure("perfect links, 5 processes, event hash", { n: 5, stack: links, calls: starts, windowMs: 100_000 });
measure(
  "causal broadcast through four layers, 5 processes, hash",
  { n: 5, stack: chat, calls: broadcasts(1_600, 20) },
  { isInSummary: true },
);
measure("  the same, messages frozen as in runs of users' code", {
  n: 5,
  stack: chat,
  calls: broadcasts(1_600, 20),
  freeze: true,
});
measure("  the same, every event inside the nodes in the hash", {
  n: 5,
  stack: chat,
  calls: broadcasts(400, 20),
  cover: "full",
});
measure("  the same, event hash, trace kept", { n: 5, stack: chat, calls: broadcasts(400, 20), trace: true });
measure("  the same, event hash, a call each millisecond", { n: 5, stack: chat, calls: broadcasts(1_600, 1) });
for (const n of [3, 10, 30, 100]) {
  const windowMs = Math.max(200, Math.floor(4_000_000 / (n * n)));
  measure(`heartbeat detector, ${n} processes, event hash`, {
    n,
    stack: heartbeats,
    calls: () => [],
    windowMs: Math.min(windowMs, 100_000),
  });
}
measure(
  "Raft, 5 processes, 5,000 commands a virtual second, hash",
  { n: 5, stack: raftAt(5_000), calls: () => [], windowMs: 4_000 },
  { isInSummary: true },
);
measure("  the same, messages frozen as in runs of users' code", {
  n: 5,
  stack: raftAt(5_000),
  calls: () => [],
  windowMs: 4_000,
  freeze: true,
});
measure("  the same, over sessions that reorder", {
  n: 5,
  stack: raftAt(5_000, false),
  calls: () => [],
  windowMs: 4_000,
});
/** Measures the virtual seconds simulated per real second. */
const raftTimesOf = (commitPatienceMs: number | null): Rate => {
  const windowMs = 20_000;
  const run = simulate({ n: 5, stack: raftAt(100, true, commitPatienceMs), calls: () => [], windowMs });
  return rateOf(() => {
    run();
    return windowMs / 1e3;
  });
};
const raftTimes = raftTimesOf(0);
const raftTimesFrugal = isSummary ? undefined : raftTimesOf(null);
const measurements: readonly Measurement[] = [
  ...rows
    .filter(({ isInSummary }) => isInSummary)
    .map(
      (row): Measurement => ({
        what: `simulator: ${row.what}`,
        measured: row.deliveredPerSecond / 1e6,
        unit: "M messages/s",
        beside: `bare event loop ${figure(bare / 1e6)} M/s`,
      }),
    ),
  {
    what: "simulator: Raft, 5 processes, 100 commands a second, against real time",
    measured: raftTimes.perSecond,
    unit: "×",
  },
];
if (json)
  console.log(
    JSON.stringify(
      {
        node: process.version,
        bareLoopPerSecond: bare,
        rows,
        raftTimesRealTime: raftTimes.perSecond,
        raftTimesRealTimeFrugal: raftTimesFrugal?.perSecond,
        measurements,
      },
      null,
      2,
    ),
  );
else {
  const times = ({ perSecond, perProcessorSecond }: Rate): string =>
    `${Math.round(perSecond)} × real time, ${Math.round(perProcessorSecond)} × processor time`;
  console.log(`Raft, 5 processes, 100 commands a virtual second: ${times(raftTimes)}`);
  if (raftTimesFrugal !== undefined)
    console.log(`  the same, commit index piggybacked on the next entries: ${times(raftTimesFrugal)}`);
  console.log(measurementsText(measurements));
}
