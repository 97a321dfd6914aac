import { equalContent } from "../content-equality.ts";
import { KeyNames } from "../formats/key-names.ts";
import type { RecordedOperation } from "../formats/recorded-history.ts";
import type { Key } from "../specifications/key-value.ts";

/** A recorded operation that does not fit: the message says what was expected. */
export class UnfitOperation {
  readonly message: string;
  /** Whether the completion is at fault. */
  readonly isResult: boolean;

  constructor(message: string, isResult: boolean) {
    this.message = message;
    this.isResult = isResult;
  }
}

const acknowledgements: ReadonlySet<unknown> = new Set([undefined, null, true, "ok", "Ok", "OK"]);

const shown = (value: unknown): string => JSON.stringify(value) ?? "nothing";

/** A number, also where it is written as text. Digits that do not fit a number stay text. */
const numberIn = (value: unknown): unknown => {
  if (typeof value !== "string" || !/^-?\d+(?:\.\d+)?$/.test(value)) return value;
  const number = Number(value);
  return Math.abs(number) <= Number.MAX_SAFE_INTEGER ? number : value;
};

/** One recorded operation, looked at by a model. */
export class RecordedCall {
  readonly #operation: RecordedOperation;
  readonly #keyed: boolean;
  readonly #names: KeyNames;
  /** The name of the client, if it has one. */
  readonly client: string | undefined;

  /**
   * @param keyed Whether a pair as value stands for a key and the value, where no key stands apart.
   * @param names Names the keys and elements of one history.
   */
  constructor(operation: RecordedOperation, keyed: boolean, names: KeyNames = new KeyNames(), client?: string) {
    this.client = client;
    this.#operation = operation;
    this.#keyed = keyed && operation.key === undefined;
    this.#names = names;
  }

  get process(): number {
    return this.#operation.process;
  }

  /** The key that it touches. */
  get key(): Key {
    const { key, argument } = this.#operation;
    const found = this.#keyed && Array.isArray(argument) ? argument[0] : key;
    if (found !== undefined && found !== null) return this.#names.of(found);
    throw new UnfitOperation(
      `expected a key: a field "key", or a pair [key value], found ${shown(found ?? argument)}`,
      false,
    );
  }

  /** What it was called with. */
  get argument(): unknown {
    return this.#withoutKey(this.#operation.argument, false);
  }

  /** The record itself. */
  get operation(): RecordedOperation {
    return this.#operation;
  }

  /** What it answered; undefined where no client saw it. */
  get result(): unknown {
    const { outcome, result } = this.#operation;
    if (outcome === "refused") return false;
    return outcome === "ok" ? this.#withoutKey(result, true) : undefined;
  }

  /** Two values, as a compare-and-set is called with. */
  get pair(): readonly [unknown, unknown] {
    const { argument } = this;
    if (Array.isArray(argument) && argument.length === 2) return [argument[0], argument[1]];
    throw new UnfitOperation(
      `expected two values, what is compared with and what is set, found ${shown(argument)}`,
      false,
    );
  }

  /** The argument, which a completion may repeat but not change. */
  get written(): unknown {
    const { argument, result } = this;
    if (!acknowledgements.has(result) && !equalContent(result, argument)) {
      throw new UnfitOperation(
        `called with ${shown(argument)}, expected the same of its completion, found ${shown(result)}`,
        true,
      );
    }
    return argument;
  }

  /** A yes or no that a completion may give instead of repeating the argument. */
  get agreed(): boolean | undefined {
    const { result, argument } = this;
    return typeof result === "boolean" && typeof argument !== "boolean" ? result : undefined;
  }

  /** The argument, if it is of a type. Some recorders write numbers as text. */
  typed<Type extends "string" | "number">(type: Type): Type extends "string" ? string : number {
    const argument = type === "number" ? numberIn(this.argument) : this.argument;
    if (typeof argument === type) return argument as never;
    throw new UnfitOperation(`expected ${type === "string" ? "text" : "a number"}, found ${shown(argument)}`, false);
  }

  /** The argument as an element: text and numbers as they are, anything else by its text. */
  scalar(): string | number {
    const { argument } = this;
    if (argument !== null) return this.#names.of(argument);
    throw new UnfitOperation("expected an element, found null", false);
  }

  /** The answer as an element, null where there was none; undefined where no client saw it. */
  element(): string | number | null | undefined {
    const { result } = this;
    return result === undefined || result === null ? result : this.#names.of(result);
  }

  /** The list that it answered; undefined where no client saw it. */
  list(): readonly (string | number)[] | undefined {
    const { result } = this;
    if (result === undefined) return undefined;
    if (result === null) return [];
    if (Array.isArray(result)) return result.map((element) => this.#names.of(element));
    throw new UnfitOperation(`expected a list as the answer, found ${shown(result)}`, true);
  }

  /** The number that it answered; undefined where no client saw it. */
  number(): number | undefined {
    const result = numberIn(this.result);
    if (result === undefined || typeof result === "number") return result;
    throw new UnfitOperation(`expected a number as the answer, found ${shown(result)}`, true);
  }

  #withoutKey(value: unknown, isResult: boolean): unknown {
    if (!this.#keyed || (isResult && (value === null || typeof value === "boolean"))) return value;
    if (Array.isArray(value) && value.length === 2) {
      if (!isResult || this.#names.of(value[0]) === this.key) return value[1];
      throw new UnfitOperation(`expected the key ${this.key} of the call, found ${shown(value[0])}`, true);
    }
    // Some recorders leave the key out of the list that a read returns.
    if (isResult && Array.isArray(value)) return value;
    throw new UnfitOperation(`expected a pair [key value], or a field "key", found ${shown(value)}`, isResult);
  }
}
