import type { NodeId } from "../../../model/index.ts";
import type { EventClock } from "../clocks/logical/stamped-links.ts";

/**
 * The names of all events that happened before an event, followed by the event's own name. `B2` is the second event of
 * B.
 */
export type CausalHistory = readonly string[];

/** The rule that a known bug changes. */
export interface CausalHistoryRules {
  /** A message carries all that its sender knows, also about other processes: happens-before is transitive. */
  readonly historySent: (history: CausalHistory, sender: string) => CausalHistory;
}

const causalHistoryRules: CausalHistoryRules = { historySent: (history) => history };

interface Known {
  count: number;
  history: CausalHistory;
}

const extend = (s: Known, process: string, learned: CausalHistory): CausalHistory => {
  s.history = [...new Set([...s.history, ...learned]), `${process}${++s.count}`];
  return s.history;
};

/**
 * Computes happens-before by its definition. The history of an event is the smallest consistent cut that contains it.
 *
 * Source: Schwarz and Mattern 1994, Detecting Causal Relationships in Distributed Computations.
 */
export const causalHistory = (
  processName: (node: NodeId) => string,
  rules: Partial<CausalHistoryRules>,
): EventClock<Known, CausalHistory> => {
  const { historySent } = { ...causalHistoryRules, ...rules };
  return {
    name: "causal history",
    source: "Schwarz and Mattern 1994",
    init: () => ({ count: 0, history: [] }),
    tick: (s, { self }) => extend(s, processName(self), []),
    receive: (s, theirs, _from, { self }) => extend(s, processName(self), theirs),
    carried: (history, self) => historySent(history, processName(self)),
  };
};

/** Whether the event of `a` is among those before the event of `b`. */
export const isInHistory = (a: CausalHistory, b: CausalHistory): boolean => b.slice(0, -1).includes(a.at(-1)!);
