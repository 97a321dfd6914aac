import { type EventId, type NodeId, perNode } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";

const oneCoordinator = (id: string): AnyProperty =>
  property<{ readonly acting: Map<NodeId, EventId> }>({
    id,
    name: "One coordinator",
    kind: "safety",
    text: "At most one live process regards itself as the coordinator.",
    init: () => ({ acting: new Map() }),
    on({ acting }, { kind, name, node, args, event }, report) {
      if (kind === "crash" || name === "elected") acting.delete(node);
      if (name !== "elected" || args[0] !== node) return;
      report.premise();
      for (const [other, since] of acting)
        report.violated(`process ${other} and process ${node} both act as the coordinator`, since, event);
      acting.set(node, event);
    },
  });

const highestWins = (id: string): AnyProperty =>
  property<{ readonly isUp: boolean[] }>({
    id,
    name: "Highest id",
    kind: "safety",
    text: "No live process has a higher id than the one that is elected.",
    init: ({ nodes }) => ({ isUp: perNode(nodes, () => true) }),
    on({ isUp }, { kind, name, node, args, event }, report) {
      if (kind === "crash" || kind === "recover") isUp[node] = kind === "recover";
      if (name !== "elected") return;
      report.premise();
      const [winner] = args as [NodeId];
      const highest = isUp.lastIndexOf(true);
      if (winner < highest)
        report.violated(`process ${winner} is elected, although process ${highest} is alive`, event);
    },
  });

const electionEnds = (id: string): AnyProperty =>
  property<{ hasBegun: boolean; readonly coordinators: (NodeId | null)[] }>({
    id,
    name: "Termination",
    kind: "liveness",
    text: "Eventually every correct process regards the highest correct process as the coordinator.",
    init: ({ nodes }) => ({ hasBegun: false, coordinators: perNode(nodes, () => null) }),
    on(s, { kind, name, node, args }, report) {
      if (kind === "crash") s.coordinators[node] = null;
      if (name === "elected") s.coordinators[node] = args[0] as NodeId;
      if (s.hasBegun || (name !== "elect" && name !== "elected")) return;
      s.hasBegun = true;
      report.premise();
    },
    pending({ hasBegun, coordinators }, { correct }) {
      const highest = Math.max(...correct);
      const astray = correct.find((node) => coordinators[node] !== highest);
      if (!hasBegun || astray === undefined) return null;
      return `process ${astray} never settles on process ${highest}, the highest correct one, as its coordinator`;
    },
  });

/** One coordinator, the highest live id, and termination: `EL1` to `EL3`. */
export const electionProperties = (): readonly AnyProperty[] => [
  oneCoordinator("EL1"),
  highestWins("EL2"),
  electionEnds("EL3"),
];
