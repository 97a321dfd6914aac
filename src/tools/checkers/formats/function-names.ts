const synonyms: ReadonlyMap<string, string> = new Map([
  ["set", "put"],
  ["del", "delete"],
  ["compareandset", "cas"],
  ["compareandswap", "cas"],
  ["lock", "acquire"],
  ["unlock", "release"],
  ["fetchandadd", "fetchadd"],
  ["getandadd", "fetchadd"],
  ["incr", "add"],
  ["increment", "add"],
]);

/**
 * At most this many normalized names are cached. The cache pays off because a history repeats a few names millions of
 * times.
 */
const cachedMax = 1_000;
const cached = new Map<string, string>();

/** Normalizes a recorded function name to the one that the built-in models use: `Put` and `SET` become `put`. */
export const standardName = (name: string): string => {
  const known = cached.get(name);
  if (known !== undefined) return known;
  const plain = name.replace(/[_-]/g, "").toLowerCase();
  const standard = synonyms.get(plain) ?? plain;
  if (cached.size < cachedMax) cached.set(name, standard);
  return standard;
};

/** Whether a function is an addition whose amount is 1 by default. */
export const isIncrement = (name: string = ""): boolean => /^incr(?:ement)?$/i.test(name);

const reads: ReadonlySet<string> = new Set(["read", "get", "r"]);
const takes: ReadonlySet<string> = new Set(["dequeue", "drain"]);

/** Whether a function returns the value of an object, and takes no argument but a key. */
export const isRead = (name: string): boolean => reads.has(standardName(name));

/** Whether a function takes elements out of a queue. */
export const isTake = (name: string): boolean => takes.has(standardName(name));

/** Whether a function has an answer but no argument, so that a record's only value is the answer. */
export const isQuery = (name: string): boolean => isRead(name) || isTake(name) || standardName(name) === "generate";

/** What a built-in function takes and returns. */
interface Signature {
  /** The number of arguments, without the key. A transaction has no fixed number. */
  readonly arity?: number;
  /**
   * What the function returns. An `acknowledgement` says nothing about the state. `optional` means that the function
   * may return either an acknowledgement or a value.
   */
  readonly answer: "value" | "acknowledgement" | "optional";
}

const signatures: ReadonlyMap<string, Signature> = new Map(
  (
    [
      [{ arity: 0, answer: "value" }, ["read", "get", "r", "dequeue", "drain", "generate", "acquire", "release"]],
      [{ arity: 0, answer: "optional" }, ["delete"]],
      [{ arity: 1, answer: "value" }, ["fetchadd", "contains", "echo"]],
      [{ arity: 1, answer: "acknowledgement" }, ["write", "put", "w", "append", "enqueue", "broadcast"]],
      [{ arity: 1, answer: "optional" }, ["add", "remove"]],
      [{ arity: 2, answer: "value" }, ["cas"]],
      [{ arity: 3, answer: "acknowledgement" }, ["transfer"]],
      [{ answer: "acknowledgement" }, ["txn"]],
    ] as const
  ).flatMap(([signature, names]) => names.map((name) => [name, signature] as const)),
);

/** The number of arguments of a built-in function, without the key. */
export const arityOf = (name: string): number | undefined => signatures.get(standardName(name))?.arity;

/** Whether a built-in function may return a mere acknowledgement, which says nothing about the state. */
export const mayOnlyAcknowledge = (name: string): boolean =>
  (signatures.get(standardName(name))?.answer ?? "value") !== "value";

/** Whether a function is an update whose answer may reveal the state, such as an `add` that returns the new sum. */
export const mayReportState = (name: string): boolean =>
  signatures.get(standardName(name))?.answer === "optional" || standardName(name) === "fetchadd";
