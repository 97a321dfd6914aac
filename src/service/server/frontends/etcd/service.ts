import type { Call } from "./call.ts";
import type { RequestOf, ResponseOf } from "./schema/message-types.ts";
import type { MethodName, methods } from "./schema/methods.ts";

/** The responses of a streaming method. */
export interface Output<Response> {
  /**
   * Sends a response, even if the output is full. Does nothing once the call is over. `shared` holds further fields of
   * the response. If many responses pass the same `shared` object, a transport may encode that object only once.
   */
  send(response: Response, shared?: Response): void;
  /**
   * Adds a piece of a long response before the `send` that completes it. The repeated fields of all pieces are joined.
   */
  addPiece(piece: Response): void;
  /** The client reads more slowly than responses are sent. The method should wait for `drained`. */
  readonly isFull: boolean;
  /** Resolves when the output is not full, or the call is over. */
  drained(): Promise<void>;
}

/**
 * A unary method may pass pieces of a long response to `addPiece`, and returns the last. Their repeated fields are
 * joined.
 */
export type UnaryMethod<Request, Response> = (
  request: Request,
  call: Call,
  addPiece: (piece: Response) => void,
) => Promise<Response>;

/** The call ends when the promise settles. */
export type StreamingMethod<Input, Response> = (input: Input, output: Output<Response>, call: Call) => Promise<void>;

/** The implementation of a method. It fails by throwing a `Status`. */
export type Method<Name extends MethodName> = {
  unary: UnaryMethod<RequestOf<Name>, ResponseOf<Name>>;
  stream: StreamingMethod<RequestOf<Name>, ResponseOf<Name>>;
  duplex: StreamingMethod<AsyncIterable<RequestOf<Name>>, ResponseOf<Name>>;
}[(typeof methods)[Name][1]];

export type Service = { readonly [Name in MethodName]?: Method<Name> };
