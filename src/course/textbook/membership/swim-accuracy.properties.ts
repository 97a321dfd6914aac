// SWIM may declare a live member dead, but only after a probe went unanswered and the member had time to refute the
// suspicion. These properties check both conditions.

import { type EventId, type NodeId, perNode } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";
import type { Swim, SwimMessage } from "./swim-types.ts";

interface Suspicion {
  readonly incarnation: number;
  readonly sinceMs: number;
  readonly event: EventId;
}

/** Simulated timers are rounded to microseconds. */
const roundingMs = 0.01;

/**
 * SW5: a suspected member gets the whole timeout to refute. The time is measured on the suspecting process's own clock.
 */
export const timeToRefute = (id: string, suspicionMs: number): AnyProperty =>
  property<{ readonly suspicions: Map<NodeId, Suspicion>[]; readonly declared: Set<string> }>({
    id,
    name: "Time to refute",
    kind: "safety",
    text: "A member is declared dead only after some process has suspected it for the whole suspicion timeout, without a refutation.",
    init: ({ nodes }) => ({ suspicions: perNode(nodes, () => new Map()), declared: new Set() }),
    on({ suspicions, declared }, { kind, name, node, args, monotonic, event }, report) {
      const own = suspicions[node]!;
      if (kind === "crash") own.clear();
      if (kind !== "indication") return;
      const [member, incarnation] = args as [NodeId, number];
      const suspicion = own.get(member);
      if (name === "suspect") own.set(member, { incarnation, sinceMs: monotonic, event });
      else own.delete(member);
      // Check only the first process that declares a member dead. Later processes may just repeat its verdict.
      if (name !== "dead" || declared.has(args.join())) return;
      declared.add(args.join());
      report.premise();
      if (suspicion?.incarnation !== incarnation)
        return report.violated(`process ${node} declares process ${member} dead, without suspecting it`, event);
      const waitedMs = monotonic - suspicion.sinceMs;
      if (waitedMs < suspicionMs - roundingMs)
        report.violated(
          `process ${node} declares process ${member} dead after ${Math.floor(waitedMs)} ms of suspicion, not ${suspicionMs} ms`,
          suspicion.event,
          event,
        );
    },
  });

interface Prober {
  /** By period: the target of a probe that has no acknowledgement yet. */
  readonly unanswered: Map<number, NodeId>;
  /** The suspicions that this process has received or has justified, as "member,suspect,incarnation". */
  readonly known: Set<string>;
}

/**
 * SW6: a suspicion needs an unanswered probe. A probe has one period for its acknowledgement, which may come through a
 * relay.
 */
export const suspicionNeedsProbe = (id: string): AnyProperty =>
  property<Prober[]>({
    id,
    name: "No suspicion without a probe",
    kind: "safety",
    port: "links",
    text: "A process starts a suspicion only if its probe of that member got no acknowledgement for a whole period.",
    init: ({ nodes }) => perNode(nodes, () => ({ unanswered: new Map(), known: new Set() })),
    on(probers, { kind, name, node, args }) {
      const { unanswered, known } = probers[node]!;
      if (kind === "crash") unanswered.clear();
      if (name !== "send" && name !== "deliver") return;
      const m = args[1] as SwimMessage;
      // A traitor's message can have any shape.
      if (typeof m !== "object" || m === null) return;
      for (const rumor of name === "deliver" && Array.isArray(m.gossip) ? m.gossip : [])
        if (rumor?.[1] === "suspect") known.add(rumor.join());
      if (!("prober" in m) || m.prober !== node) return;
      if (name === "send" && m.kind === "ping") unanswered.set(m.period, m.target);
      if (name === "deliver" && m.kind === "ack" && unanswered.get(m.period) === m.target) unanswered.delete(m.period);
    },
    inspect(probers, look, report) {
      for (const node of look.node === undefined ? probers.keys() : [look.node]) {
        const { unanswered, known } = probers[node]!;
        const state = look.state(node, "") as Swim["state"] | undefined;
        for (const belief of state?.list.values() ?? []) {
          if (belief[1] !== "suspect" || known.has(belief.join())) continue;
          known.add(belief.join());
          report.premise();
          if (unanswered.get(state!.period - 1) !== belief[0])
            report.violated(`process ${node} suspects process ${belief[0]}, which has not missed its last probe`);
        }
      }
    },
  });
