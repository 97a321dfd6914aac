import { expect, it } from "vitest";
import { drawing } from "../../../test/support/drawing.ts";
import { call, checked, type Lines, timedOut, verdictOf } from "../test-support/recorded-lines.ts";

const final = (sum: number, more: object = {}): Lines => call(1, "read", null, sum, { final: true, ...more });
const seenThenLost = [timedOut(0, "add", 4), call(1, "read", null, 4), call(2, "add", 5)];

it("a lost addition is found among many that timed out", () => {
  const others = Array.from({ length: 200 }, (_, at) => timedOut(3, "add", 100 + at));
  expect([5, 9].map((sum) => verdictOf([seenThenLost, others, final(sum)]))).toEqual(["violated", "holds"]);
});

it("a counter is undecided if there are too many choices to rule out a lost addition", () => {
  const others = Array.from({ length: 120 }, (_, at) => timedOut(3, "add", 10 * ((at % 12) - 6)));
  expect(checked([seenThenLost, others, final(5)])).toMatchObject({
    verdict: "unknown",
    reason: expect.stringContaining("too many choices"),
  });
});

it("a correct counter with decrements and hundreds of timeouts holds", () => {
  const draw = drawing(1);
  let sum = 0;
  const lines = Array.from({ length: 1_500 }, (): Lines => {
    const [lot, delta] = [draw(8), draw(10) - 5];
    if (lot > 5) return call(1, "read", null, sum);
    if (lot > 0) sum += delta;
    return lot < 2 ? timedOut(0, "add", delta) : call(0, "add", delta);
  });
  expect(verdictOf([lines, final(sum)])).toBe("holds");
});

it("a final read with a doubtful answer does not show that the replicas converged", () => {
  const earlier = [call(0, "add", 1), call(0, "read", null, 1, { final: true })];
  expect([{}, { error: "timeout" }].map((more) => verdictOf([earlier, final(1, more)]))).toEqual(["holds", "unknown"]);
});
