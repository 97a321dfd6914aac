import type { FiniteProtocol, General } from "./finite-protocol.ts";

interface Heard {
  readonly general: General;
  /** Number of messengers that arrived. */
  readonly heard: number;
  /** The largest number that a messenger carried. */
  readonly count: number;
}

const listening = (general: General): Heard => ({ general, heard: 0, count: 0 });
const hear = (state: Heard, message: number | null): Heard =>
  message === null ? state : { general: state.general, heard: state.heard + 1, count: Math.max(state.count, message) };

/**
 * An order, its acknowledgement, the acknowledgement of that, and so on, for the given number of messengers. A general
 * who misses one doesn't send the next, and attacks only if all expected messengers arrived.
 */
export const alternatingMessengers = (messengers: number): FiniteProtocol<Heard, number> => {
  const isMine = (general: General, round: number): boolean => round % 2 === general;
  const due = (general: General, rounds: number): number => Math.floor((rounds + (general === 1 ? 1 : 0)) / 2);
  return {
    name: `${messengers} messengers in turn`,
    rounds: messengers,
    init: listening,
    send: ({ general, heard }, round) => (isMine(general, round) && heard === due(general, round) ? round + 1 : null),
    receive: (state, _round, message) => hear(state, message),
    attacks: ({ general, heard }) => heard === due(general, messengers),
  };
};

/** Both generals send one messenger at the same time, and each attacks if he receives the other's. */
export const oneMessengerEach: FiniteProtocol<Heard, number> = {
  name: "one messenger each",
  rounds: 1,
  init: listening,
  send: () => 1,
  receive: (state, _round, message) => hear(state, message),
  attacks: ({ heard }) => heard > 0,
};

/**
 * The given number of messengers with the same order, each numbered. General 0 always attacks, because it is unlikely
 * that all messengers are captured. But it is possible.
 */
export const labelledMessengers = (messengers: number): FiniteProtocol<Heard, number> => ({
  name: `${messengers} labelled messengers`,
  rounds: messengers,
  init: listening,
  send: ({ general }, round) => (general === 0 ? round + 1 : null),
  receive: (state, _round, message) => hear(state, message),
  attacks: ({ general, heard }) => general === 0 || heard > 0,
});

/**
 * Repeats the order in each round until it is acknowledged or the agreed time comes. General 1 acknowledges in the next
 * round. General 0 attacks if an acknowledgement arrived.
 */
export const repeatUntilTimeout = (rounds: number): FiniteProtocol<Heard, number> => ({
  name: `repetition until a timeout after ${rounds} rounds`,
  rounds,
  init: listening,
  send: ({ general, heard }, round) => ((general === 0 ? heard === 0 : heard > 0) ? round + 1 : null),
  receive: (state, _round, message) => hear(state, message),
  attacks: ({ heard }) => heard > 0,
});

/**
 * A window of numbered orders, then a window of answers with the number of orders received. Both generals attack if it
 * reaches the threshold. This measures the loss, but all answers may still be lost.
 */
export const countInWindow = (orders: number, answers: number, threshold: number): FiniteProtocol<Heard, number> => ({
  name: `${orders} orders counted, answered ${answers} times, threshold ${threshold}`,
  rounds: orders + answers,
  init: listening,
  send: ({ general, heard }, round) => {
    if (general === 0) return round < orders ? round + 1 : null;
    return round < orders ? null : heard;
  },
  receive: (state, _round, message) => hear(state, message),
  attacks: ({ general, heard, count }) => (general === 0 ? count : heard) >= threshold,
});
