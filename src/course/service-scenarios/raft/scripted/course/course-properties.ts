import type { NodeId } from "../../../../../model/index.ts";
import type { RaftMessage } from "../../../../../service/consensus/raft/messages.ts";
import type { RaftState } from "../../../../../service/consensus/raft/raft-state.ts";
import { type AnyProperty, type Inspection, property, type RunSite } from "../../../../../tools/checkers/index.ts";

/** The path of the Raft module in each server's stack. */
const path = "log";

/** When to run a check (`at`, in simulated milliseconds), and on which servers (`among`). */
export interface Instant {
  readonly at: number;
  readonly among: readonly NodeId[];
}

/** An interval of simulated time, in milliseconds. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

const stateOf = (look: Inspection, node: NodeId): RaftState | undefined =>
  look.state(node, path) as RaftState | undefined;

/**
 * Returns the servers in `among` that are currently leader. Ignores crashed servers, and a stale leader whose term is
 * lower than that of another server in `among`.
 */
const leadersOf = (look: Inspection, among: readonly NodeId[]): readonly NodeId[] => {
  const states = among.map((node) => stateOf(look, node));
  const highest = Math.max(0, ...states.map((state) => state?.currentTerm ?? 0));
  return among.filter((_, at) => states[at]?.role === "leader" && states[at]?.currentTerm === highest);
};

/**
 * Builds a property that calls `check` once for each element of `instants`, as soon as the simulation has reached its
 * time. `check` returns a description of the violation, or null if there is none.
 */
const atInstants = (
  id: string,
  text: string,
  instants: readonly Instant[],
  check: (look: Inspection, instant: Instant) => string | null,
): AnyProperty =>
  property<{ next: number }>({
    id,
    kind: "safety",
    text,
    init: () => ({ next: 0 }),
    inspect(s, look, report) {
      const instant = instants[s.next];
      if (instant === undefined || look.at < instant.at) return;
      s.next++;
      report.premise();
      const clause = check(look, instant);
      if (clause !== null) report.violated(`after ${instant.at} ms ${clause}`, look.event);
    },
  });

/** Checks that at each of the given times, exactly one of the listed servers is leader. */
export const oneLeaderAt = (instants: readonly Instant[]): AnyProperty =>
  atInstants(
    "OneLeader",
    "Servers that reach each other, and are a majority, have one leader.",
    instants,
    (look, one) => {
      const leaders = leadersOf(look, one.among);
      return leaders.length === 1 ? null : `${leaders.length} processes lead`;
    },
  );

/** Checks that at each of the given times, none of the listed servers is leader. */
export const noLeaderAt = (instants: readonly Instant[]): AnyProperty =>
  atInstants("NoLeader", "Servers that reach no majority have no leader.", instants, (look, one) => {
    const leaders = leadersOf(look, one.among);
    return leaders.length === 0 ? null : `process ${leaders[0]} leads`;
  });

/** Checks that no new term starts after the time `from`. */
export const termStays = (from: number): AnyProperty =>
  property<{ term: number }>({
    id: "TermStays",
    kind: "safety",
    text: "Where nothing fails, no further election is held.",
    init: () => ({ term: 0 }),
    inspect(s, look, report) {
      if (look.at < from || look.node === undefined) return;
      const term = stateOf(look, look.node)?.currentTerm ?? 0;
      if (s.term === 0) {
        s.term = term;
        report.premise();
      } else if (term > s.term) report.violated(`term ${term} comes after term ${s.term}`, look.event);
    },
  });

/** Checks that no new entry is committed between the times `from` and `to`. */
export const nothingCommitted = ({ from, to }: Span): AnyProperty =>
  property<{ highest: number; isChecked: boolean }>({
    id: "NothingCommitted",
    kind: "safety",
    text: "Without a majority nothing is committed.",
    init: () => ({ highest: 0, isChecked: false }),
    inspect(s, look, report) {
      if (look.node === undefined || look.at > to) return;
      const commitIndex = stateOf(look, look.node)?.commitIndex ?? 0;
      if (commitIndex > s.highest && look.at >= from)
        report.violated(`process ${look.node} commits index ${commitIndex} without a majority`, look.event);
      s.highest = Math.max(s.highest, commitIndex);
      if (look.at < from || s.isChecked) return;
      s.isChecked = true;
      report.premise();
    },
  });

