import type { Doubt, Rival } from "./doubts.ts";
import { flagOf } from "./flags.ts";
import type { Form } from "./form-scanner.ts";
import type { SourceText } from "./source-text.ts";

/** A parsed map. */
export interface Fields {
  readonly [name: string]: unknown;
}

export const isMap = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The fields of a parsed value. Throws if the value is not a map. */
export const fieldsOf = (source: SourceText, { value, offset }: Form): Fields => {
  if (isMap(value)) return value;
  throw source.expected("a map with process, type, f and value", offset);
};

/**
 * Generates the accepted names of a time field, in lower case without separators. They match `start`, `started_at`,
 * `startTimeNs` and so on.
 */
const timeNames = (...stems: readonly string[]): readonly string[] =>
  ["at", "time", "timestamp", "ts", ""].flatMap((noun) =>
    ["ns", "nanos", "us", "ms", ""].flatMap((unit) => stems.map((stem) => stem + noun + unit)),
  );

/** The accepted names of each field. If a record has several of them, the one listed first is read. */
const answerNames = {
  value: ["value", "val"],
  status: ["status", "outcome"],
  success: ["ok", "success"],
  error: ["error", "err", "errormessage", "errormsg", "errorcode"],
  exists: ["exists", "found"],
  unknown: ["unknown"],
};
const callNames = {
  f: ["f", "op", "operation", "function", "method", "action", "command", "cmd", "kind", "name"],
  key: ["key"],
  type: ["type"],
  value: answerNames.value,
};
const otherClients = ["clientid", "processid", "worker", "workerid", "thread", "session", "pid"];
const sharedNames = {
  ...answerNames,
  ...callNames,
  input: ["input", "args", "arg", "argument", "request"],
  output: ["output", "result", "response", "answer"],
  final: ["final"],
  rewinds: ["seektobeginning"],
};
const eventNames = {
  ...sharedNames,
  client: ["process", "client", ...otherClients],
  atMs: ["at", "atms", "timems", "timestampms"],
  atNs: ["time", "timestamp", "ts", "timens", "timestampns"],
};
const operationNames = {
  ...sharedNames,
  client: ["client", "process", ...otherClients],
  start: timeNames("start", "started", "call", "called", "invoke", "invoked", "begin"),
  end: timeNames("end", "ended", "return", "returned", "complete", "completed", "finish", "finished"),
};

export type Field =
  | "client"
  | "f"
  | "key"
  | "type"
  | "value"
  | "input"
  | "output"
  | "status"
  | "success"
  | "error"
  | "exists"
  | "unknown"
  | "final"
  | "rewinds"
  | "atMs"
  | "atNs"
  | "start"
  | "end";

/** The fields of a record, under their standard names. */
export type RecordFields = { [Name in Field]?: unknown } & {
  /** The names of the fields that were not read, as they were recorded. */
  unread?: string[];
  /** Set if the call's outcome may really be unknown. */
  doubt?: Doubt;
  /** Set if the call's answer may really be in another field. */
  rival?: Rival;
};

interface Meaning {
  readonly field: Field;
  readonly rank: number;
}

const flagFields: ReadonlySet<Field> = new Set(["exists", "unknown", "final", "rewinds"]);

/**
 * Whether `value` is acceptable for `field`. A flag field accepts only a boolean in some spelling, or an empty value.
 */
const fits = (field: Field, value: unknown): boolean =>
  !flagFields.has(field) || value === null || value === "" || flagOf(value) !== undefined;

/**
 * At most this many spellings are cached. The cache pays off because a history repeats a few names millions of times.
 */
const spellingsMax = 1_000;

export const plainName = (name: string): string => name.replace(/[_\s?()-]/g, "").toLowerCase();

/** The fields that one kind of record may have, in all accepted spellings. */
export class Vocabulary {
  readonly #meanings: ReadonlyMap<string, Meaning>;
  readonly #spellings = new Map<string, Meaning | null>();

  constructor(names: { readonly [Name in Field]?: readonly string[] }) {
    this.#meanings = new Map(
      Object.entries(names).flatMap(([field, all]) => all.map((name, rank) => [name, { field: field as Field, rank }])),
    );
  }

  fieldOf(name: string): Field | undefined {
    return this.#meaningOf(name)?.field;
  }

  /**
   * The name under which a record holds `field`. If the record has several synonyms, one with a null value or an empty
   * error is chosen last.
   */
  nameOf(fields: Fields, field: Field): string | undefined {
    const isBlank = (name: string): boolean => fields[name] === null || (field === "error" && !fields[name]);
    const rankOf = (name: string): number => this.#meaningOf(name)!.rank + (isBlank(name) ? spellingsMax : 0);
    return Object.keys(fields)
      .filter((name) => this.fieldOf(name) === field && fits(field, fields[name]))
      .sort((a, b) => rankOf(a) - rankOf(b))[0];
  }

  /** Renames the fields of a record. `prefix` marks the unread fields of a nested map. */
  read(fields: Fields, prefix = ""): RecordFields {
    const record: RecordFields = {};
    let hasRivals = false;
    for (const name in fields) {
      const field = this.#meaningOf(name)?.field;
      if (field === undefined || !fits(field, fields[name])) leaveUnread(record, prefix + name);
      else if (record[field] === undefined) record[field] = fields[name];
      else hasRivals = true;
    }
    for (const name of hasRivals ? Object.keys(fields) : []) {
      const field = this.fieldOf(name);
      if (field === undefined || !fits(field, fields[name])) continue;
      if (name === this.nameOf(fields, field)) record[field] = fields[name];
      else leaveUnread(record, prefix + name);
    }
    return record;
  }

  #meaningOf(name: string): Meaning | null {
    let meaning = this.#spellings.get(name);
    if (meaning === undefined) {
      meaning = this.#meanings.get(plainName(name)) ?? null;
      if (this.#spellings.size < spellingsMax) this.#spellings.set(name, meaning);
    }
    return meaning;
  }
}

export const leaveUnread = (record: RecordFields, ...names: readonly string[]): void => {
  if (names.length > 0) record.unread = record.unread === undefined ? [...names] : [...record.unread, ...names];
};

/** The fields of an invocation or a completion. */
export const eventFields: Vocabulary = new Vocabulary(eventNames);
/** The fields of a record that holds a whole operation. */
export const operationFields: Vocabulary = new Vocabulary(operationNames);
/** The fields of a nested input, such as Porcupine's `{Op, Key, Value}`. */
export const callFields: Vocabulary = new Vocabulary(callNames);
/** The fields of a nested output, such as `{Value, Ok, Err}`. */
export const answerFields: Vocabulary = new Vocabulary(answerNames);
