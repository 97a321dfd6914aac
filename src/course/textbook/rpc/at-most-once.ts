import type { Invocation } from "./service.ts";

/**
 * Messages between client and server for at-most-once calls. `binding` is the incarnation of the server that the client
 * addresses. A restarted server has forgotten what it executed, so it rejects requests to earlier incarnations.
 */
export type AtMostOnceMessage =
  | { readonly kind: "bind" }
  | { readonly kind: "bound"; readonly binding: number }
  | {
      readonly kind: "call";
      readonly call: number;
      readonly incarnation: number;
      readonly binding: number;
      readonly doneBelow: number;
      /** The caller's deadline, in the form that the deadline rules define. */
      readonly deadline: number;
      readonly invocation: Invocation;
    }
  | { readonly kind: "reply"; readonly call: number; readonly incarnation: number; readonly answer: unknown };
