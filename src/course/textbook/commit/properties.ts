import { type AnyProperty, type PropertyEvent, property } from "../../../tools/checkers/properties/property.ts";

interface Decided {
  readonly node: number;
  readonly decision: string;
  readonly event: number;
}

const decisionIn = ({ kind, name, args }: PropertyEvent): { transaction: number; decision: string } | null =>
  kind === "indication" && name === "decide" ? { transaction: args[0] as number, decision: args[1] as string } : null;

/**
 * Agreement (AC1, NBAC5): all decisions on a transaction are equal, including those of processes that crash, and no
 * decision is revoked. Cachin, Guerraoui, Rodrigues 2011, module 6.8.
 */
export const commitAgreement = (id: string): AnyProperty =>
  property<{ readonly decided: Map<number, Decided> }>({
    id,
    kind: "safety",
    text: "No two processes decide differently on a transaction, and none takes its decision back.",
    init: () => ({ decided: new Map() }),
    on(s, observed, report) {
      const { node, event } = observed;
      const found = decisionIn(observed);
      if (found === null) return;
      const { transaction, decision } = found;
      const first = s.decided.get(transaction);
      if (first === undefined) s.decided.set(transaction, { node, decision, event });
      else {
        if (first.node !== node) report.premise();
        if (first.decision !== decision)
          report.violated(
            `transaction ${transaction}: process ${first.node} decides ${first.decision}, process ${node} ${decision}`,
            first.event,
            event,
          );
      }
    },
  });

/** Commit-validity (AC2, NBAC3): a transaction commits only if every participant voted yes. */
export const commitValidity = (id: string, participants: readonly number[]): AnyProperty =>
  property<{ readonly yes: Map<number, number[]> }>({
    id,
    kind: "safety",
    text: "A transaction commits only if every participant voted yes.",
    init: () => ({ yes: new Map() }),
    on(s, observed, report) {
      const { kind, node, event, name, args } = observed;
      if (kind === "request" && name === "vote" && args[1] === "yes")
        s.yes.set(args[0] as number, [...(s.yes.get(args[0] as number) ?? []), node]);
      const found = decisionIn(observed);
      if (found?.decision !== "commit") return;
      report.premise();
      const yes = s.yes.get(found.transaction) ?? [];
      const missing = participants.find((participant) => !yes.includes(participant));
      if (missing !== undefined)
        report.violated(
          `process ${node} commits transaction ${found.transaction}, for which process ${missing} never voted yes`,
          event,
        );
    },
  });

/**
 * Abort-validity (AC3, NBAC2): a transaction aborts only for a reason: a process voted no, crashed, or timed out
 * (`gaveUp`). Without this property, "always abort" would be a correct protocol.
 */
export const abortValidity = (id: string): AnyProperty =>
  property<{ readonly refused: Set<number>; crashes: number }>({
    id,
    kind: "safety",
    text: "A transaction aborts only if a participant voted no, a process crashed, or one gave up waiting.",
    init: () => ({ refused: new Set(), crashes: 0 }),
    on(s, observed, report) {
      const { kind, node, event, name, args } = observed;
      if (kind === "crash") s.crashes++;
      if (kind === "request" && name === "vote" && args[1] === "no") s.refused.add(args[0] as number);
      if (kind === "indication" && name === "gaveUp") s.refused.add(args[0] as number);
      const found = decisionIn(observed);
      if (found?.decision !== "abort") return;
      report.premise();
      if (!s.refused.has(found.transaction) && s.crashes === 0)
        report.violated(`process ${node} aborts transaction ${found.transaction} for no reason`, event);
    },
  });

interface Owing {
  readonly nodes: readonly number[];
  /**
   * The decisions indicated so far, by process and transaction. A vote that comes after the decision requires no
   * further decision.
   */
  readonly decided: Set<string>;
  readonly open: Map<string, { readonly node: number; readonly transaction: number; readonly inDoubt: boolean }>;
}

const nothingOwed = ({ nodes }: { readonly nodes: readonly number[] }): Owing => ({
  nodes,
  decided: new Set(),
  open: new Map(),
});

