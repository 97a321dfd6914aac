import { type NodeId, perNode } from "../../../model/index.ts";
import { type AnyProperty, type Inspection, property } from "../../../tools/checkers/properties/property.ts";

/** A replica's progress through views and commits. */
export interface Standing {
  /** The latest view that it has asked for. */
  readonly asked: number;
  /** Changes whenever it commits. */
  readonly progress: number;
}

/**
 * A view counts as short if it times out within this time. Even a timeout that starts at 8 ms and grows by only 4 ms
 * per view exceeds this time long before `shortInARowMax` views have failed.
 */
const shortMs = 150;
const shortInARowMax = 128;

/**
 * Checks that timeouts grow, which liveness under partial synchrony requires. Otherwise views change forever, and so
 * fast that a run reaches its event limit before liveness can be judged. `port` carries the messages that can make a
 * replica ask for a view without a timeout.
 */
export const timeoutsGrow = (
  id: string,
  port: string,
  standingOf: (look: Inspection, node: NodeId) => Standing | undefined,
): AnyProperty =>
  property<{
    readonly replicas: (Standing & { readonly atMs: number })[];
    readonly inARow: number[];
    isDelivery: boolean;
  }>({
    id,
    name: "Timeouts grow",
    kind: "safety",
    text: `While no replica commits or restarts, no correct replica gives up ${shortInARowMax} views in a row within ${shortMs} ms each.`,
    port,
    init: ({ nodes }) => ({
      replicas: perNode(nodes, () => ({ asked: 0, progress: 0, atMs: 0 })),
      inARow: perNode(nodes, () => 0),
      isDelivery: false,
    }),
    on(s, { kind }) {
      if (kind === "recover") s.inARow.fill(0);
      if (kind !== "request") s.isDelivery = kind === "indication";
    },
    inspect(s, look, report) {
      const { replicas, inARow, isDelivery } = s;
      s.isDelivery = false;
      for (const node of look.node === undefined ? replicas.keys() : [look.node]) {
        const before = replicas[node]!;
        const now = standingOf(look, node);
        if (now === undefined || (now.asked === before.asked && now.progress === before.progress)) continue;
        const hasTimedOut = now.asked > before.asked && !isDelivery;
        replicas[node] = { ...now, atMs: hasTimedOut ? look.at : before.atMs };
        if (now.progress !== before.progress) inARow.fill(0);
        if (!hasTimedOut) continue;
        report.premise();
        inARow[node] = look.at - before.atMs < shortMs ? inARow[node]! + 1 : 0;
        if (inARow[node] >= shortInARowMax)
          report.violated(
            `process ${node} times out in ${shortInARowMax} views in a row, and its timeout stays short`,
            look.event,
          );
      }
    },
  });
