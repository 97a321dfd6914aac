const synonyms: ReadonlyMap<string, string> = new Map([
  ["set", "put"],
  ["del", "delete"],
  ["compareandset", "cas"],
  ["compareandswap", "cas"],
  ["lock", "acquire"],
  ["unlock", "release"],
]);

/** Normalizes a recorded function name to the one that the built-in models use: `Put` and `SET` become `put`. */
export const standardName = (name: string): string => {
  const plain = name.replace(/[_-]/g, "").toLowerCase();
  return synonyms.get(plain) ?? plain;
};
