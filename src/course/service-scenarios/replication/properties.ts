import { describe, type EventId, type NodeId } from "../../../model/index.ts";
import type { HashReports } from "../../../service/replication/replica/hash-reports.ts";
import { spelledOut } from "../../../tools/checkers/output-difference.ts";
import { alsoAt } from "../../../tools/checkers/properties/observed-ports.ts";
import {
  type AnyProperty,
  type PropertyEvent,
  property,
  type Report,
} from "../../../tools/checkers/properties/property.ts";

/*
 * Properties of a replicated service. They watch the clients' requests `execute(call, command)` and `query(call, …)`,
 * the clients' indications `outcome(call, outcome)` and `result(call, outcome)`, and the replicas' indication
 * `applied(index, place, command, end)`. A replica repeats `applied` when it replays its log after a restart.
 */

/** Counts for all commands with equal content, which the properties cannot tell apart. */
interface Tally {
  /** `asked` counts the requests. The next two fields count the outcomes that said "not applied" and "applied". */
  asked: number;
  without: number;
  withEffect: number;
  /** The log positions at which the command was applied, each with its first event. */
  readonly turns: Map<string, EventId>;
  /** For OUT1: the same positions, and those whose indication has not left its server. */
  readonly positions: Set<string>;
  /** The event of the last outcome that reported no effect. */
  claim: EventId;
}

type Tallies = Map<string, Tally>;

const tallyOf = (tallies: Tallies, command: unknown): Tally => {
  const name = describe(command, 10_000);
  let tally = tallies.get(name);
  if (tally === undefined) {
    tally = { asked: 0, without: 0, withEffect: 0, turns: new Map(), positions: new Set(), claim: 0 };
    tallies.set(name, tally);
  }
  return tally;
};

/** The position of a command in the log, as "index/place". */
const positionOf = ([index, place]: readonly unknown[]): string => `${String(index)}/${String(place)}`;

const times = (count: number): string => (count === 1 ? "once" : `${count} times`);

/** AMO1: no command takes effect more often than it was requested, however often its client retries. */
export const appliedAtMostOnce = (id = "AMO1"): AnyProperty =>
  property<{ readonly tallies: Tallies }>({
    id,
    kind: "safety",
    text: "No command is applied more often than clients requested it.",
    init: () => ({ tallies: new Map() }),
    on(s, { kind, event, name, args }, report) {
      if (kind === "request" && name === "execute") tallyOf(s.tallies, args[1]).asked++;
      if (kind !== "indication" || name !== "applied") return;
      report.premise();
      const { turns, asked } = tallyOf(s.tallies, args[2]);
      const turn = positionOf(args);
      if (turns.has(turn)) return;
      turns.set(turn, event);
      if (turns.size <= asked) return;
      const where = [...turns.keys()].map((position) => `index ${position.replace(/\/0$/, "")}`).join(" and ");
      report.violated(
        `the command (${spelledOut(args[2])}), requested ${times(asked)}, is applied at ${where}`,
        ...turns.values(),
      );
    },
  });

/** Counts an outcome that a client received. */
const countOutcome = (tally: Tally, outcome: { readonly happened?: string }, event: EventId): void => {
  if (outcome.happened === "no") {
    tally.without++;
    tally.claim = event;
  } else if (outcome.happened !== "maybe") tally.withEffect++;
};

interface Outcomes {
  readonly tallies: Tallies;
  /** The command of each call, by client and call. */
  readonly open: Map<string, unknown>;
}

/**
 * The port of a replica inside a server. At the top, `applied` waits for the disk. If the server crashes meanwhile and
 * restarts from a snapshot, that indication never leaves it, although the command was applied.
 */
const replicaPort = "replica";

const checkTally = (tally: Tally, command: unknown, event: EventId, report: Report): void => {
  const { asked, without, withEffect, claim, turns, positions } = tally;
  if (without > 0 && turns.size > asked - without)
    report.violated(
      `the command (${spelledOut(command)}), requested ${times(asked)}, failed ${times(without)} without effect, and is applied ${times(turns.size)}`,
      claim,
      ...turns.values(),
    );
  else if (positions.size < withEffect)
    report.violated(
      `the command (${spelledOut(command)}) took effect ${times(withEffect)} according to its outcomes, but is applied ${times(positions.size)}`,
      event,
    );
};

const followOutcomes = (s: Outcomes, { kind, node, event, path, name, args }: PropertyEvent, report: Report): void => {
  const key = `${node}/${String(args[0])}`;
  if (kind === "indication" && name === "applied") {
    const tally = tallyOf(s.tallies, args[2]);
    const position = positionOf(args);
    tally.positions.add(position);
    if (path === replicaPort) return;
    if (!tally.turns.has(position)) tally.turns.set(position, event);
    checkTally(tally, args[2], event, report);
  } else if (kind === "request" && name === "execute") {
    s.open.set(key, args[1]);
    tallyOf(s.tallies, args[1]).asked++;
  } else if (kind === "indication" && name === "outcome") {
    const command = s.open.get(key);
    const tally = tallyOf(s.tallies, command);
    countOutcome(tally, args[1] as { readonly happened?: string }, event);
    if (tally.without + tally.withEffect > 0) report.premise();
    checkTally(tally, command, event, report);
  }
};

/**
 * OUT1: outcomes are truthful. A command that failed with `happened: "no"` is never applied at any replica. A command
 * that was answered, or failed with `happened: "yes"`, was applied before.
 */
