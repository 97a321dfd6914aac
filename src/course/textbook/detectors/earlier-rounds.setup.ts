/* Rounds of pings with given round trips, so that a lesson's run has a distribution of them. */
import { allArrive, arrives, at, fires, type Move, together } from "../../../tools/lesson-engine/index.ts";

/** Most round trips are quick, and a few wait in queues. Three take longer than 45 ms, and six longer than 30 ms. */
export const longTailMs: readonly number[] = [
  12, 14, 18, 9, 13, 33, 17, 12, 22, 14, 48, 24, 19, 13, 10, 16, 27, 12, 38, 18, 14, 9, 73, 52, 28, 17, 13, 42, 19, 22,
];

export const roundMs = 30;

export const ping = (ms: number): Move => at(ms, arrives("p0", "p1", "request"));
export const pong = (ms: number): Move => at(ms, arrives("p1", "p0", "reply"));
const ownHeartbeat = arrives("p0", "p0");

/** A round begins. Both processes also watch themselves, and B watches A: those messages arrive at once. */
export const round = (ms: number): readonly Move[] => [
  at(ms, fires("p0", "timeout"), fires("p1", "timeout")),
  together(ownHeartbeat, allArrive({ from: "p1", message: "request" })),
  together(ownHeartbeat, allArrive({ to: "p1", message: "reply" })),
];

export const roundWithoutB = (ms: number): readonly Move[] => [
  at(ms, fires("p0", "timeout")),
  ownHeartbeat,
  ownHeartbeat,
];

/** The moves of each round. No pong may overtake another, or arrive in the first 3 ms of a round. */
export const roundsOf = (roundTripsMs: readonly number[]): readonly (readonly Move[])[] => {
  const timed = roundTripsMs.flatMap((ms, index) => {
    const startMs = roundMs * (index + 1);
    const pingMs = Math.min(10, Math.ceil(ms / 2));
    return [
      [startMs, round(startMs)],
      [startMs + pingMs, [ping(startMs + pingMs)]],
      [startMs + ms, [pong(startMs + ms)]],
    ] as const;
  });
  const sorted = timed.toSorted(([one], [other]) => one - other);
  return roundTripsMs.map((_, index) =>
    sorted.flatMap(([ms, moves]) => (Math.floor(ms / roundMs) === index + 1 ? moves : [])),
  );
};
