import { expect, it, onTestFinished, vi } from "vitest";
import type { OperatorAnswer, OperatorRequest, ReplicaReport } from "../../wire/client-protocol.ts";
import { OperatorRequests } from "./operator-requests.ts";

const change = { kind: "change members", id: 1, voters: [3], learners: [], removed: [] } as const;

/** A replica that has passed one request to its stack. */
const operating = (request: OperatorRequest) => {
  const disk = { syncPendingMs: 0 };
  const answers: OperatorAnswer[] = [];
  const ignore = (): void => undefined;
  const replica = {
    requests: { askStatus: ignore, operate: ignore },
    acceptsOperations: true,
    hasTls: false,
    isRunning: true,
    report: () => disk as ReplicaReport,
    repeatStatus: ignore,
  };
  const requests = new OperatorRequests(replica, null as never, null as never, (_, answer) => answers.push(answer), {
    onOperated: ignore,
  });
  requests.handle(0, request, undefined, { principal: undefined, address: undefined });
  return { requests, answers, disk };
};

it.each<[string, OperatorRequest, number]>([
  ["is told to a client that accepts it", { ...change, acceptsUnknown: true }, 1],
  ["is not told to an older client, which asks the next leader", change, 0],
  ["of a transfer is told to an older client too, which would repeat it", { kind: "transfer", id: 1, to: 1 }, 1],
])("an unknown outcome %s", (_what, request, count) => {
  const { requests, answers } = operating(request);
  requests.onOperated(1, "outcome unknown", null);
  expect(answers).toHaveLength(count);
});

it("an operation whose answer waits for a stalled disk ends once, with an unknown outcome", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { requests, answers, disk } = operating({ ...change, acceptsUnknown: true });
  vi.advanceTimersByTime(10_000);
  expect(answers).toEqual([]);
  disk.syncPendingMs = 3_000;
  vi.advanceTimersByTime(500);
  requests.onOperated(1, null, 0);
  expect(answers).toEqual([{ kind: "failed", id: 1, why: "outcome unknown", leader: null }]);
});
