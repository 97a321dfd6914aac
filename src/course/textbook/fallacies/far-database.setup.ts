import { arrives, at, calls, type Move } from "../../../tools/lesson-engine/index.ts";

export const loadsQuickly = {
  id: "FAST",
  name: "The page loads within 400 ms",
  violated: "The page took 498 ms.",
  holds: "The page took 166 ms.",
} as const;
export const startsPage: Move = at(1, calls("web", "load", [1, 2, 3]));

/** A query to Sydney and its answer, after `earlier` others. */
export const roundTrip = (earlier: number): readonly Move[] => [
  at(84 + 166 * earlier, arrives("web", "database")),
  at(167 + 166 * earlier, arrives("database", "web")),
];
