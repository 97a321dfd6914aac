// The test of the system: a drawn workload under faults, and then the checks that everything has recovered.
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import type { KeyValueClient } from "../../../src/entries/client.ts";
import type { Simulator } from "../../../src/entries/programs.ts";
import { type BuildName, builds } from "./builds.ts";
import { Coordination } from "./coordination.ts";
import { grpcAccess } from "./grpc-access.ts";
import { gatewayAccess, httpAccess, readAdminPage } from "./http-clients.ts";
import { clusterFile, founders, hostOf } from "./layout.ts";
import { startMirror } from "./mirror.ts";
import { Operator } from "./operator.ts";
import { keepReading } from "./reader.ts";
import { nativeAccess, Registers } from "./registers.ts";
import { Replicas } from "./replicas.ts";
import { below, drawOf, eventually, keepBusy, strictly } from "./steps.ts";

type Step = () => Promise<unknown>;

interface Run {
  readonly sim: Simulator;
  readonly replicas: Replicas;
  readonly registers: Registers;
  readonly coordination: Coordination;
}

/** Each run leaves out some kinds of step, because one kind can hide what another would show. */
const someOf = (sim: Simulator, steps: readonly Step[]): readonly Step[] => steps.filter(() => sim.draw(2) === 1);

const callsOf = (sim: Simulator, works: { readonly [name: string]: Step }): readonly Step[] =>
  Object.entries(works).map(
    ([name, work]) =>
      () =>
        sim.call(name, strictly(work)),
  );

const clientSteps = ({ sim, replicas, registers, coordination }: Run, kv: KeyValueClient): readonly Step[] => {
  const native = nativeAccess(kv);
  const burst = drawOf(sim, [5, 40]);
  const optional = [
    () => registers.get(native),
    () => registers.swap(kv),
    () => Promise.all(Array.from({ length: burst }, () => registers.put(native))),
    ...[gatewayAccess(replicas.running), httpAccess(replicas.running)].flatMap((access) => [
      () => registers.get(access),
      () => registers.put(access),
    ]),
    () => sim.call("admin page", () => readAdminPage(replicas.running)),
    ...callsOf(sim, {
      lock: () => coordination.writeUnderLock(kv),
      lease: () => coordination.holdLease(kv),
      "put a large value": () => kv.put(`large/${below(10)}`, "x".repeat(below(200_000))),
      "delete the large values": () => kv.deleteRange({ prefix: "large/" }),
      "read serializably": async () => (await kv.list("", { consistency: "serializable", limit: 10 })).length,
    }),
  ];
  return [() => registers.put(native), ...someOf(sim, optional)];
};

/** Its calls overlap, so that faults and planned stops meet some in flight. */
const grpcSteps = ({ sim, replicas, registers }: Run, operator: Operator): readonly Step[] => {
  const grpc = grpcAccess(replicas.running);
  const some = (): Promise<unknown> =>
    Promise.all(
      Array.from({ length: 1 + below(6) }, () =>
        sleep(below(20)).then(() => (below(3) === 0 ? registers.get(grpc) : registers.put(grpc))),
      ),
    );
  const besideStop = () => Promise.all([some(), sleep(below(20)).then(() => operator.restartReplica())]);
  return [some, some, some, some, ...someOf(sim, [besideStop])];
};

const operatorSteps = (sim: Simulator, kv: KeyValueClient, operator: Operator): readonly Step[] => {
  const optional = callsOf(sim, {
    "transfer the leadership": () => operator.transferLeadership(),
    compact: () => operator.compact(),
    "save a snapshot": () => operator.saveSnapshot(),
    "replace a member": () => operator.replaceMember(),
  });
  return [...callsOf(sim, { status: async () => void (await kv.connection.status()) }), ...someOf(sim, optional)];
};

export const checkReplicas = async (kv: KeyValueClient, { running }: Replicas): Promise<void> => {
  const reports = await kv.connection.status();
  const commit = Math.max(...[...reports.values()].map((report) => report?.commit ?? 0));
  for (const id of running) {
    const [host, report] = [hostOf(id), reports.get(id)];
    assert(report, `${host} does not respond`);
    assert.equal(report.divergedAt, null, `${host} has diverged`);
    assert.equal(report.repair, undefined, `${host} is still repairing`);
    assert.equal(report.applied, commit, `${host} has applied ${report.applied} of ${commit} entries`);
  }
};

const checkRecovery = async ({ replicas, registers, coordination }: Run, kv: KeyValueClient): Promise<void> => {
  await eventually("writes fail", () => kv.put("last", "write"));
  await coordination.check(kv);
  await eventually("a replica stays behind", () => checkReplicas(kv, replicas));
  const reads = await Promise.all([...registers.written].map((key) => registers.get(nativeAccess(kv), key)));
  for (const read of reads)
    if (read.status === "rejected") assert.fail(`a read fails after all faults: ${read.reason}`);
};

/** After `busyMs`, only the reader goes on for as long again, so that disks stay full after the other faults. */
export const exerciseStore = async (sim: Simulator, build: BuildName, busyMs: number): Promise<void> => {
  const replicas = new Replicas(sim, build, {
    segmentBytes: drawOf(sim, [1 << 20, 1 << 18, 1 << 16, 1 << 14]),
    snapshotEvery: drawOf(sim, [2_000, 200, 20]),
  });
  const registers = new Registers(sim, { keys: drawOf(sim, [3, 30, 300]), valueBytes: drawOf(sim, [10, 300, 5_000]) });
  const run = { sim, replicas, registers, coordination: new Coordination() };
  for (const id of founders) await replicas.start(id).then(() => sleep(below(100)));
  const connect = () => builds[build].connect({ cluster: clusterFile, timeoutMs: 8_000 });
  const [first, second, ofOperator] = [await connect(), await connect(), await connect()];
  // The faults begin with the first `sim.call`, and the promises about disks hold for a cluster that has been founded.
  await first.put("first", "write");
  const operator = new Operator(sim, ofOperator, replicas);
  const checkMirror = startMirror(second, (value) => registers.onApplied(value));
  const pace = { forMs: busyMs, pauseMsMax: drawOf(sim, [3_000, 1_000, 300]) };
  await Promise.all([
    ...[first, second].map((kv) => keepBusy(clientSteps(run, kv), pace)),
    builds[build].hasGrpc && keepBusy(grpcSteps(run, operator), { forMs: busyMs, pauseMsMax: busyMs / 8 }),
    keepBusy(operatorSteps(sim, ofOperator, operator), { forMs: busyMs, pauseMsMax: 5_000 }),
    keepReading(sim, registers, first, operator, 2 * busyMs),
  ]);
  await sim.healed();
  await operator.finish();
  await checkRecovery(run, first);
  await checkMirror();
};
