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

it("a client that accepts an unknown outcome learns of it", () => {
  const { requests, answers } = operating({ ...change, acceptsUnknown: true });
  requests.onOperated(1, "outcome unknown", null);
  expect(answers).toEqual([{ kind: "failed", id: 1, why: "outcome unknown", leader: null }]);
});

it("a client that doesn't accept an unknown outcome is refused, with the upgrade step", () => {
  const { requests, answers } = operating(change);
  requests.onOperated(1, null, 0);
  expect(answers).toMatchObject([{ kind: "failed", why: "this client is of a release before 0.6.0: upgrade it" }]);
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
