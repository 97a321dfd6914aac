import type { NodeId, Port } from "../../../model/index.ts";

/** An election by messages: the live process with the highest id becomes the coordinator (EL1 to EL3). */
export interface Election extends Port {
  readonly requests: {
    /** Starts an election. Several processes may do so at once. */
    readonly elect: () => void;
  };
  readonly indications: {
    /** This process now regards `node` as the coordinator. */
    readonly elected: (node: NodeId) => void;
  };
}
