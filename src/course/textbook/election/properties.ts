import type { NodeId } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/properties/property.ts";

/** A leader indication: which process named which leader, and when. */
interface Naming {
  readonly by: NodeId;
  readonly leader: NodeId;
  readonly event: number;
  readonly at: number;
}

/**
 * Eventual detection: eventually some correct process is elected (LE1). Cachin, Guerraoui, Rodrigues 2011, module 2.7.
 */
export const eventualDetection = (id: string): AnyProperty =>
  property<{ readonly leaderOf: Map<NodeId, NodeId> }>({
    id,
    kind: "liveness",
    text: "Either there is no correct process, or some correct process is eventually elected as the leader.",
    init: () => ({ leaderOf: new Map() }),
    on(s, { kind, node, name, args }, report) {
      if (kind !== "indication" || name !== "leader") return;
      report.premise();
      s.leaderOf.set(node, args[0] as NodeId);
    },
    pending(s, { correct }) {
      const without = correct.find((node) => !correct.includes(s.leaderOf.get(node) ?? -1));
      return without === undefined ? null : `process ${without} has no correct process for its leader`;
    },
  });

/**
 * Accuracy: when a leader is elected, all previous leaders have crashed (LE2). Each process is notified separately, and
 * a slow process may still receive the name of a leader that has crashed since. So the property compares a notification
 * only with the earlier notifications of the same process. There is one exception: if a process is notified that it is
 * the leader itself, the earlier notifications of all processes count. Cachin, Guerraoui, Rodrigues 2011, module 2.7.
 */
export const leaderAccuracy = (id: string): AnyProperty =>
  property<{ readonly crashed: Set<NodeId>; readonly elected: Naming[] }>({
    id,
    kind: "safety",
    text: "If a process is leader, then all previously elected leaders have crashed.",
    init: () => ({ crashed: new Set(), elected: [] }),
    on(s, { kind, node, event, at, name, args }, report) {
      if (kind === "crash") s.crashed.add(node);
      if (kind !== "indication" || name !== "leader") return;
      const leader = args[0] as NodeId;
      if (s.elected.some((naming) => naming.leader !== leader)) report.premise();
      const before = s.elected.find(
        (naming) =>
          naming.leader !== leader && !s.crashed.has(naming.leader) && (naming.by === node || node === leader),
      );
      if (before !== undefined)
        report.violated(
          `process ${node} elects process ${leader} while process ${before.leader}, which process ${before.by} elected before, is alive`,
          before.event,
          event,
        );
      s.elected.push({ by: node, leader, event, at });
    },
  });

/**
 * Eventual accuracy: eventually every correct process trusts a correct one (ELD1). Cachin, Guerraoui, Rodrigues 2011,
 * module 2.9.
 */
export const eventualAccuracy = (id: string): AnyProperty =>
  property<{ readonly trusted: Map<NodeId, NodeId> }>({
    id,
    kind: "liveness",
    lasting: true,
    text: "There is a time after which every correct process trusts some correct process.",
    init: () => ({ trusted: new Map() }),
    on(s, { kind, node, name, args }, report) {
      if (kind !== "indication" || name !== "trust") return;
      report.premise();
      s.trusted.set(node, args[0] as NodeId);
    },
    pending(s, { correct }) {
      const astray = correct.find((node) => !correct.includes(s.trusted.get(node) ?? -1));
      if (astray === undefined) return null;
      return `process ${astray} trusts ${s.trusted.has(astray) ? `process ${String(s.trusted.get(astray))}, which is not correct` : "no process"}`;
    },
  });

/**
 * Eventual agreement: eventually no two correct processes trust different correct processes (ELD2). "Eventually" is
 * bounded here: trust must not change in the last `calmMs` of the run. Otherwise leaders could alternate forever.
 * Cachin, Guerraoui, Rodrigues 2011, module 2.9.
 */
export const eventualAgreement = (id: string, calmMs = 1_000): AnyProperty =>
  property<{ readonly trusted: Map<NodeId, Naming>; changes: Naming[] }>({
    id,
    kind: "liveness",
    lasting: true,
    text: "There is a time after which no two correct processes trust different correct processes.",
    init: () => ({ trusted: new Map(), changes: [] }),
    on(s, { kind, node, event, at, name, args }, report) {
      if (kind !== "indication" || name !== "trust") return;
      const naming: Naming = { by: node, leader: args[0] as NodeId, event, at };
      for (const other of s.trusted.values()) if (other.leader !== naming.leader) report.premise();
      if (s.trusted.has(node)) s.changes = [...s.changes.filter((change) => change.at > at - calmMs), naming];
      s.trusted.set(node, naming);
    },
    pending(s, { correct, at }) {
      const namings = [...s.trusted.values()].filter(
        ({ by, leader }) => correct.includes(by) && correct.includes(leader),
      );
      const [first] = namings;
      const other = namings.find(({ leader }) => leader !== first?.leader);
      if (first !== undefined && other !== undefined)
        return `process ${first.by} trusts process ${first.leader}, process ${other.by} trusts process ${other.leader}`;
      const late = s.changes.find((change) => change.at > at - calmMs && correct.includes(change.by));
      if (late === undefined) return null;
      return `process ${late.by} still changes its leader, to process ${late.leader} in event ${late.event}, ${Math.round(at - late.at)} ms before the end`;
    },
  });
