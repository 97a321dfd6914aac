import { expect, it } from "vitest";
import { SteppedNode, stubPort } from "../../../../test/support/stepped-node.ts";
import { stack } from "../../../model/index.ts";
import type { Raft } from "../../consensus/raft/index.ts";
import type { RaftState } from "../../consensus/raft/raft-state.ts";
import { replicatedService } from "../../replication/index.ts";
import { keyValueMachine } from "../../store/index.ts";
import { raftHostOptions } from "./raft-stack.ts";

/** The Raft module of a replica whose configuration file has these fields. */
const raftWith = (fields: object): Raft<unknown, unknown> => {
  const modules: Raft<unknown, unknown>[] = [];
  const observed = (module: Raft<unknown, unknown>) => {
    modules.push(module);
    return module;
  };
  const options = { configuration: { voters: [0, 1, 2], ...fields }, service: replicatedService(keyValueMachine()) };
  raftHostOptions(options as never, () => undefined, { raft: { observed } } as never);
  return modules[0]!;
};

it.each([
  [{}, 1_000],
  [{ electionTimeoutMs: 4_000 }, 4_000],
])(
  "with %j, a leader checks its quorum every %i ms, and waits three times as long for its disk",
  (fields, timeoutMs) => {
    const sessions = stubPort<never>({ send: () => undefined });
    const node = new SteppedNode(stack(raftWith(fields), { sessions }), { upon: {} });
    node.machine.boot();
    while (node.stateAt<RaftState>().role === "follower") node.fireNext(Number.POSITIVE_INFINITY);
    for (const kind of ["RequestPreVoteReply", "RequestVoteReply"])
      node.indicate("sessions", "deliver", 1, { kind, term: 1, voteGranted: true });
    node.machine.settle();
    const delayOf = (timer: string): number => node.timerNamed(timer)!.dueMs - node.clock.nowMs;
    expect([delayOf("quorum"), delayOf("disk")]).toEqual([timeoutMs, 3 * timeoutMs]);
  },
);
