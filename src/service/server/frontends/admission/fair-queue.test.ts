import { expect, it, onTestFinished, vi } from "vitest";
import { Admission } from "./admission.ts";
import type { Ticket } from "./fair-queue.ts";

const MiB = 1024 * 1024;

/** The queue of uploads: 6 MiB at a time, each for at most 500 ms. */
const uploads = () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const queue = new Admission().uploads;
  const flows = new Map([..."abc"].map((name) => [name, {}]));
  const granted: { readonly name: string; readonly ticket: Ticket }[] = [];
  const claim = (names: string, bytes = 2 * MiB): Ticket[] =>
    [...names].map((name) => {
      const ticket = queue.claim(flows.get(name)!, bytes);
      void Promise.resolve(ticket.turn ?? true).then((isGranted) => isGranted && granted.push({ name, ticket }));
      return ticket;
    });
  const orderAfter = async (ms: number): Promise<string> => {
    await vi.advanceTimersByTimeAsync(ms);
    return granted.map(({ name }) => name).join("");
  };
  return { claim, granted, orderAfter };
};

it("grants a few claims at a time, and lets flows take turns", async () => {
  const { claim, granted, orderAfter } = uploads();
  claim("aaaaaabb");
  for (let at = 0; at < 5; at++) {
    expect(await orderAfter(0)).toHaveLength(3 + at);
    granted[at]!.ticket.end();
  }
  expect(await orderAfter(0)).toBe("aaaababa");
});

it("passes on the turns of stalled holders, and does not free them twice", async () => {
  const { claim, orderAfter } = uploads();
  const stalled = claim("aaabbbccc").slice(0, 3);
  expect([await orderAfter(499), await orderAfter(1)]).toEqual(["aaa", "aaabcb"]);
  for (const ticket of stalled) ticket.end();
  expect([await orderAfter(499), await orderAfter(1)]).toEqual(["aaabcb", "aaabcbcbc"]);
});

it("skips a claim that has ended while it waited", async () => {
  const { claim, orderAfter } = uploads();
  const tickets = claim("aaabc");
  tickets[3]!.end();
  tickets[0]!.end();
  expect([await tickets[3]!.turn, await orderAfter(0)]).toEqual([false, "aaac"]);
});

it("lets small claims overtake a large one only until they add up to its cost", async () => {
  const { claim, orderAfter } = uploads();
  const [first] = claim("ab", 4 * MiB);
  for (let at = 0; at < 64; at++) {
    const [small] = claim("c", MiB / 16);
    expect(small!.turn).toBeNull();
    small!.end();
  }
  expect(claim("c", MiB / 16)[0]!.turn).not.toBeNull();
  first!.end();
  expect(await orderAfter(0)).toMatch(/^ac{64}bc$/);
});
