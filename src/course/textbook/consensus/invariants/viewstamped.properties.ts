// Why a committed command survives view changes and recoveries, as invariants on the replicas' memory.

import { equal, majorityOf, type NodeId, perNode } from "../../../../model/index.ts";
import {
  type AnyProperty,
  type Inspection,
  property,
  type Report,
} from "../../../../tools/checkers/properties/property.ts";
import type { ViewstampedMessage, ViewstampedSpec } from "../log/viewstamped-types.ts";
import { steppedOf } from "./stepped.setup.ts";

type Replica = ViewstampedSpec<unknown>["state"];

/** How recent a log is. A later view wins, and within a view the longer log. */
interface Viewstamp {
  readonly view: number;
  readonly op: number;
}

const stampOf = ({ lastNormalView, log }: Replica): Viewstamp => ({ view: lastNormalView, op: log.length });
const compare = (a: Viewstamp, b: Viewstamp): number => a.view - b.view || a.op - b.op;

/** A replica that is down or recovering takes no part in the protocol, so the invariants ignore it. */
const operationalAt = (look: Inspection, node: NodeId, path: string): Replica | undefined => {
  const replica = look.state(node, path) as Replica | undefined;
  return replica?.status === "recovering" ? undefined : replica;
};

/** The first op, counted from 1, at which two logs have different commands; 0 if one is a prefix of the other. */
const conflictOf = (log: readonly unknown[], other: readonly unknown[]): number =>
  log.findIndex((command, at) => at < other.length && command !== other[at] && !equal(command, other[at])) + 1;

/** The part of a replica that the invariants read. A replica replaces its log, and never changes it in place. */
type Seen = Pick<Replica, "status" | "view" | "lastNormalView" | "log" | "commit"> & { readonly op: number };

interface Step<S> {
  readonly memory: S;
  readonly node: NodeId;
  readonly replica: Replica;
  /** The latest operational state of each replica before this step, if any. It outlives a crash. */
  readonly seen: readonly (Seen | null)[];
  /**
   * For each replica, the views in which it crashed in the middle of sending. No invariant saw its state after such a
   * step.
   */
  readonly unseen: readonly (readonly number[])[];
  readonly look: Inspection;
  readonly report: Report;
}

interface Watch<S> {
  readonly nodes: readonly NodeId[];
  readonly seen: (Seen | null)[];
  readonly unseen: number[][];
  /** The view of a message of the current step; -1 between steps. */
  sendsIn: number;
  readonly memory: S;
}

/** An invariant that is checked after the few steps that change a replica's view, log or commit number. */
const invariant = <S>(
  path: string,
  head: Pick<AnyProperty, "id" | "text">,
  init: () => S,
  check: (step: Step<S>) => void,
): AnyProperty =>
  property<Watch<S>>({
    ...head,
    kind: "safety",
    auxiliary: true,
    port: `${path}.links`,
    init: ({ nodes }) => ({
      nodes,
      seen: perNode(nodes, () => null),
      unseen: perNode(nodes, () => []),
      sendsIn: -1,
      memory: init(),
    }),
    on(s, { kind, name, node, args }) {
      if (name === "send") s.sendsIn = (args[1] as { readonly view?: number }).view ?? s.sendsIn;
      if (kind !== "crash" || s.sendsIn < 0) return;
      s.unseen[node]!.push(s.sendsIn);
      s.sendsIn = -1;
    },
    inspect(s, look, report) {
      const { nodes, seen, unseen, memory } = s;
      s.sendsIn = -1;
      for (const node of steppedOf(look, nodes)) {
        const replica = operationalAt(look, node, path);
        if (replica === undefined) continue;
        const { status, view, lastNormalView, log, commit } = replica;
        const before = seen[node];
        const isSameView =
          before?.status === status && before.view === view && before.lastNormalView === lastNormalView;
        if (isSameView && before.log === log && before.op === log.length && before.commit === commit) continue;
        check({ memory, node, replica, seen, unseen, look, report });
        seen[node] = { status, view, lastNormalView, log, commit, op: log.length };
      }
    },
  });

const logsFollowPrimary = (path: string): AnyProperty =>
  invariant<Map<number, readonly unknown[]>>(
    path,
    {
      id: "LogsFollowPrimary",
      text: "A view has one log, which only its primary extends. The log of a backup is a prefix of it.",
    },
    () => new Map([[0, []]]),
    ({ memory: logs, node, replica: { lastNormalView: view, log }, seen, unseen, report }) => {
      report.premise();
      const ofView = logs.get(view);
      const conflict = conflictOf(log, ofView ?? []);
      if (conflict > 0) report.violated(`process ${node} has a second command for op ${conflict} of view ${view}`);
      const primary = view % seen.length;
      const mayExtend = node === primary || unseen[primary]!.includes(view);
      if (mayExtend) logs.set(view, log.length < (ofView?.length ?? 0) ? ofView! : [...log]);
      else if (ofView === undefined) report.violated(`process ${node} enters view ${view} before its primary`);
      else if (log.length > ofView.length)
        report.violated(`process ${node} has op ${log.length} in view ${view}, which the primary does not have`);
    },
  );

