/** A hand-in can't be loaded or searched, through its own fault. */
export class HandInError extends Error {
  override readonly name: string = "HandInError";
  readonly code: "HAND_IN" = "HAND_IN";
}
