import type { RegisterAccess } from "../specifications/register-view.ts";

/** The operations on one register, as parallel arrays in invocation order. */
export interface RegisterOperations {
  readonly accesses: readonly RegisterAccess[];
  /** The rank of each operation's invocation. */
  readonly invoked: Int32Array;
  /** The rank of each operation's response, or `never` if the operation is optional. */
  readonly returned: Int32Array;
}