const logsAreKept = (path: string): AnyProperty =>
  invariant(
    path,
    {
      id: "LogsAreKept",
      text: "A replica replaces its log only by a more recent one. After a crash it takes no part until it has such a log.",
    },
    () => null,
    ({ node, replica, seen, report }) => {
      const before = seen[node];
      if (before == null) return;
      report.premise();
      const { view, op } = stampOf(replica);
      if (compare({ view, op }, { view: before.lastNormalView, op: before.op }) < 0)
        report.violated(
          `process ${node} had op ${before.op} of view ${before.lastNormalView}, and goes back to op ${op} of view ${view}`,
        );
    },
  );

/** The log entries that the replicas have held in one view, while they took part in that view. */
interface ViewHistory {
  log: readonly unknown[];
  /** By replica. */
  readonly lengths: number[];
}

interface Views {
  readonly histories: Map<number, ViewHistory>;
  /** By replica: the highest view that it has joined. */
  readonly highest: Map<NodeId, number>;
}

/** Why a replica must not start its view with its log, or null. */
const dangerOf = ({ memory: { histories, highest }, replica: { view, log }, unseen }: Step<Views>): string | null => {
  const reached = unseen.map((views, node) => Math.max(highest.get(node) ?? 0, ...views));
  const majority = majorityOf(reached.length);
  if (reached.filter((one) => one >= view).length < majority) return "no majority has left the earlier views";
  for (const [earlier, { log: old, lengths }] of histories) {
    const lacking = conflictOf(log, old) || log.length + 1;
    if (earlier >= view || lacking > old.length) continue;
    if (lengths.filter((length, node) => length >= lacking || reached[node]! <= earlier).length >= majority)
      return `lacks op ${lacking} of view ${earlier}, which is committed or may still be`;
  }
  return null;
};

const viewsAreSafe = (path: string): AnyProperty =>
  invariant<Views>(
    path,
    {
      id: "ViewsAreSafe",
      text: "A view starts once, after a majority has left all earlier views, with every command that those may have committed.",
    },
    () => ({ histories: new Map(), highest: new Map() }),
    (step) => {
      const { memory, node, replica, seen, report } = step;
      const { view, log } = replica;
      memory.highest.set(node, Math.max(memory.highest.get(node) ?? 0, view));
      if (replica.status !== "normal" && view === replica.lastNormalView)
        report.violated(`process ${node} changes to view ${view}, which it has entered before`);
      if (replica.status !== "normal") return;
      if (!memory.histories.has(view)) {
        report.premise();
        const danger = dangerOf(step);
        if (danger !== null) report.violated(`process ${node} starts view ${view}, but ${danger}`);
        memory.histories.set(view, { log: [], lengths: seen.map(() => 0) });
      }
      const history = memory.histories.get(view)!;
      history.lengths[node] = Math.max(history.lengths[node]!, log.length);
      if (log.length > history.log.length) history.log = log;
    },
  );

interface Commits {
  readonly committed: unknown[];
  /** By view and replica: the longest log that the replica has had in that view. */
  readonly lengths: Map<number, number[]>;
}

const committedOnQuorum = (path: string): AnyProperty =>
  invariant<Commits>(
    path,
    {
      id: "CommittedOnQuorum",
      text: "A command is committed only after a majority has had it in one view.",
    },
    () => ({ committed: [], lengths: new Map() }),
    ({
      memory: { committed, lengths },
      node,
      replica: { lastNormalView: view, log, commit },
      seen,
      unseen,
      report,
    }) => {
      const ofView = lengths.get(view) ?? seen.map(() => 0);
      lengths.set(view, ofView.with(node, Math.max(ofView[node]!, log.length)));
      const conflict = conflictOf(log.slice(0, commit), committed);
      if (conflict > 0) report.violated(`process ${node} takes a second command for committed at op ${conflict}`);
      if (commit > log.length) report.violated(`process ${node} has committed op ${commit}, which its log lacks`);
      if (commit <= committed.length) return;
      report.premise();
      committed.push(...log.slice(committed.length, commit));
      const holders = lengths.get(view)!.filter((length, other) => length >= commit || unseen[other]!.includes(view));
      if (holders.length < majorityOf(seen.length))
        report.violated(`process ${node} commits op ${commit} in view ${view}, which no majority has had in that view`);
    },
  );

const electableIsComplete = (path: string): AnyProperty =>
  invariant<unknown[]>(
    path,
    {
      id: "ElectableIsComplete",
      text: "In every majority of replicas that are not recovering, the most recent log has all committed commands.",
    },
    () => [],
    ({ memory: committed, replica, seen, look, report }) => {
      committed.push(...replica.log.slice(committed.length, replica.commit));
      if (committed.length === 0) return;
      report.premise();
      const all = seen.map((_, node) => operationalAt(look, node, path));
      for (const [node, one] of all.entries()) {
        if (one === undefined) continue;
        const lacking = conflictOf(one.log, committed) || one.log.length + 1;
        if (lacking > committed.length) continue;
        const outdone = all.filter((other) => other !== undefined && compare(stampOf(other), stampOf(one)) <= 0);
        if (outdone.length >= majorityOf(all.length))
          report.violated(
            `process ${node} lacks op ${lacking}, which is committed, and a view change may adopt its log`,
          );
      }
    },
  );

