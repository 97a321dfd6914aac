import { equalContent } from "../content-equality.ts";
import { decimalOf } from "../decimals.ts";
import { flagOf } from "../formats/flags.ts";
import { standardName } from "../formats/function-names.ts";
import { KeyNames } from "../formats/key-names.ts";
import { answerFields, isMap } from "../formats/record-fields.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { Key } from "../specifications/key-value.ts";

/** Thrown if a recorded operation does not fit the model. The message says what was expected. */
export class ModelMismatch {
  readonly message: string;
  /** Whether the problem is in the completion rather than the invocation. */
  readonly isResult: boolean;

  constructor(message: string, isResult: boolean) {
    this.message = message;
    this.isResult = isResult;
  }
}

const acknowledgements: ReadonlySet<unknown> = new Set([undefined, null, "", "ok", "Ok", "OK"]);

const missingRemedies: ReadonlyMap<string, string> = new Map([
  ["transfer", 'record all three in "value", such as {"from":"a","to":"b","amount":3}'],
  ["add", 'name its field "value"; if each call adds 1, name the function incr'],
]);

const formatValue = (value: unknown): string => JSON.stringify(value) ?? "nothing";

/** The flag in a reply such as `false`, `"true"` or `{ok: false}`. */
const replyFlagOf = (reply: unknown): boolean | undefined => {
  if (typeof reply === "boolean") return reply;
  if (typeof reply === "string") return /^(?:true|false)$/i.test(reply) ? flagOf(reply) : undefined;
  if (!isMap(reply) || Object.keys(reply).length !== 1) return undefined;
  return flagOf(answerFields.read(reply).success);
};

/** Gives a model validated access to the key, argument and result of a recorded operation. */
export class RecordedCall {
  readonly #operation: RecordedOperation;
  readonly #keyed: boolean;
  readonly #names: KeyNames;
  /** The name of the client, if it has one. */
  readonly client: string | undefined;
  /** The parts of the call that the model has left unchecked. */
  unchecked: readonly string[] = [];

  /**
   * @param keyed Whether values are `[key value]` pairs if the operation has no key field.
   * @param names Converts the history's keys and elements to scalars.
   */
  constructor(operation: RecordedOperation, keyed: boolean, names: KeyNames = new KeyNames(), client?: string) {
    this.client = client;
    this.#operation = operation;
    this.#keyed = keyed && operation.key === undefined;
    this.#names = names;
  }

  /** Reports that a part of the call, such as "the answer", is not checked. The verdict will say so. */
  leaveUnchecked(part: string): void {
    this.unchecked = [...this.unchecked, part];
  }

  get process(): number {
    return this.#operation.process;
  }

  /** The key that the operation accesses. Throws if it has none. */
  get key(): Key {
    this.#assertUnambiguous();
    const { key, argument } = this.#operation;
    const found = this.#keyed && Array.isArray(argument) ? argument[0] : key;
    if (found !== undefined && found !== null) return this.#names.of(found);
    throw new ModelMismatch(
      `expected a key: a field "key", or a pair [key value], found ${formatValue(found ?? argument)}`,
      false,
    );
  }

  /** The value of the invocation, without its key. */
  get argument(): unknown {
    this.#assertUnambiguous();
    return this.#withoutKey(this.#operation.argument, false);
  }

