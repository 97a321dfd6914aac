import { type AnsweredCall, BlankAnswers } from "./blank-answers.ts";
import { EventClock } from "./event-time.ts";
import type { Form } from "./form-scanner.ts";
import { isIncrement } from "./function-names.ts";
import { withoutField } from "./ignored-fields.ts";
import { type Fields, isMap, plainName, type Vocabulary } from "./record-fields.ts";
import type { SourceText } from "./source-text.ts";

/** A field of a history that no check reads, and the number of records that have it. */
export interface UnreadField {
  readonly name: string;
  readonly count: number;
}

/** Patterns for the names of metadata fields, such as a call's id, host, duration or comment. */
const metadata = [
  /^(?:op|req|request|trace|span|correlation|msg|message)?(?:index|id)$|^seq$/,
  /^(?:node|host|server|replica|endpoint|region|zone)(?:id|name)?$/,
  /^(?:latency|duration|elapsed)/,
  /^(?:comments?|notes?|description|debug|rebalancelog)$/,
];

/** Whether a field is metadata, and so cannot hold the call's answer or outcome. */
export const isMetadata = (name: string): boolean => metadata.some((pattern) => pattern.test(plainName(name)));

/** The value of a field. The name of a nested field starts with the standard name of its struct, as in `input.Table`. */
const fieldValueOf = (fields: Fields, name: string): unknown => {
  if (Object.hasOwn(fields, name)) return fields[name];
  const inner = name.slice(name.indexOf(".") + 1);
  return Object.values(fields)
    .filter(isMap)
    .find((struct) => Object.hasOwn(struct, inner))?.[inner];
};

/**
 * The state that is shared while reading all files of one history: the clock, the renamed functions and the unread
 * fields.
 */
export class Reading {
  readonly clock: EventClock = new EventClock();
  readonly notes: Set<string> = new Set();
  readonly blankAnswers: BlankAnswers = new BlankAnswers();
  /** The function names that stand for an increment, after renaming. */
  readonly increments: Set<string> = new Set();
  readonly #functions: ReadonlyMap<string, string>;
  readonly #unread = new Map<string, { count: number; readonly isMetadata: boolean }>();

  readonly #renamed = new Set<string>();
  readonly #ignored: ReadonlySet<string>;

  constructor(functions: { readonly [recorded: string]: string } = {}, ignoreFields: readonly string[] = []) {
    this.#ignored = new Set(ignoreFields);
    this.#functions = new Map(Object.entries(functions));
  }

  get unreadFields(): readonly UnreadField[] {
    return [...this.#unread].map(([name, { count }]) => ({ name, count }));
  }

  /**
   * Counts the unread fields of one record. Returns the names of those that may hold an answer, or undefined if there
   * are none.
   */
  countUnread(names: readonly string[] = []): readonly string[] | undefined {
    let others: string[] | undefined;
    for (const name of names) {
      const field = this.#unread.get(name) ?? { count: 0, isMetadata: isMetadata(name) || this.#ignored.has(name) };
      if (field.count === 0) this.#unread.set(name, field);
      field.count++;
      if (!field.isMetadata) others = [...(others ?? []), name];
    }
    return others;
  }

  /** Removes the ignored fields that would otherwise be read, and counts them as unread. */
  withoutIgnored(forms: readonly Form[], vocabulary: Vocabulary): readonly Form[] {
    if (this.#ignored.size === 0) return forms;
    return forms.map((form) => {
      let { value } = form;
      for (const name of this.#ignored) {
        const rest = isMap(value) ? withoutField(value, name, vocabulary) : undefined;
        if (rest === undefined) continue;
        this.countUnread([name]);
        value = rest;
      }
      return value === form.value ? form : { ...form, value };
    });
  }

  /** Counts a call's blank fields (see `BlankAnswers`) as unread. Fields in `counted` have been counted already. */
  countBlanks(fields: Fields, vocabulary: Vocabulary, call: AnsweredCall, counted: readonly string[] = []): void {
    const blanks = this.blankAnswers.add(fields, vocabulary, call);
    if (blanks.length > 0) this.countUnread(blanks.filter((name) => !counted.includes(name)));
  }

  /** The values of the unread fields that may affect a verdict, if there are any. Call `countUnread` first. */
  extrasOf(fields: Fields, names: readonly string[] = []): Fields | undefined {
    let extras: Fields | undefined;
    for (const name of names) {
      // Metadata is skipped, except for a field named just `id`, which may identify the object rather than the call.
      if (this.#ignored.has(name) || (this.#unread.get(name)?.isMetadata === true && !/^id$/i.test(name))) continue;
      const value = fieldValueOf(fields, name) ?? "";
      if (value !== "") extras = { ...extras, [name]: value };
    }
    return extras;
  }

  /** One note for each entry of `--functions` or `--ignore-fields` that matched nothing, and so may be misspelled. */
  get unusedOptions(): readonly string[] {
    const functions = [...this.#functions].filter(([recorded]) => !this.#renamed.has(recorded));
    const fields = [...this.#ignored].filter((name) => !this.#unread.has(name));
    return [
      ...functions.map(([old, name]) => `--functions ${old}=${name} has no effect: no record has the function ${old}`),
      ...fields.map((name) => `--ignore-fields ${name} has no effect: there is no unread field of that name`),
    ];
  }

  /** The name of a recorded function. Throws for a numeric code that the user has not named. */
  functionOf(source: SourceText, recorded: unknown, offset: number): string | undefined {
    if (recorded === undefined || recorded === null) return undefined;
    const addsOne = typeof recorded === "string" && isIncrement(recorded);
    // An increment is an addition, so a new name for `add` applies to it too.
    const code = addsOne && !this.#functions.has(recorded) ? "add" : `${recorded}`;
    const name = this.#functions.get(code) ?? recorded;
    if (this.#functions.has(code)) this.#renamed.add(code);
    if (typeof name === "string" && (addsOne || isIncrement(name))) this.increments.add(name);
    if (typeof name === "string") return name;
    const hint = typeof name === "number" ? ": name each code, such as --functions 0=get,1=put" : "";
    throw source.error(`expected the function to be a name, found ${JSON.stringify(name)}${hint}`, offset);
  }
}