interface Promises {
  readonly nodes: readonly NodeId[];
  readonly promised: number[];
  /** The view whose messages each replica accepts; null while it is down or recovering. */
  readonly views: (number | null)[];
}

const checkPromise = ({ promised, views }: Promises, node: NodeId, report: Report): void => {
  if ((views[node] ?? promised[node]!) < promised[node]!)
    report.violated(`process ${node} is in view ${views[node]}, although it has promised view ${promised[node]}`);
};

const promisesKept = (path: string): AnyProperty =>
  property<Promises>({
    id: "PromisesKept",
    kind: "safety",
    auxiliary: true,
    port: `${path}.links`,
    text: "A replica that has sent its log or an acknowledgement for a view never returns to an earlier one, even after a crash.",
    init: ({ nodes }) => ({ nodes, promised: perNode(nodes, () => 0), views: perNode(nodes, () => null) }),
    // Count a message only when it arrives. A message that still waits for the sender's disk write is lost if the
    // sender crashes.
    on(s, { kind, name, node, args }, report) {
      if (kind === "crash") s.views[node] = null;
      if (name !== "deliver") return;
      const [from, m] = args as readonly [NodeId, ViewstampedMessage<unknown>];
      if (m.kind !== "DoViewChange" && m.kind !== "StartView" && m.kind !== "PrepareOk") return;
      report.premise();
      s.promised[from] = Math.max(s.promised[from]!, m.view);
      checkPromise(s, from, report);
    },
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        s.views[node] = operationalAt(look, node, path)?.view ?? null;
        checkPromise(s, node, report);
      }
    },
  });

const promisesAreDurable = (path: string): AnyProperty =>
  property<{ unchecked: { readonly from: NodeId; readonly view: number } | null }>({
    id: "PromisesAreDurable",
    kind: "safety",
    auxiliary: true,
    port: `${path}.links`,
    text: "A replica stores a view on disk before it offers its log for that view, since recovery cannot restore that promise.",
    init: () => ({ unchecked: null }),
    on(s, { name, args }) {
      if (name !== "deliver") return;
      const [from, m] = args as readonly [NodeId, ViewstampedMessage<unknown>];
      // A StartView shows that the new primary has counted its own log, so treat it like a DoViewChange.
      if (m.kind === "DoViewChange" || m.kind === "StartView") s.unchecked = { from, view: m.view };
    },
    inspect(s, look, report) {
      if (s.unchecked === null) return;
      const { from, view } = s.unchecked;
      s.unchecked = null;
      report.premise();
      if (((look.record(from, path, "promisedView") as number | undefined) ?? 0) < view)
        report.violated(`process ${from} has promised view ${view}, and a crash would make it forget that`);
    },
  });

interface Recovery {
  readonly nonce: number;
  /** By replica, the view in its latest response. */
  readonly views: Map<NodeId, number>;
}

/**
 * Checks directly that a recovery waits for enough responses. The other invariants would often miss this bug, because
 * too few responses can lose a command only among five or more replicas.
 */
const recoveryHasQuorum = (path: string): AnyProperty =>
  property<{ readonly n: number; readonly recoveries: Map<NodeId, Recovery> }>({
    id: "RecoveryHasQuorum",
    kind: "safety",
    auxiliary: true,
    port: `${path}.links`,
    text: "A replica recovers only after a majority has answered since its restart, and into the latest view that they name.",
    init: ({ nodes }) => ({ n: nodes.length, recoveries: new Map() }),
    on({ recoveries }, { kind, name, node, args }) {
      if (kind === "crash") recoveries.delete(node);
      const [peer, m] = args as readonly [NodeId, ViewstampedMessage<unknown> | undefined];
      if (name === "send" && m?.kind === "Recovery" && !recoveries.has(node))
        recoveries.set(node, { nonce: m.nonce, views: new Map() });
      if (name === "deliver" && m?.kind === "RecoveryResponse" && m.nonce === recoveries.get(node)?.nonce)
        recoveries.get(node)!.views.set(peer, m.view);
    },
    inspect({ n, recoveries }, look, report) {
      for (const [node, { views }] of recoveries) {
        const replica = operationalAt(look, node, path);
        if (replica === undefined) continue;
        recoveries.delete(node);
        report.premise();
        const latest = Math.max(...views.values());
        if (views.size < majorityOf(n)) report.violated(`process ${node} recovers with ${views.size} responses`);
        else if (replica.lastNormalView < latest)
          report.violated(`process ${node} recovers a log from before view ${latest}, which a response names`);
      }
    },
  });

/** The invariants of replicas that run `viewstampedReplication()` at a port path. */
export const viewstampedInvariants = (path: string): readonly AnyProperty[] =>
  [
    promisesKept,
    promisesAreDurable,
    logsAreKept,
    viewsAreSafe,
    logsFollowPrimary,
    committedOnQuorum,
    electableIsComplete,
    recoveryHasQuorum,
  ].map((of) => of(path));
