/** Copying a map with more entries would cost more than it saves. */
const copiedMax = 1_024;

/**
 * An equal map, for one whose entries come and go quickly; pays for the rows "puts per second" and "gets per second" of
 * `npm run bench -- service`. V8 links each outgrown table of a map to the next. Once one of them is in the old
 * generation, all later ones follow, with the deleted entries that they still hold. A new map ends that chain.
 */
export const renewed = <K, V>(map: Map<K, V>, deleted: number): Map<K, V> => {
  if (map.size > Math.min(copiedMax, deleted)) return map;
  const copy = new Map<K, V>();
  map.forEach((value, key) => void copy.set(key, value));
  return copy;
};
