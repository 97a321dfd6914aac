import type { EventClock } from "../logical/stamped-links.ts";

/**
 * The time of day as a stamp, as in log files. It doesn't order events: clocks differ, so an answer may seem to precede
 * its question.
 *
 * Source: Kleppmann, Distributed Systems, lecture 3.
 */
export const timeOfDayClock = (): EventClock<object, number> => ({
  name: "time of day",
  source: "Kleppmann, Distributed Systems, lecture 3",
  init: () => ({}),
  tick: (_s, { clock }) => clock("wall"),
  receive: (_s, _theirs, _from, { clock }) => clock("wall"),
});
