/** A scenario was used incorrectly, for example with an unknown parameter, a value out of range or an invalid model. */
export class UsageError extends Error {
  readonly code: string = "USAGE";
  override readonly name: string = "UsageError";
}