/** Checks that every server eventually commits all entries that any other server has committed. */
export const allCatchUp: AnyProperty = property<{ readonly commits: Map<NodeId, number> }>({
  id: "CatchUp",
  kind: "liveness",
  text: "In the end every server has committed what any server has.",
  init: ({ nodes }: RunSite) => ({ commits: new Map(nodes.map((node) => [node, 0])) }),
  inspect(s, look, report) {
    if (look.node === undefined) return;
    const commitIndex = stateOf(look, look.node)?.commitIndex ?? 0;
    if (commitIndex > s.commits.get(look.node)!) report.premise();
    s.commits.set(look.node, commitIndex);
  },
  pending: ({ commits }, { correct }) => {
    const highest = Math.max(...commits.values());
    const behind = correct.find((node) => commits.get(node)! < highest);
    return behind === undefined ? null : `process ${behind} has committed ${commits.get(behind)} of ${highest}`;
  },
});

type Message = RaftMessage<string, readonly string[]>;

/**
 * Builds a property that limits network traffic. It adds up `weigh(message)` for all messages that are delivered
 * between the times `from` and `to`, and fails if the sum exceeds `max`.
 */
const atMost = (
  id: string,
  text: string,
  { from, to }: Span,
  max: number,
  weigh: (message: Message) => number,
): AnyProperty =>
  property<{ sum: number }>({
    id,
    kind: "safety",
    text,
    port: `${path}.sessions`,
    init: () => ({ sum: 0 }),
    on(s, { kind, name, args, at, event }, report) {
      if (kind !== "indication" || name !== "deliver" || at < from || at > to) return;
      const weight = weigh(args[1] as Message);
      if (weight === 0) return;
      report.premise();
      s.sum += weight;
      if (s.sum > max) report.violated(`the total of ${s.sum} exceeds the limit of ${max}`, event);
    },
  });

/** Checks that at most `max` messages are delivered between the servers during `span`. */
export const messagesAtMost = (id: string, span: Span, max: number): AnyProperty =>
  atMost(id, `At most ${max} messages arrive from ${span.from} ms to ${span.to} ms.`, span, max, () => 1);

/** Checks that the commands in all delivered AppendEntries messages add up to at most `max` bytes. */
export const bytesAtMost = (max: number): AnyProperty =>
  atMost(
    "ByteCount",
    `At most ${max} bytes of commands arrive: each goes to each follower once.`,
    { from: 0, to: Number.POSITIVE_INFINITY },
    max,
    (m) =>
      m.kind === "AppendEntries"
        ? m.entries.reduce((sum, entry) => sum + (entry.kind === "command" ? entry.command.length : 0), 0)
        : 0,
  );

/**
 * Checks that followers reject at most `max` AppendEntries messages during `span`. A leader stays below the limit only
 * if it quickly finds where a follower's log differs from its own.
 */
export const refusalsAtMost = (span: Span, max: number): AnyProperty =>
  atMost("RefusalCount", `At most ${max} messages of a leader do not match.`, span, max, (m) =>
    m.kind === "AppendEntriesReply" && !m.success ? 1 : 0,
  );

/** Checks that no server's log ever has more than `max` entries, which shows that snapshots replace old entries. */
export const logAtMost = (max: number): AnyProperty =>
  property<{ isChecked: boolean }>({
    id: "LogLength",
    kind: "safety",
    text: `No log has more than ${max} entries: the rest is in a snapshot.`,
    init: () => ({ isChecked: false }),
    inspect(s, look, report) {
      const entries = look.node === undefined ? [] : (look.log(look.node, path, "entries")?.entries ?? []);
      if (entries.length > max) report.violated(`process ${look.node} has ${entries.length} entries`, look.event);
      if (s.isChecked || entries.length < max / 2) return;
      s.isChecked = true;
      report.premise();
    },
  });

/** Checks that every server eventually has a configuration in which all of `voters` can vote. */
export const allVote = (voters: readonly NodeId[]): AnyProperty =>
  property<{ readonly lacks: Map<NodeId, boolean> }>({
    id: "AllVote",
    kind: "liveness",
    text: "Every requested server eventually becomes a voter.",
    init: ({ nodes }: RunSite) => ({ lacks: new Map(nodes.map((node) => [node, true])) }),
    inspect(s, look, report) {
      if (look.node === undefined) return;
      const members = stateOf(look, look.node)?.configurations.at(-1)?.configuration;
      const lacks = members === undefined || !voters.every((node) => members.voters.includes(node));
      if (!lacks && s.lacks.get(look.node) === true) report.premise();
      s.lacks.set(look.node, lacks);
    },
    pending: ({ lacks }, { correct }) => {
      const last = correct.find((node) => lacks.get(node) === true);
      return last === undefined ? null : `process ${last} does not know all of them as voters`;
    },
  });
