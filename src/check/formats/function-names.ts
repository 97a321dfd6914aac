const synonyms: ReadonlyMap<string, string> = new Map([
  ["set", "put"],
  ["del", "delete"],
  ["compareandset", "cas"],
  ["compareandswap", "cas"],
  ["lock", "acquire"],
  ["unlock", "release"],
]);

/** The name that the built-in models have for a recorded function: `put` for `Put` and `SET`. */
export const standardName = (name: string): string => {
  const plain = name.replace(/[_-]/g, "").toLowerCase();
  return synonyms.get(plain) ?? plain;
};
