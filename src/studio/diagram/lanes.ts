import type { NodeId } from "../../model/index.ts";
import type { Scene } from "../engine/scene.ts";

/** Vertical places of what the diagram draws, in CSS pixels. Hidden processes have none. */
export interface Lanes {
  readonly processes: ReadonlyMap<NodeId, number>;
  /** Rows of the history, for processes with operations. */
  readonly clients: ReadonlyMap<NodeId, number>;
  readonly historyTop: number;
  readonly height: number;
}

/** Pixels above the lanes, for the axis. */
export const axisHeight = 26;
const clientHeight = 38;
/** For each size, the maximum height of one lane, and the total height that the lanes share if there are few. */
const sizes = { compact: [72, 330], usual: [104, 330], tall: [128, 400] } as const;

/** Processes from top to bottom, then a row for each client. */
export const lanesOf = ({ operations }: Scene, order: readonly NodeId[], size: keyof typeof sizes): Lanes => {
  const [laneMax, height] = sizes[size];
  const laneHeight = Math.round(Math.min(laneMax, Math.max(order.length > 12 ? 28 : 54, height / order.length)));
  const calling = new Set(operations.map(({ node }) => node));
  const callers = order.filter((node) => calling.has(node));
  const historyTop = axisHeight + laneHeight * order.length + 8;
  return {
    processes: new Map(order.map((node, at) => [node, Math.round(axisHeight + 4 + laneHeight * (at + 0.5))])),
    clients: new Map(callers.map((node, at) => [node, historyTop + 36 + clientHeight * at])),
    historyTop,
    height: callers.length === 0 ? historyTop : historyTop + clientHeight * callers.length + 18,
  };
};

/** The order with one process at another place. */
export const reordered = (order: readonly NodeId[], node: NodeId, place: number): readonly NodeId[] =>
  order.filter((other) => other !== node).toSpliced(Math.max(0, place), 0, node);
