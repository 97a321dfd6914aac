import { type AnyProperty, viewing } from "../../../check/properties/property.ts";
import { hashPlain53, type NodeId, toHex53 } from "../../../model/index.ts";

interface Replica {
  readonly executed: number;
  readonly replicated: unknown;
}

/** Safety: correct replicas that executed the same number of batches have the same state. `liar` is not one of them. */
export const sameStateAtSequence = (path = "", liar: NodeId = -1): AnyProperty =>
  viewing<{ readonly states: Map<number, { readonly node: NodeId; readonly digest: string }> }, [number, string]>({
    id: "PBFT1",
    text: "Correct replicas that executed requests up to the same sequence number have the same state.",
    init: () => ({ states: new Map() }),
    view: {
      of(look, node) {
        const replica = look.state(node, path) as Replica | undefined;
        if (replica?.replicated === undefined || node === liar) return [0, ""];
        return [replica.executed, toHex53(hashPlain53(replica.replicated))];
      },
      changed({ states }, { node, after: [sequence, digest], event }, report) {
        if (sequence === 0) return;
        const known = states.get(sequence);
        if (known === undefined) states.set(sequence, { node, digest });
        else {
          report.premise();
          if (known.digest !== digest)
            report.violated(
              `processes ${known.node} and ${node} have different states after sequence number ${sequence}`,
              event,
            );
        }
      },
    },
  });
