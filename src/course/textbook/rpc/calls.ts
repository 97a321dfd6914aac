import type { NodeId, Port } from "../../../model/index.ts";
import type { Invocation } from "./service.ts";

/**
 * Why a call ended without an answer. In neither case does the caller know whether it was executed: a lost request, a
 * crashed server and a lost answer look the same to it.
 */
export type Failure = "deadline" | "server restarted";

/**
 * Remote calls by method name, the basis of typed stubs. The caller numbers its calls in ascending order.
 *
 * Source: Birrell and Nelson 1984, Implementing Remote Procedure Calls, section 3.
 */
export interface Calls extends Port {
  readonly requests: {
    /** `call` is a number that the caller hasn't used before. */
    readonly call: (call: number, invocation: Invocation) => void;
  };
  readonly indications: {
    /** The call was executed. */
    readonly answer: (call: number, method: string, answer: unknown) => void;
    /** The call ended without an answer. It is unknown whether it was executed. */
    readonly failed: (call: number, why: Failure) => void;
  };
}

/**
 * The upper interface of a server. `executed` is indicated once for every effect in the current state. This includes
 * effects that a recovery replays from the log, so it counts per incarnation. `restored` marks the end of the replay.
 */
export interface Serving extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /**
     * An effect in the current state, identified by its caller. A restarted client may number its calls from the start
     * again, so `incarnation` is part of the identity.
     */
    readonly executed: (client: NodeId, call: number, method: string, incarnation: number) => void;
    /** The log has been replayed. Later effects are new. */
    readonly restored: () => void;
  };
}

/**
 * A request of the simple semantics. `doneBelow`: the caller has received the answers to all calls with smaller
 * numbers.
 */
export interface Call {
  readonly kind: "call";
  readonly call: number;
  readonly incarnation: number;
  readonly doneBelow: number;
  readonly invocation: Invocation;
}

/** A reply to the caller. The incarnation is the caller's. */
export interface Reply {
  readonly kind: "reply";
  readonly call: number;
  readonly incarnation: number;
  readonly answer: unknown;
}

/** One effect in the log of a server: the call and its invocation. The log is the state of the service. */
export interface Effect {
  readonly client: NodeId;
  readonly call: number;
  readonly incarnation: number;
  readonly invocation: Invocation;
}