const watchOpen = (s: Owing, { kind, node, name, args }: PropertyEvent): void => {
  // A vote that wasn't durable when the process crashed requires no decision. A durable one is reported again after
  // recovery: the process is in doubt.
  if (kind === "crash") for (const [key, open] of s.open) if (open.node === node) s.open.delete(key);
  const key = `${node}/${String(args[0])}`;
  const isVote = kind === "request" && (name === "vote" || name === "commit") && !s.decided.has(key);
  const isDoubt = kind === "indication" && name === "inDoubt";
  if (isVote || isDoubt) s.open.set(key, { node, transaction: args[0] as number, inDoubt: isDoubt });
  if (kind === "indication" && name === "decide") {
    s.open.delete(key);
    s.decided.add(key);
  }
};

const openAt = (s: Owing, correct: readonly number[]): string | null => {
  for (const { node, transaction, inDoubt } of s.open.values()) {
    if (correct.includes(node))
      return `process ${node} never decides on transaction ${transaction}${inDoubt ? ": it stays in doubt" : ""}`;
  }
  return null;
};

/**
 * Termination once all failures are repaired (AC4): when every process is up, every process decides. Two-phase commit
 * guarantees no more than this. Bernstein, Hadzilacos, Goodman 1987, 7.3, AC5. A run in which a process stays down
 * doesn't check it.
 */
export const commitTermination = (id: string): AnyProperty =>
  property<Owing>({
    id,
    kind: "liveness",
    text: "If all processes are up from some time on, every process that took part decides.",
    init: nothingOwed,
    on: watchOpen,
    pending: (s, { correct }) => (correct.length === s.nodes.length ? openAt(s, correct) : null),
    end(s, { correct }, report) {
      if (correct.length < s.nodes.length) return;
      for (let count = s.open.size + s.decided.size; count > 0; count--) report.premise();
    },
  });

interface Blocking extends Owing {
  /** By crashed process: the processes that were undecided while it was down. */
  readonly undecidedWithout: Map<number, Set<number>>;
}

const watchDown = (s: Blocking, { kind, node }: PropertyEvent): void => {
  if (kind === "crash") s.undecidedWithout.set(node, new Set());
  if (kind === "recover") s.undecidedWithout.delete(node);
  for (const undecided of s.undecidedWithout.values()) for (const open of s.open.values()) undecided.add(open.node);
};

/**
 * Termination despite crashes (NBAC1): every correct process decides, even if others never recover. Two-phase commit
 * doesn't guarantee it: it blocks. Cachin, Guerraoui, Rodrigues 2011, module 6.8. Only a run in which a process stays
 * down while another one is undecided checks it.
 */
export const nonBlocking = (id: string): AnyProperty =>
  property<Blocking>({
    id,
    kind: "liveness",
    text: "Every correct process that took part eventually decides, whichever others are down.",
    init: (site) => ({ ...nothingOwed(site), undecidedWithout: new Map() }),
    on(s, observed) {
      watchOpen(s, observed);
      watchDown(s, observed);
    },
    pending: (s, { correct }) => openAt(s, correct),
    end(s, { correct }, report) {
      for (const [down, undecided] of s.undecidedWithout)
        if (!correct.includes(down)) for (const node of undecided) if (correct.includes(node)) report.premise();
    },
  });

const integrity = (id: string, perIncarnation: boolean): AnyProperty =>
  property<{ readonly decided: Map<string, number> }>({
    id,
    kind: "safety",
    text: `No process decides twice on a transaction${perIncarnation ? " without a crash in between" : ""}.`,
    init: () => ({ decided: new Map() }),
    on(s, observed, report) {
      const { node, event } = observed;
      const found = decisionIn(observed);
      if (found === null) return;
      report.premise();
      const key = `${node}/${found.transaction}${perIncarnation ? `/${observed.incarnation}` : ""}`;
      const before = s.decided.get(key);
      if (before !== undefined)
        report.violated(`process ${node} decides twice on transaction ${found.transaction}`, before, event);
      s.decided.set(key, event);
    },
  });

/**
 * Integrity (NBAC4): no process decides twice on the same transaction. Cachin, Guerraoui, Rodrigues 2011, module 6.8.
 */
export const commitIntegrity = (id: string): AnyProperty => integrity(id, false);

/** NBAC1 to NBAC5. A process that recovers may report its decision once more. */
export const nonBlockingCommitProperties = (participants: readonly number[]): readonly AnyProperty[] => [
  nonBlocking("NBAC1"),
  abortValidity("NBAC2"),
  commitValidity("NBAC3", participants),
  integrity("NBAC4", true),
  commitAgreement("NBAC5"),
];
