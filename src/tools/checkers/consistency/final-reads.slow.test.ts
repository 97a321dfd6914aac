import { expect, it } from "vitest";
import { drawing } from "../../../../test/support/drawing.ts";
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
    const lot = draw(8);
    const delta = draw(10) - 5;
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

it.each([1, -1])("a final read keeps a pending addition of %i that an earlier read showed", (delta) => {
  const [invoked, acknowledged] = call(0, "add", delta);
  const history = (sum: number): Lines => [
    call(0, "add", 10),
    invoked!,
    call(1, "read", null, 10 + delta),
    final(sum),
    acknowledged!,
  ];
  expect([10, 10 + delta].map((sum) => verdictOf(history(sum)))).toEqual(["violated", "holds"]);
});

it("every final read keeps what was shown, not only the last", () => {
  const shown = [call(0, "add", 10), timedOut(0, "add", -1), call(1, "read", null, 9)];
  expect(verdictOf([shown, final(10), final(9)])).toBe("violated");
});

it("a stale read is undecided if the sums are too many to list, unless it only lags behind", () => {
  const draw = drawing(1);
  const amounts = Array.from({ length: 40 }, () => 1 + draw(1_000_000_000));
  const total = amounts.reduce((sum, amount) => sum + amount);
  const adds = amounts.map((amount) => call(0, "add", amount));
  const verdicts = [amounts[37]!, 1].map((lack) =>
    verdictOf([adds, call(1, "read", null, total - lack), final(total)]),
  );
  expect(verdicts).toEqual(["holds", "unknown"]);
});

const members = (...values: readonly number[]): Lines => call(1, "read", null, values);
const finalMembers = (...values: readonly number[]): Lines => call(1, "read", null, values, { final: true });

it.each<[string, readonly number[], Lines, string]>([
  [
    "an element is lost after an older remove",
    [],
    [call(0, "remove", 1), timedOut(0, "add", 1), members(1, 2), finalMembers(2)],
    "violated",
  ],
  [
    "a remove that timed out may come late",
    [],
    [timedOut(0, "remove", 1), timedOut(0, "add", 1), members(1, 2), finalMembers(2)],
    "holds",
  ],
  [
    "an initial member returns after its removal was seen",
    [1],
    [timedOut(0, "remove", 1), members(2), finalMembers(1, 2)],
    "violated",
  ],
  [
    "a stale read may precede the add",
    [],
    [call(0, "add", 1), timedOut(0, "remove", 1), members(2), finalMembers(1, 2)],
    "holds",
  ],
  ["a stale read misses an initial member", [1], [members(2), finalMembers(1, 2)], "violated"],
  [
    "a final contains differs from a final read",
    [],
    [timedOut(0, "add", 1), call(2, "contains", 1, false, { final: true }), finalMembers(1, 2)],
    "unknown",
  ],
])("a set in which %s", (_what, initial, lines, verdict) => {
  expect(verdictOf([call(3, "add", 2), lines], { model: "g-set", initial })).toBe(verdict);
});
