import { UsageError } from "../../simulator/index.ts";
import type { PackedInvariant, PackedSystem } from "../packed-search.ts";

// The states of a resource manager, two bits each in the low word.
const working = 0;
const prepared = 1;
const committed = 2;
const aborted = 3;

/** The most resource managers that fit into the 64 bits of a packed state. */
export const managersMax = 14;

/** One manager's four bits: its state, whether it sent its vote, and whether the coordinator received it. */
const partOf = (low: number, high: number, managers: number, at: number): number =>
  ((low >>> (2 * at)) & 3) | (((high >>> at) & 1) << 2) | (((high >>> (managers + at)) & 1) << 3);

const agreement = (managers: number): PackedInvariant => ({
  id: "AC1",
  text: "No manager commits where another one aborts.",
  holds: (low) => {
    // Committed and aborted both have the high bit set, and differ in the low bit.
    const decided = (low >>> 1) & 0x5555_5555 & ((1 << (2 * managers)) - 1);
    return (decided & low) === 0 || (decided & ~low) === 0;
  },
});

/** The number of distinct states obtained by permuting the managers. */
const orbitOf = (low: number, high: number, managers: number): number => {
  const like = new Map<number, number>();
  let orbit = 1;
  // The multinomial coefficient, computed incrementally: n! divided by the factorial of each group of equal managers.
  for (let at = 0; at < managers; at++) {
    const part = partOf(low, high, managers, at);
    const alike = (like.get(part) ?? 0) + 1;
    like.set(part, alike);
    orbit = (orbit * (at + 1)) / alike;
  }
  return orbit;
};

/** Replaces each state by the one of its orbit in which the managers are sorted. */
const sortManagers = (states: Int32Array, count: number, managers: number): void => {
  // In each word, the managers have two bits each.
  const managersMask = (1 << (2 * managers)) - 1;
  for (let index = 0; index < count * 2; index += 2) {
    const low = states[index]!;
    const high = states[index + 1]!;
    const parts = Array.from({ length: managers }, (_, at) => partOf(low, high, managers, at)).sort((a, b) => a - b);
    let newLow = low & ~managersMask;
    let newHigh = high & ~managersMask;
    for (const [at, part] of parts.entries()) {
      newLow |= (part & 3) << (2 * at);
      newHigh |= ((part >> 2) & 1) << at;
      newHigh |= (part >> 3) << (managers + at);
    }
    states[index] = newLow;
    states[index + 1] = newHigh;
  }
};

/**
 * Two-phase commit as a packed system, in which a sent message is never removed. TLC and Stateright count 288 distinct
 * and 1,146 generated states with 3 managers, and 8,832 and 58,146 with 5. These form 80 and 314 orbits. (Stateright
 * reports 665 for the latter, because it sorts managers by their own state only, which leaves several representatives
 * per orbit.)
 *
 * Source: Gray, Lamport 2006, Consensus on Transaction Commit, 3; TwoPhase.tla.
 *
 * @throws UsageError unless `managers` is an integer from 1 to `managersMax`.
 * @deprecated Only `explorePacked` can search it. Write the model as modules, and use `explore`.
 */
export const twoPhaseCommit = (managers: number): PackedSystem => {
  if (!(Number.isSafeInteger(managers) && managers >= 1 && managers <= managersMax))
    throw new UsageError(`managers is a whole number from 1 to ${managersMax}, not ${managers}`);
  const all = (1 << managers) - 1;
  // Low word: the managers, then the coordinator. High word: votes sent, votes received, then the decision sent.
  const decided = 2 * managers;
  const sent = 2 * managers;
  const committing = (1 << sent) | 0;
  const aborting = (2 << sent) | 0;
  return {
    name: "two-phase commit",
    initial: [0, 0],
    stepsMax: 4 * managers + 2,
    successors: (low, high, out) => {
      let count = 0;
      const hasDecided = ((low >>> decided) & 3) !== 0;
      if (!hasDecided) {
        if (((high >>> managers) & all) === all) {
          out[count++] = low | (1 << decided);
          out[count++] = high | committing;
        }
        out[count++] = low | (2 << decided);
        out[count++] = high | aborting;
      }
      const commits = (high & committing) !== 0;
      const aborts = (high & aborting) !== 0;
      for (let at = 0; at < managers; at++) {
        const place = 2 * at;
        const mask = 3 << place;
        if (!hasDecided && ((high >>> at) & 1) !== 0) {
          out[count++] = low;
          out[count++] = high | (1 << (managers + at));
        }
        if (((low >>> place) & 3) === working) {
          out[count++] = low | (prepared << place);
          out[count++] = high | (1 << at);
          out[count++] = low | (aborted << place);
          out[count++] = high;
        }
        if (commits) {
          out[count++] = (low & ~mask) | (committed << place);
          out[count++] = high;
        }
        if (aborts) {
          out[count++] = low | (aborted << place);
          out[count++] = high;
        }
      }
      return count >> 1;
    },
    invariants: [agreement(managers)],
    orbitOf: (low, high) => orbitOf(low, high, managers),
    representatives: (states, count) => sortManagers(states, count, managers),
  };
};
