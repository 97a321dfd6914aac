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

/** Names are cached up to this number, since a history repeats a few of them millions of times. */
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
