import { type Draw, type Prepared, type RunSource, runOnce } from "../simulator/index.ts";

/** The options that one run drew, by name. */
export type DrawnOptions = readonly (readonly [string, unknown])[];

const isData = (value: unknown, depthLeft = 8): boolean =>
  typeof value === "object" && value !== null
    ? depthLeft > 0 && Object.values(value).every((part) => isData(part, depthLeft - 1))
    : typeof value !== "function" && typeof value !== "symbol";

const noting = (draw: Draw, seen: [string, unknown][]): Draw => {
  const note = <T>(name: string, value: T): T => {
    seen.push([name, value]);
    return value;
  };
  return {
    below: (name, alternatives) => note(name, draw.below(name, alternatives)),
    between: (name, from, to) => note(name, draw.between(name, from, to)),
    chance: (name, probability) => note(name, draw.chance(name, probability)),
    pick: (name, from) => {
      const picked = draw.pick(name, from);
      // If the value is not data, such as a stack or a function, record a description instead. Reports must be sent to
      // other threads and written as JSON.
      note(name, isData(picked) ? picked : `alternative ${from.indexOf(picked) + 1} of ${from.length}`);
      return picked;
    },
    pause: (name, alternatives) => note(name, draw.pause(name, alternatives)),
  };
};

/**
 * The options that a run drew, if its scenario draws options per run. They are found by repeating the run's random
 * draws without running the protocol.
 */
export const drawnOptions = (prepared: Prepared, source: RunSource): DrawnOptions | undefined => {
  const { setup } = prepared;
  const { swarm } = setup;
  if (swarm === undefined || source.kind === "path") return undefined;
  const seen: [string, unknown][] = [];
  // Use a plain run, which draws the same options. A harsh run would first measure the timers in other runs, whose
  // draws would be recorded too.
  const dials = { ...prepared.dials, knobs: "as set" } as const;
  const watched = { ...prepared, dials, setup: { ...setup, swarm: (draw: Draw) => swarm(noting(draw, seen)) } };
  runOnce(watched, source, { eventsMax: 0 });
  return seen;
};
