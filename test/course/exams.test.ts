import { describe, expect, it } from "vitest";
import { lastWriterWinsRegister } from "../../src/course/textbook/convergence/last-writer-wins-register.ts";
import { figure2Rules } from "../../src/service/consensus/raft/raft-rules.ts";
import { ManualRaft } from "../support/manual-raft.ts";

it("B15: last-writer-wins loses the later write if the earlier writer's clock is ahead", () => {
  const { merge } = lastWriterWinsRegister<string>();
  const winner = (aheadMs: number): string | null =>
    merge({ time: 100 + aheadMs, writer: 0, value: "earlier" }, { time: 150, writer: 1, value: "later" }).value;
  expect([0, 60].map(winner)).toEqual(["later", "earlier"]);
});

describe("exam questions on Raft", () => {
  const all = [0, 1, 2, 3, 4];
  /** Elects server 0 in a group of five, and replicates "x" to the servers in `reached`. */
  const replicatedTo = (reached: readonly number[]): ManualRaft => {
    const servers = new ManualRaft(5, { rules: figure2Rules });
    servers.elect(0, [1, 2, 3, 4]);
    servers.fire(0, "heartbeat");
    servers.exchange(all);
    servers.request(0, "propose", 1, "x");
    servers.exchange(reached);
    return servers;
  };
  const isCommitted = ({ committed }: ManualRaft): boolean => committed.some(({ command }) => command === "x");

  it("an entry commits on three of five servers, but not on two", () => {
    expect([replicatedTo([0, 1]), replicatedTo([0, 1, 2])].map(isCommitted)).toEqual([false, true]);
  });

  it.each([
    [1, true],
    [4, false],
  ])(
    "an entry stored on two of five servers may be lost: if server %i leads next, it commits: %s",
    (next, expected) => {
      const servers = replicatedTo([0, 1]);
      for (const server of all) servers.restart(server);
      servers.elect(next, [2, 3]);
      servers.fire(next, "heartbeat");
      servers.exchange(all);
      expect(isCommitted(servers)).toBe(expected);
      expect(servers.terms(0)).toEqual(expected ? [1, 1, 2] : [1, 2]);
    },
  );
});
