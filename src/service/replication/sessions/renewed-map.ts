/** Copying a larger map would cost more than it saves. */
const copiedMax = 1_024;

/**
 * Replaces a small map with high turnover by a copy, to spare the garbage collector. V8 links each hash table that a
 * map has outgrown to its successor. Once one table is in the old generation, all later tables are promoted too, with
 * the deleted entries that they still hold. A new map breaks that chain. `npm run bench -- service` shows the effect on
 * puts and gets per second.
 */
export const renewed = <K, V>(map: Map<K, V>, deleted: number): Map<K, V> => {
  if (map.size > Math.min(copiedMax, deleted)) return map;
  const copy = new Map<K, V>();
  map.forEach((value, key) => void copy.set(key, value));
  return copy;
};
