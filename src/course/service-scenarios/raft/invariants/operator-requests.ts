import type { NodeId } from "../../../../model/index.ts";
import { type AnyProperty, property, type RunSite } from "../../../../tools/checkers/properties/property.ts";

/** The latest request of the operator at each process, until that request is fulfilled. */
interface Wishes {
  readonly nodes: readonly NodeId[];
  readonly open: Map<NodeId, string>;
}

/** Builds a liveness property: if every process is correct, an operator's latest request is eventually fulfilled. */
const wishComesTrue = (
  id: string,
  text: string,
  request: string,
  answer: string,
  describe: (wish: unknown) => string,
): AnyProperty =>
  property<Wishes>({
    id,
    kind: "liveness",
    text,
    init: ({ nodes }: RunSite) => ({ nodes, open: new Map() }),
    on(s, { kind, name, node, args }, report) {
      if (kind === "crash") s.open.delete(node);
      if (kind === "request" && name === request) {
        report.premise();
        s.open.set(node, describe(args[0]));
      }
      if (kind === "indication" && name === answer) s.open.delete(node);
    },
    pending(s, { correct }) {
      if (correct.length < s.nodes.length) return null;
      for (const [node, wish] of s.open) return `the request of process ${node} for ${wish} never takes effect`;
      return null;
    },
  });

/**
 * If all processes stay up, the members eventually are those that an operator requested last. So no server refuses a
 * change forever, and no joint configuration lasts forever. Ongaro 2014, 4.2 and 4.3.
 */
export const membersAsWished = (): AnyProperty =>
  wishComesTrue(
    "MembersAsWished",
    "If all processes stay up, the last requested change of members eventually takes effect.",
    "changeMembers",
    "membersAsWished",
    () => "other members",
  );

/**
 * If all processes stay up and a leader is asked to hand over, the requested server eventually leads. Ongaro 2014,
 * 3.10.
 */
export const leaderAsWished = (): AnyProperty =>
  wishComesTrue(
    "LeaderAsWished",
    "If all processes stay up, the target of a leadership transfer eventually leads.",
    "transferLeadership",
    "leaderAsWished",
    (to) => `process ${String(to)} to lead`,
  );

/**
 * A leader that is handing over accepts no proposals until it has given up the transfer or become a follower. New
 * entries would keep the successor from catching up, and would be overwritten once the successor leads. Ongaro 2014,
 * 3.10. The property watches the port of the log.
 */
export const nothingTakenInTransfer = (path: string): AnyProperty =>
  property<{ readonly transfers: Map<NodeId, number>; readonly asked: Map<string, number> }>({
    id: "NothingTakenInTransfer",
    kind: "safety",
    port: path,
    text: "A leader accepts no proposals during a leadership transfer.",
    init: () => ({ transfers: new Map(), asked: new Map() }),
    on(s, { kind, name, node, args, event }, report) {
      const id = args[0] as number;
      if (kind === "crash" || (kind === "indication" && name === "leadership")) s.transfers.delete(node);
      if (kind === "request" && name === "transferLeadership" && !s.transfers.has(node)) s.transfers.set(node, id);
      if (kind === "request" && name === "propose" && s.transfers.has(node)) {
        report.premise();
        s.asked.set(`${node}/${id}`, event);
      }
      if (kind !== "indication") return;
      if (name === "refused" && s.transfers.get(node) === id) s.transfers.delete(node);
      const asked = name === "appended" ? s.asked.get(`${node}/${id}`) : undefined;
      if (asked !== undefined && s.transfers.has(node))
        report.violated(`process ${node} takes a proposal while it hands over`, asked, event);
    },
  });
