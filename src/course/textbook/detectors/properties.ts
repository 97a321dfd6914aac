import type { NodeId } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/properties/property.ts";

/** Current suspicions: by process, the suspected processes with the event of the suspicion. */
type Suspicions = Map<NodeId, Map<NodeId, number>>;

const suspectedBy = (suspicions: Suspicions, node: NodeId): Map<NodeId, number> => {
  const suspected = suspicions.get(node) ?? new Map<NodeId, number>();
  suspicions.set(node, suspected);
  return suspected;
};

/**
 * Strong completeness: eventually every correct process permanently suspects every crashed one (PFD1; EPFD1). Reads
 * `crash` of a perfect detector, `suspect` and `restore` of an eventually perfect one. Cachin, Guerraoui, Rodrigues
 * 2011, modules 2.6 and 2.8.
 */
export const strongCompleteness = (id: string): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly crashed: Set<NodeId>; readonly suspicions: Suspicions }>({
    id,
    kind: "liveness",
    text: "Eventually every process that crashes is permanently suspected by every correct process.",
    init: ({ nodes }) => ({ nodes, crashed: new Set(), suspicions: new Map() }),
    on(s, { kind, node, event, name, args }) {
      if (kind === "crash") s.crashed.add(node);
      else if (kind === "recover") {
        s.crashed.delete(node);
        s.suspicions.delete(node);
      } else if (kind === "indication") {
        if (name === "crash" || name === "suspect") suspectedBy(s.suspicions, node).set(args[0] as NodeId, event);
        else if (name === "restore") suspectedBy(s.suspicions, node).delete(args[0] as NodeId);
      }
    },
    pending(s, { correct }) {
      for (const crashed of s.crashed) {
        for (const node of correct)
          if (!suspectedBy(s.suspicions, node).has(crashed))
            return `process ${node} does not suspect process ${crashed}, which crashed`;
      }
      return null;
    },
    // Processes that recovered need not be suspected.
    end(s, { correct }, report) {
      if (s.crashed.size > 0 && correct.length > 0) report.premise();
    },
  });

/**
 * Strong accuracy: no process is detected before it crashes (PFD2). `detection` is the indication that reports a crash.
 * Cachin, Guerraoui, Rodrigues 2011, module 2.6.
 */
export const strongAccuracy = (id: string, detection = "crash"): AnyProperty =>
  property<{ readonly crashed: Set<NodeId> }>({
    id,
    kind: "safety",
    text: "If a process p is detected by any process, then p has crashed.",
    init: () => ({ crashed: new Set() }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind === "crash") s.crashed.add(node);
      else if (kind === "recover") s.crashed.delete(node);
      else if (kind === "indication" && name === detection) {
        report.premise();
        if (!s.crashed.has(args[0] as NodeId))
          report.violated(`process ${node} detects process ${String(args[0])}, which is alive`, event);
      }
    },
  });

/** A suspicion of a live process. */
interface Mistake {
  readonly by: NodeId;
  readonly of: NodeId;
  readonly event: number;
  readonly at: number;
}

/**
 * Eventual strong accuracy: eventually no correct process suspects another correct one (EPFD2). "Eventually" is bounded
 * here: there must be no such suspicion in the last `calmMs` of the run. Cachin, Guerraoui, Rodrigues 2011, module 2.8.
 */
export const eventualStrongAccuracy = (id: string, calmMs = 1_000): AnyProperty =>
  property<{ readonly crashed: Set<NodeId>; readonly suspicions: Suspicions; mistakes: Mistake[] }>({
    id,
    kind: "liveness",
    lasting: true,
    text: "Eventually no correct process is suspected by any correct process.",
    init: () => ({ crashed: new Set(), suspicions: new Map(), mistakes: [] }),
    on(s, { kind, node, event, at, name, args }, report) {
      const other = args[0] as NodeId;
      if (kind === "crash") s.crashed.add(node);
      else if (kind === "recover") {
        s.crashed.delete(node);
        s.suspicions.delete(node);
      } else if (kind === "indication" && name === "suspect") {
        suspectedBy(s.suspicions, node).set(other, event);
        if (s.crashed.has(other)) return;
        report.premise();
        s.mistakes = s.mistakes.filter((mistake) => mistake.at > at - calmMs);
        s.mistakes.push({ by: node, of: other, event, at });
      } else if (kind === "indication" && name === "restore") suspectedBy(s.suspicions, node).delete(other);
    },
    pending(s, { correct, at }) {
      for (const by of correct) {
        for (const [of, event] of suspectedBy(s.suspicions, by))
          if (correct.includes(of))
            return `process ${by} suspects process ${of}, which is correct, since event ${event} and to the end`;
      }
      const late = s.mistakes.find(
        (mistake) => mistake.at > at - calmMs && correct.includes(mistake.by) && correct.includes(mistake.of),
      );
      if (late === undefined) return null;
      return `process ${late.by} still suspects process ${late.of}, which is correct, in event ${late.event}, ${Math.round(at - late.at)} ms before the end`;
    },
  });
