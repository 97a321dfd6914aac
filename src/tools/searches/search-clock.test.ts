import { expect, it } from "vitest";
import { pulseWords } from "./pulse.ts";
import { SearchClock } from "./search-clock.ts";

/** A negative time has passed at the start. */
it.each([
  [199, 1e6, false],
  [200, 1e6, true],
  [199, -1, true],
])("a search whose time is up after %i runs, with %d s of overtime for 200, is over: %s", (runs, seconds, isOver) => {
  const clock = new SearchClock(new Int32Array(pulseWords), -1, undefined, { runs: 200, seconds });
  clock.progress(runs, 0);
  expect(clock.isOver).toBe(isOver);
});