export const outcomesAreTrue = (id = "OUT1"): AnyProperty =>
  alsoAt(
    replicaPort,
    property<Outcomes>({
      id,
      kind: "safety",
      text: "A command that is reported to have no effect is never applied. A command that is reported to have taken effect was applied before.",
      init: () => ({ tallies: new Map(), open: new Map() }),
      on: followOutcomes,
    }),
  );

interface Calls {
  readonly open: Map<string, { readonly node: NodeId; readonly what: string; readonly atMs: number }>;
  /** By client: when it made the latest command that was answered. Its session was active at that time or later. */
  readonly activeAtMs: Map<NodeId, number>;
}

/** The time in the log advances in steps, so it can run ahead of real time by this much. */
const serviceTimeStepMs = 100;

/**
 * OUT2: every call is eventually answered. With `mayFail`, a failure is an acceptable end too. Without it, a command
 * may still fail if its client was cut off until its session expired, which takes at least `sessionLifeMs`.
 */
export const callsAreAnswered = (
  id = "OUT2",
  mayFail = false,
  sessionLifeMs: number = Number.POSITIVE_INFINITY,
): AnyProperty =>
  property<Calls>({
    id,
    kind: "liveness",
    text: mayFail
      ? "Every call of a correct client ends, by its answer or by a failure."
      : `Every call of a correct client is eventually answered${Number.isFinite(sessionLifeMs) ? ", unless the client is cut off until its session expires" : ""}.`,
    init: () => ({ open: new Map(), activeAtMs: new Map() }),
    on(s, { kind, node, event, name, args, at }, report) {
      if (kind === "crash") {
        for (const [key, open] of s.open) if (open.node === node) s.open.delete(key);
      } else if (kind === "request" && (name === "execute" || name === "query")) {
        report.premise();
        s.open.set(`${node}/${name}/${String(args[0])}`, { node, what: `${name}(${spelledOut(args[1])})`, atMs: at });
      } else if (kind === "indication" && (name === "outcome" || name === "result")) {
        const { kind: how, why, error } = args[1] as Partial<Record<"kind" | "why" | "error", string>>;
        const key = `${node}/${name === "outcome" ? "execute" : "query"}/${String(args[0])}`;
        const call = s.open.get(key);
        const activeAtMs = s.activeAtMs.get(node) ?? 0;
        if (how === "answer" && name === "outcome") s.activeAtMs.set(node, Math.max(activeAtMs, call?.atMs ?? 0));
        const idleMs = at - activeAtMs;
        // Injected faults never make the state machine fail, and no answer can follow such a failure, so report it at
        // once.
        if (why === "machine failed" && !mayFail)
          report.violated(
            `process ${node} learns that the state machine failed on ${call?.what}: ${error ?? "it threw, or its answer is not plain data"}`,
            event,
          );
        else if (why === "session expired" && !mayFail && idleMs < sessionLifeMs - serviceTimeStepMs)
          report.violated(`process ${node} gets no answer to ${call?.what}: its session has expired`, event);
        if (how === "answer" || mayFail || why === "session expired") s.open.delete(key);
      }
    },
    pending(s, { correct }) {
      for (const { node, what } of s.open.values())
        if (correct.includes(node)) return `process ${node} is never notified of the end of ${what}`;
      return null;
    },
  });

/**
 * SMR2: all replicas have the same state after the same entries (Schneider 1990). Compares the indications
 * `hashed(index, hash)` by index, since a replica that starts from a snapshot skips entries.
 */
export const sameStateAtIndex = (id = "SMR2"): AnyProperty =>
  property<{
    readonly hashes: Map<number, { readonly node: NodeId; readonly hash: unknown; readonly event: EventId }>;
  }>({
    id,
    kind: "safety",
    text: "Replicas have the same state right after the same index of the log.",
    init: () => ({ hashes: new Map() }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind !== "indication" || name !== "hashed") return;
      const [index, hash] = args as readonly [number, unknown];
      const first = s.hashes.get(index);
      if (first === undefined) return void s.hashes.set(index, { node, hash, event });
      report.premise();
      if (first.hash === hash) return;
      report.violated(
        `right after index ${index} the state of process ${first.node} has hash ${String(first.hash)} and that of process ${node} has ${String(hash)}`,
        first.event,
        event,
      );
    },
  });

/**
 * SMR3: no replica reports that its state has diverged. For the statistics, the property counts as checked each time a
 * replica compares its hash with a peer's. `replica` is the path of the module that compares them.
 */
export const noAlarm = (id = "SMR3", replica = "replica"): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly comparedAt: (number | undefined)[] }>({
    id,
    kind: "safety",
    text: "No replica detects that another one has a different state after the same entries.",
    init: ({ nodes }) => ({ nodes, comparedAt: [] }),
    on(_s, { kind, node, event, name, args }, report) {
      if (kind !== "indication" || name !== "diverged") return;
      const [index, peer, ownHash, peerHash] = args;
      report.premise();
      report.violated(
        `right after index ${String(index)} the state of process ${node} has hash ${String(ownHash)} and that of process ${String(peer)} has ${String(peerHash)}`,
        event,
      );
    },
    inspect({ nodes, comparedAt }, look, report) {
      for (const node of look.node === undefined ? nodes : [look.node]) {
        const state = look.state(node, replica) as { readonly hashes?: Pick<HashReports, "comparedAt"> } | undefined;
        const at = state?.hashes?.comparedAt;
        if (at !== undefined && at !== comparedAt[node]) report.premise();
        comparedAt[node] = at;
      }
    },
  });
