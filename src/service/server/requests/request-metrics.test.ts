import { setImmediate as iterationEnd } from "node:timers/promises";
import { expect, it } from "vitest";
import type { ToClient, ToReplica } from "../../replication/index.ts";
import { PendingRequests, RequestMetrics } from "./request-metrics.ts";

const query = (...ids: number[]): ToReplica<unknown> => ({
  kind: "query",
  consistency: "linearizable",
  ids,
  queries: ids,
});
const results = (...ids: number[]): ToClient<unknown, unknown> => ({ kind: "results", index: 1, ids, results: ids });

/** The counters that are not 0, after a connection's requests and their responses. */
const countsAfter = async (
  requests: readonly ToReplica<unknown>[],
  responses: readonly ToClient<unknown, unknown>[],
) => {
  const metrics = new RequestMetrics();
  const pending = new PendingRequests();
  for (const request of requests) metrics.onRequest(pending, request);
  for (const response of responses) metrics.onResponse(pending, response);
  await iterationEnd();
  return metrics.text().match(/(?<=^quorate_\w+_)(total|count)\{.* [1-9]\d*$/gm);
};

it("each command of a batch counts with its own code, and an unknown code adds no series", async () => {
  const run = { session: 1, doneBelow: 7, first: 7, count: 3, commands: new Uint8Array(3) };
  const ends = [
    { kind: "answer", answer: 1 },
    { kind: "refused", why: "disk full" },
    { kind: "refused", why: 'new"' as never },
  ] as const;
  expect(await countsAfter([{ kind: "execute", run }], [{ kind: "executed", session: 1, first: 7, ends }])).toEqual([
    'total{code="ok",method="command"} 1',
    'total{code="disk full",method="command"} 1',
    'total{code="other",method="command"} 1',
    'count{method="command"} 3',
  ]);
});

it("queries are timed in any order, but not while they wait for a change", async () => {
  const responses = [results(4), { kind: "held", ids: [3], holdMs: 1 } as const, results(1, 2), results(3)];
  expect(await countsAfter([query(1, 2), query(3), query(4)], responses)).toEqual([
    'total{code="ok",method="query"} 4',
    'count{method="query"} 3',
  ]);
});

it("after many unanswered queries, the oldest and the newest are still timed", async () => {
  const requests = Array.from({ length: 1_000 }, (_, id) => query(id));
  expect(await countsAfter(requests, [results(0), results(500), results(999)])).toContain('count{method="query"} 2');
});
