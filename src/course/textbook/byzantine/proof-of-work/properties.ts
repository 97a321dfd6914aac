import type { NodeId } from "../../../../model/index.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/properties/property.ts";

/** POW1: honest miners confirm the same blocks. Garay, Kiayias, Leonardos 2015, The Bitcoin Backbone Protocol. */
export const commonPrefix = (): AnyProperty =>
  property<{ readonly first: Map<number, { node: NodeId; miner: string; nonce: number; event: number }> }>({
    id: "POW1",
    name: "Probable common prefix",
    kind: "safety",
    text: "Honest miners confirm the same block at each height. This holds with high probability, not in every run.",
    init: () => ({ first: new Map() }),
    on(s, { kind, node, args, event }, report) {
      if (kind !== "indication") return;
      const [height, miner, nonce] = args as [number, string, number];
      const first = s.first.get(height);
      if (first === undefined) return void s.first.set(height, { node, miner, nonce, event });
      report.premise();
      if (first.miner !== miner || first.nonce !== nonce)
        report.violated(
          `at height ${height}, process ${first.node} confirms a block of ${first.miner}, and then process ${node} confirms one of ${miner}`,
          first.event,
          event,
        );
    },
  });

/** POW2: each of the first `miners` processes eventually confirms `height` blocks. */
export const chainGrowth = (miners: number, height: number): AnyProperty =>
  property<{ readonly waiting: Set<NodeId> }>({
    id: "POW2",
    name: "Chain growth",
    kind: "liveness",
    text: `Every honest miner eventually confirms ${height} blocks.`,
    init: () => ({ waiting: new Set() }),
    on({ waiting }, { kind, node, args }, report) {
      if (kind === "indication" && args[0] === height) waiting.delete(node);
      if (kind !== "request" || node >= miners) return;
      report.premise();
      waiting.add(node);
    },
    pending({ waiting }, { correct }) {
      const node = correct.find((one) => waiting.has(one));
      return node === undefined ? null : `process ${node} never confirms height ${height}`;
    },
  });