  #assertUnambiguous(): void {
    const { hasAmbiguousList, listField, argument } = this.#operation;
    if (hasAmbiguousList !== true) return;
    throw new ModelMismatch(
      `cannot tell whether "${listField}" is one value or a list of arguments, found ${formatValue(argument)} (record the key as "key", and the argument as "value")`,
      false,
    );
  }

  /** The underlying operation. */
  get operation(): RecordedOperation {
    return this.#operation;
  }

  /** The value of the completion, without its key; undefined if it was not observed. */
  get result(): unknown {
    const { outcome, result } = this.#operation;
    if (outcome === "refused") return false;
    return outcome === "ok" ? this.#withoutKey(result, true) : undefined;
  }

  /** The argument as the `[expected, new]` pair of a compare-and-set. */
  get pair(): readonly [unknown, unknown] {
    const { argument } = this;
    if (Array.isArray(argument) && argument.length === 2) return [argument[0], argument[1]];
    const found = `${formatValue(argument)}${this.#hint('record both in "value", such as [1,2]')}`;
    throw new ModelMismatch(`expected the value to be a pair [old, new], found the value ${found}`, false);
  }

  #hint(remedy: string): string {
    const { unread = [] } = this.#operation;
    return `${unread.length === 0 ? "" : ` (not read: ${[...new Set(unread)].join(", ")})`} (${remedy})`;
  }

  /** The argument of a write. Throws unless the completion repeats it or is a plain acknowledgement. */
  get written(): unknown {
    return this.isRefused ? this.#unexpected("an acknowledgement") : this.required;
  }

  /** The argument. Throws if the history has no field for it. */
  get required(): unknown {
    if (this.#operation.hasNoArgument !== true) return this.argument;
    const remedy = missingRemedies.get(standardName(this.#operation.name ?? "")) ?? 'name its field "value"';
    throw new ModelMismatch(`expected a value, as "value" or "input", found none${this.#hint(remedy)}`, false);
  }

  /** Whether the completion only acknowledges the call or repeats its argument. */
  get isAcknowledged(): boolean {
    const { result } = this;
    return acknowledgements.has(result) || equalContent(result, this.argument);
  }

  /**
   * For an update that returns no value: whether it was refused, that is, answered with `false`. Throws if the answer
   * is neither a refusal nor an acknowledgement.
   */
  get isRefused(): boolean {
    return !this.isAcknowledged && !(replyFlagOf(this.result) ?? this.#unexpected("an acknowledgement or false"));
  }

  /**
   * The boolean result of the operation, which may be written as 1 or 0. Undefined if the completion has none, for
   * example because it only echoes the argument. Throws for any other answer.
   */
  get agreed(): boolean | undefined {
    if (!this.isAcknowledged) return this.flag ?? this.#unexpected("true or false");
    if (this.#operation.isOutput === true && this.flag !== undefined)
      this.leaveUnchecked("an answer that repeats the argument");
    return undefined;
  }

  /** The result, if it is a boolean in any spelling. */
  get flag(): boolean | undefined {
    const { result } = this;
    return replyFlagOf(result) ?? flagOf(result);
  }

  /** The argument, checked to be of the given type. Numeric strings are accepted as numbers. */
  typed<Type extends "string" | "number">(type: Type): Type extends "string" ? string : number {
    const argument = type === "number" ? decimalOf(this.argument) : this.argument;
    if (typeof argument === type) return argument as never;
    throw new ModelMismatch(
      `expected ${type === "string" ? "text" : "a number"}, found ${formatValue(this.argument)}`,
      false,
    );
  }

  /** The argument as a scalar. Composite values are converted to strings. */
  scalar(): string | number {
    const { argument } = this;
    if (argument !== null) return this.#names.of(argument);
    throw new ModelMismatch(`expected an element, found ${formatValue(this.required)}`, false);
  }

  /** The result as a scalar; null if it is empty, undefined if it was not observed. */
  element(): string | number | null | undefined {
    const { result } = this;
    return result === undefined || result === null ? result : this.#names.of(result);
  }

  /** The result as a list of scalars; undefined if it was not observed. */
  list(): readonly (string | number)[] | undefined {
    const { result } = this;
    if (result === undefined) return undefined;
    if (result === null) return [];
    if (Array.isArray(result)) return result.map((element) => this.#names.of(element));
    throw new ModelMismatch(`expected a list as the result, found ${formatValue(result)}`, true);
  }

  /** The result as a number; undefined if it was not observed. */
  number(): number | undefined {
    const result = decimalOf(this.result) ?? this.result;
    if (result === undefined || typeof result === "number") return result;
    throw new ModelMismatch(`expected a number as the result, found ${formatValue(result)}`, true);
  }

  #unexpected(expected: string): never {
    const remedy = [this.argument, this.result].every(Array.isArray)
      ? "if a value includes its version, remove the version from all calls"
      : "remove the answer from these calls";
    throw new ModelMismatch(
      `called with ${formatValue(this.argument)}, expected the same of its completion, or ${expected}, found ${formatValue(this.result)} (${remedy}, or check it with a custom model: --model FILE.ts)`,
      true,
    );
  }

  #withoutKey(value: unknown, isResult: boolean): unknown {
    if (!this.#keyed || (isResult && (acknowledgements.has(value) || typeof value === "boolean"))) return value;
    if (Array.isArray(value) && value.length === 2) {
      if (!isResult || this.#names.of(value[0]) === this.key) return value[1];
      throw new ModelMismatch(`expected the key ${this.key} of the call, found ${formatValue(value[0])}`, true);
    }
    // Some recorders leave the key out of the list that a read returns.
    if (isResult && Array.isArray(value)) return value;
    throw new ModelMismatch(`expected a pair [key value], or a field "key", found ${formatValue(value)}`, isResult);
  }
}
