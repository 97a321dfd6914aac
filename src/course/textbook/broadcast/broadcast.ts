import type { NodeId, Port } from "../../../model/index.ts";

/** The interface of every broadcast. The abstractions differ only in their properties. */
export interface Broadcast<M> extends Port {
  readonly requests: {
    /** Sends to all processes, including this one. */
    readonly broadcast: (message: M) => void;
  };
  readonly indications: {
    /** `origin` is the process that broadcast the message, not the one that relayed it. */
    readonly deliver: (origin: NodeId, message: M) => void;
  };
}
