import { describe, type NodeId } from "../../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../../tools/checkers/index.ts";
import { firstWaiting, noProgress, type Progress, trackProgress } from "../../pending-requests.setup.ts";

const coordinatorId: NodeId = 0;

const decides = ({ kind, name }: PropertyEvent): boolean => kind === "indication" && name === "decide";
const votes = ({ kind, name, args }: PropertyEvent, vote: string): boolean =>
  kind === "request" && name === "vote" && args[0] === vote;

export const agreement: AnyProperty = property<{ first: { node: NodeId; outcome: string; event: number } | null }>({
  id: "AC1",
  name: "Agreement",
  kind: "safety",
  text: "All decisions are equal, also those of one process before and after a crash.",
  init: () => ({ first: null }),
  on(s, observed, report) {
    if (!decides(observed)) return;
    const { node, event, args } = observed;
    const outcome = args[0] === "commit" || args[0] === "abort" ? args[0] : undefined;
    if (outcome === undefined)
      return report.violated(`process ${node} decides ${describe(args[0])}, not "commit" or "abort"`, event);
    s.first ??= { node, outcome, event };
    if (s.first.node !== node) report.premise();
    if (s.first.outcome !== outcome)
      report.violated(
        `process ${s.first.node} decides to ${s.first.outcome}, and then process ${node} decides to ${outcome}`,
        s.first.event,
        event,
      );
  },
});

export const commitValidity: AnyProperty = property<{ readonly isWilling: boolean[] }>({
  id: "AC2",
  name: "Commit validity",
  kind: "safety",
  text: "A process decides to commit only after the coordinator was asked to commit and every participant voted yes.",
  init: ({ nodes }) => ({ isWilling: nodes.map(() => false) }),
  on({ isWilling }, observed, report) {
    const { kind, name, node, args, event } = observed;
    if (votes(observed, "yes") || (kind === "request" && name === "commit")) isWilling[node] = true;
    if (!decides(observed)) return;
    report.premise();
    const other = isWilling.indexOf(false);
    if (args[0] !== "commit" || other < 0) return;
    const lacking = other === coordinatorId ? "was not asked to commit" : "has not voted yes";
    report.violated(`process ${node} decides to commit, although process ${other} ${lacking}`, event);
  },
});

interface Reasons {
  readonly asked: Set<NodeId>;
  hasReason: boolean;
  /** The process and the event of the first abort. */
  abort: readonly [NodeId, number] | null;
}

/**
 * AC3. `mayGiveUp` says whether `gaveUp` justifies an abort. It must not in runs without faults, or a protocol that
 * always times out would pass.
 */
export const abortValidity = (mayGiveUp: boolean): AnyProperty =>
  property<Reasons>({
    id: "AC3",
    name: "Abort validity",
    kind: "safety",
    text: "The transaction aborts only after a no, a crash or gaveUp(). In a run without faults, it aborts only after a no.",
    init: () => ({ asked: new Set(), hasReason: false, abort: null }),
    on(s, observed, report) {
      const { kind, name, node, args, event } = observed;
      if (kind === "request" && !mayGiveUp) s.asked.add(node);
      const givesUp = kind === "indication" && name === "gaveUp";
      if (votes(observed, "no") || kind === "crash" || (mayGiveUp && givesUp)) s.hasReason = true;
      if (!decides(observed)) return;
      report.premise();
      if (args[0] !== "abort" || s.hasReason) return;
      if (mayGiveUp) report.violated(`process ${node} decides to abort without a no, a crash or gaveUp()`, event);
      else s.abort ??= [node, event];
    },
    // Report the abort only if every process got its request. Shrinking removes requests, and a missing vote is a valid
    // reason to give up.
    end({ asked, abort, hasReason }, { correct }, report) {
      if (abort !== null && !hasReason && asked.size >= correct.length)
        report.violated(`process ${abort[0]} decides to abort, although nothing fails and all vote yes`, abort[1]);
    },
  });

export const termination: AnyProperty = property<Progress>({
  id: "AC4",
  name: "Termination",
  kind: "liveness",
  text: "If all processes are up and each has got a request since its last start, every request is answered.",
  init: noProgress,
  on: (progress, observed) => trackProgress(progress, observed, "decide"),
  pending(progress, { correct }) {
    const node = progress.includes("silent") ? undefined : firstWaiting(progress, correct);
    return node === undefined ? null : `all processes are up, but process ${node} never answers its request`;
  },
  end(progress, _prospect, report) {
    if (!progress.includes("silent")) report.premise();
  },
});

export const coordinatorDecides: AnyProperty = property<Progress>({
  id: "AC5",
  name: "The coordinator never blocks",
  kind: "liveness",
  text: "A coordinator that stays up answers its request, even if a participant is down or never votes.",
  init: noProgress,
  on(progress, observed, report) {
    if (observed.node !== coordinatorId) return;
    if (observed.kind === "request") report.premise();
    trackProgress(progress, observed, "decide");
  },
  pending: (progress, { correct }) =>
    firstWaiting(progress, correct) === undefined ? null : `process ${coordinatorId} never answers its request`,
});
