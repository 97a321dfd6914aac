import { expect, it } from "vitest";
import { drawing } from "../../../../test/support/drawing.ts";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";
import type { Operation } from "../history.ts";
import type { DeliveryInput } from "../specifications/collection-operations.ts";
import { call, timedOut, verdictOf } from "../test-support/recorded-lines.ts";
import { checkDelivery } from "./queue-delivery.ts";

type Call = Operation<DeliveryInput, readonly number[]>;

const unordered = { model: "unordered-queue" };
const total = { model: "total-queue" };

it("a delivery does not account for an enqueue that began after it", () => {
  const retried = [timedOut(0, "enqueue", 1), call(1, "dequeue", null, 1), call(0, "enqueue", 1)];
  const lost = [retried, call(1, "dequeue", null, null)];
  expect([verdictOf(lost, unordered), verdictOf(lost, total)]).toEqual(["violated", "violated"]);
});

it("a dequeue that timed out may have taken the first of two equal elements", () => {
  const first = [timedOut(0, "dequeue", null), call(1, "enqueue", 1), call(2, "dequeue", null, null)];
  expect(verdictOf([first, call(1, "enqueue", 1), call(2, "dequeue", null, 1)], unordered)).toBe("holds");
});

/** Tries every order. A drain takes its elements one by one, in any order, and then finds the queue empty. */
const hasOrder = (queue: readonly number[], left: readonly Call[], failed = new Set<string>()): boolean => {
  if (left.every(({ returnedAt }) => returnedAt === undefined)) return true;
  const place = JSON.stringify([queue, left.map(({ process, output }) => [process, output])]);
  if (failed.has(place)) return false;
  failed.add(place);
  const without = (items: readonly number[], item: number) => items.toSpliced(items.indexOf(item), 1);
  return left.some((one, at) => {
    if (left.some(({ returnedAt = Infinity }) => returnedAt < one.invokedAt)) return false;
    const { input, output } = one;
    const others = left.toSpliced(at, 1);
    if (input.kind === "enqueue") return hasOrder([...queue, input.value as number].sort(), others, failed);
    if (output?.length === 0) return queue.length === 0 && hasOrder(queue, others, failed);
    return (output?.filter((item) => queue.includes(item)) ?? queue).some((item) => {
      const rest = output === undefined ? one : { ...one, output: without(output, item) };
      return hasOrder(without(queue, item), input.kind === "drain" ? left.with(at, rest) : others, failed);
    });
  });
};

const randomHistory = (seed: number): readonly Call[] => {
  const draw = drawing(seed);
  const values = 1 + draw(6);
  let queue: number[] = [];
  return Array.from({ length: 4 + draw(6) }, (_, process): Call => {
    const invokedAt = 100 * (process - draw(3) * draw(3)) + process;
    const returnedAt = draw(4) === 0 ? undefined : 100 * (process + draw(3) * draw(2)) + 50;
    const times = { process, invokedAt, ...(returnedAt && { returnedAt }) };
    const hasEffect = returnedAt !== undefined || draw(2) === 0;
    if (draw(2) === 0) {
      const value = 1 + draw(values);
      // Some acknowledged elements are lost.
      if (hasEffect && draw(5) > 0) queue = [...queue, value];
      return { ...times, input: { kind: "enqueue", value } };
    }
    const kind = draw(4) === 0 ? "drain" : "dequeue";
    const taken = !hasEffect
      ? []
      : kind === "drain"
        ? queue.splice(0)
        : queue.splice(draw(queue.length || 1), draw(6) && 1);
    return { ...times, input: { kind }, ...(returnedAt && { output: taken }) };
  });
};

it("an unordered queue with repeated elements, timeouts and drains gets the verdict of a brute-force search", () => {
  const counts = { holds: 0, violated: 0 };
  const seeds = runsOf(3_000, 100_000);
  for (const seed of fixedAndFreshSeeds(seeds)) {
    const history = randomHistory(seed);
    const { culprit, reason } = checkDelivery(history, [], false);
    const verdict = hasOrder([], history) ? "holds" : "violated";
    counts[verdict]++;
    if ((reason ?? (culprit === undefined ? "holds" : "violated")) !== verdict)
      expect.fail(`seed ${seed}: expected ${verdict} for ${JSON.stringify(history)}`);
  }
  expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(seeds / 20);
});

it("a search that reaches its limit gives a reason", () => {
  const history = Array.from({ length: 25 }, (_, at): Call => {
    const times = { process: at, invokedAt: at, returnedAt: at + 100 };
    if (at % 2 === 1) return { ...times, input: { kind: "enqueue", value: 1 } };
    return { ...times, input: { kind: "dequeue" }, output: at === 0 ? [] : [1] };
  });
  expect(checkDelivery(history.toReversed(), [], false, { stepsMax: 1 }).reason).toMatch(/enqueue each element once/);
});
