import { expect, it } from "vitest";
import { entriesThatFit } from "./full-follower.ts";

const floorBytes = 131_072;
const wholeBytes = 14 * floorBytes;

/** The reserve that is left after a follower that is behind has taken one message after another, before any write. */
const reserveAfterBacklog = (commandBytes: number): number => {
  const space = { isLow: false, freeBytes: Number.POSITIVE_INFINITY, reserveBytes: wholeBytes, floorBytes };
  const state = { keptBytes: 0, currentTerm: 1, lack: { term: 1, bytes: commandBytes } };
  const io = { disk: { files: { value: { space } } } };
  const settings = { bytesOf: () => commandBytes, rules: { followerChecksRoom: () => true } };
  const entries = [{ kind: "command", term: 1, command: null }] as const;
  for (let message = 0; message < 100; message++)
    space.reserveBytes -= commandBytes * entriesThatFit(state as never, io as never, settings as never, entries, 0);
  return space.reserveBytes;
};

it.each([100_000, 500_000, 800_000, 1_000_000])(
  "a backlog of %i-byte commands never overdraws the reserve",
  (bytes) => {
    expect(reserveAfterBacklog(bytes)).toBeLessThan(wholeBytes);
    expect(reserveAfterBacklog(bytes)).toBeGreaterThanOrEqual(floorBytes);
  },
);

it("a disk that is not full takes one command that is larger than the reserve", () => {
  expect(reserveAfterBacklog(3_000_000)).toBe(wholeBytes - 3_000_000);
});
