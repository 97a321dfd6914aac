import type { NodeId } from "../../model/index.ts";
import { type AnyProperty, property } from "../../tools/checkers/index.ts";

/** Termination, for processes that have at most one request pending. */
export const completes = (request: string, indication: string): AnyProperty =>
  property<{ readonly waiting: Set<NodeId> }>({
    id: "TERM",
    name: "Termination",
    kind: "liveness",
    text: `Every ${request} request of a correct process eventually completes.`,
    init: () => ({ waiting: new Set() }),
    on(s, { kind, node, name }, report) {
      if (kind === "indication" && name === indication) s.waiting.delete(node);
      if (kind !== "request" || name !== request) return;
      report.premise();
      s.waiting.add(node);
    },
    pending(s, { correct }) {
      const node = correct.find((one) => s.waiting.has(one));
      return node === undefined ? null : `the ${request} request of process ${node} never completes`;
    },
  });
