/** An argument has the wrong type or value. The call had no effect. */
export class ArgumentError extends TypeError {
  override readonly name: string = "ArgumentError";
  /** Identifies this class where `instanceof` can't, for example across workers. */
  readonly code: "ARGUMENT" = "ARGUMENT";
  /** The name of the argument, for example `limit` or `voters[0]`. */
  readonly argument: string;

  /** `call` names the call, and `example` shows a correct one. */
  constructor(argument: string, expected: string, found: string, call?: string, example?: string) {
    const where = call === undefined ? "" : `${call}: `;
    const remedy = example === undefined ? "" : `: write ${example}`;
    super(`${where}${argument} must be ${expected}, not ${found}${remedy}`);
    this.argument = argument;
  }
}
