import { type EventId, type NodeId, perNode } from "../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../tools/checkers/index.ts";
import { isMember, type MemberStatus, type Swim } from "./swim-types.ts";

interface Undetected {
  readonly n: number;
  readonly crashed: Map<NodeId, EventId>;
  /**
   * For each observer, crashed member and incarnation: the observer's period in which its belief that the member is
   * alive became wrong.
   */
  readonly since: Map<string, number>;
}

/**
 * SW1: a crash is suspected within a bounded number of periods. The periods are the observer's own, so this holds for a
 * paused observer too.
 */
export const timeBoundedCompleteness = (id: string): AnyProperty =>
  property<Undetected>({
    id,
    name: "Time-bounded completeness",
    kind: "safety",
    text: "A process suspects a crashed member within 2 n − 1 of its periods after the crash, or after the member's last refutation arrives.",
    init: ({ nodes }) => ({ n: nodes.length, crashed: new Map(), since: new Map() }),
    on({ crashed, since }, { kind, node, event }) {
      if (kind === "crash") crashed.set(node, event);
      if (kind !== "recover") return;
      crashed.delete(node);
      since.clear();
    },
    inspect({ n, crashed, since }, look, report) {
      for (const [member, crash] of crashed)
        for (let node = 0; node < n; node++) {
          const state = look.state(node, "") as Swim["state"] | undefined;
          const belief = state?.list.get(member);
          if (state === undefined || belief?.[1] !== "alive") continue;
          const key = `${node} ${belief.join()}`;
          const first = since.get(key);
          if (first === undefined) {
            since.set(key, state.period);
            report.premise();
          } else if (state.period - first >= 2 * n - 1)
            report.violated(
              `process ${node} still believes that process ${member} is alive, ${2 * n - 1} periods after its crash`,
              crash,
              look.event,
            );
        }
    },
  });

interface Lists {
  /** By observer and member. */
  readonly lists: (MemberStatus | undefined)[][];
  changedAtMs: number;
}

/** Lists count as settled after three periods without a change. Otherwise one lucky moment would satisfy "eventually". */
const calmPeriods = 3;

/** A property of the lists of all correct members, once they have settled. */
const ofLists = (
  head: Pick<AnyProperty, "id" | "name" | "text">,
  periodMs: number,
  initial: MemberStatus | undefined,
  isPremise: (event: PropertyEvent) => boolean,
  faultOf: (status: MemberStatus | undefined, isPresent: boolean) => string | null,
): AnyProperty =>
  property<Lists>({
    ...head,
    kind: "liveness",
    init: ({ nodes }) => ({ lists: perNode(nodes, () => perNode(nodes, () => initial)), changedAtMs: 0 }),
    on(s, event, report) {
      const { kind, name, node, args } = event;
      if (isPremise(event)) report.premise();
      if (kind === "crash") s.lists[node]!.fill(initial);
      if (kind !== "indication" || s.lists[node]![args[0] as NodeId] === name) return;
      s.changedAtMs = event.at;
      s.lists[node]![args[0] as NodeId] = name as MemberStatus;
    },
    pending({ lists, changedAtMs }, { correct, at }) {
      const present = correct.filter((node) => lists[node]![node] !== "left");
      for (const node of present)
        for (const [member, status] of lists[node]!.entries()) {
          const fault = faultOf(status, present.includes(member));
          if (fault !== null) return `process ${member} ${fault} the list of process ${node}`;
        }
      return at - changedAtMs < calmPeriods * periodMs ? "the lists keep changing" : null;
    },
  });

/**
 * SW2: crashed and departed processes are removed. `initial` is what processes believe about each other when they
 * start.
 */
export const departedAreRemoved = (id: string, periodMs: number, initial?: MemberStatus): AnyProperty =>
  ofLists(
    { id, name: "Removal", text: "Every correct member eventually removes a process that has crashed or left." },
    periodMs,
    initial,
    ({ kind, name }) => kind === "crash" || name === "leave",
    (status, isPresent) => (!isPresent && isMember(status) ? "is gone, but stays in" : null),
  );

/** SW3: joins spread, and false suspicions are refuted. */
export const liveAreListed = (id: string, periodMs: number, initial?: MemberStatus): AnyProperty =>
  ofLists(
    { id, name: "Live members are listed", text: "Eventually all correct members list each other as alive." },
    periodMs,
    initial,
    ({ kind }) => kind === "boot" || kind === "recover",
    (status, isPresent) => (isPresent && status !== "alive" ? `is alive, but stays ${status ?? "unknown"} in` : null),
  );

/** SW4: old gossip does not bring a process back. */
export const noResurrection = (id: string): AnyProperty =>
  property<Map<NodeId, { readonly incarnation: number; readonly event: EventId }>[]>({
    id,
    name: "No resurrection",
    kind: "safety",
    text: "A removed process returns to a list only with a higher incarnation number.",
    init: ({ nodes }) => perNode(nodes, () => new Map()),
    on(removals, { kind, name, node, args, event }, report) {
      const removed = removals[node]!;
      if (kind === "crash") removed.clear();
      if (kind !== "indication") return;
      const [member, incarnation] = args as [NodeId, number];
      const removal = removed.get(member);
      if (!isMember(name as MemberStatus)) {
        removed.set(member, { incarnation, event });
        report.premise();
      } else if (removal !== undefined && incarnation <= removal.incarnation)
        report.violated(
          `outdated information brings process ${member} back into the list of process ${node}`,
          removal.event,
          event,
        );
    },
  });
