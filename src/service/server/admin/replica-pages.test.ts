import { expect, it } from "vitest";
import { addressText } from "../../wire/index.ts";
import { AdminListener } from "./admin-listener.ts";
import { HostSeries } from "./metrics-host.ts";
import { replicaPages } from "./replica-pages.ts";

/** The answers of the admin address, for a leader that differs from a healthy one by `changes`. */
const answersOf = async (changes: object, ...paths: readonly string[]): Promise<string[]> => {
  const facts = { role: "leader", leader: 0, syncPendingMs: 3_000, isSpaceLow: false, removedBy: null, ...changes };
  let syncMsMax = 7;
  const host = {
    waitsFor: null,
    metrics: () => ({ syncPendingMs: facts.syncPendingMs, syncMsMax }),
    resetMaxima: () => (syncMsMax = 0),
    trace: () => ({ header: { first: 1 }, events: [{ second: 2 }] }),
  };
  const replica = { ...facts, host, status: () => facts, damageFound: 4, series: new HostSeries() };
  const counts = { clients: 0, clientMessages: 0, clientsRefused: 0, certificateExpiresAtMs: 5_999, requests: "" };
  const listener = await AdminListener.open(
    { host: "127.0.0.1", port: 0 },
    replicaPages(replica as never, () => counts),
  );
  const answers = [];
  for (const path of paths) {
    const response = await fetch(`http://${addressText(listener.address)}${path}`);
    answers.push(`${response.status} ${await response.text()}`);
  }
  await listener.close();
  return answers;
};

it.each([
  [{}, "200 ready\n"],
  [{ isSpaceLow: true }, "200 ready\nthe disk is nearly full\n"],
  [{ leader: null }, "503 not ready\n"],
  [{ syncPendingMs: 3_001 }, "503 not ready: the disk does not complete writes\n"],
  [{ syncPendingMs: 3_001, isSpaceLow: true }, "503 not ready: the disk is full\n"],
  [{ behindForSpace: true }, "503 not ready: the disk has no space for what the leader sends\n"],
  [{ leader: null, removedBy: 2 }, "503 not ready: replica 2 reports that this replica was removed from the cluster\n"],
  [{ leader: null, catchesUp: true }, "503 not ready: this replica is catching up\n"],
])("a replica with %j is live, and its readiness is %j", async (changes, readiness) => {
  expect(await answersOf(changes, "/health/live", "/health/ready")).toEqual(["200 live\n", readiness]);
});

it("only ?maxima=reset resets the maxima, after it has shown them", async () => {
  const pages = await answersOf({}, "/metrics", "/metrics?maxima=reset", "/metrics");
  expect(pages.map((page) => /^quorate_sync_max_seconds (.*)/m.exec(page)![1])).toEqual(["0.007", "0.007", "0"]);
});

it("the metrics show damage, space and the certificate, and no leader whose disk is stalled", async () => {
  const [page] = await answersOf({ syncPendingMs: 3_001, isSpaceLow: true }, "/metrics");
  const samples = ["damage_found_total 4", "space_low 1", "certificate_expires_seconds 5", "is_leader 0"];
  expect(page!.split("\n")).toEqual(expect.arrayContaining(samples.map((sample) => `quorate_${sample}`)));
});

it("serves the trace as JSON lines, and 404 for an unknown path", async () => {
  expect(await answersOf({}, "/trace", "/other")).toEqual([
    '200 {"first":1}\n{"second":2}\n',
    expect.stringMatching(/^404 /),
  ]);
});
