import { describe, expect, it } from "vitest";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";
import { replicate } from "../../../course/service-scenarios/replication/replicate.ts";
import type { CallMaker } from "../../../course/service-scenarios/replication/service-workload.ts";
import { fileName } from "../../../model/files/checked-file.ts";
import type { ErasedModule, NodeMachine } from "../../../model/index.ts";
import { searchedSource } from "../../../tools/simulator/harsh/harsh-source.ts";
import { type Prepared, prepare, runOnce } from "../../../tools/simulator/index.ts";
import type { RaftState, StoredSnapshot } from "../../consensus/raft/raft-state.ts";
import { filesOf } from "../../consensus/raft/snapshot-files.ts";
import type { Host } from "../apply/host-options.ts";
import type { ServiceOptions } from "../replicated-service.ts";
import { liveHeads } from "./file-table.ts";
import { type Note, notesMachine } from "./test-support/notes.ts";

const calls: CallMaker<Note, null> = (draw, client, call) => {
  if (draw.chance("reads", 0.25)) return { kind: "query", query: null };
  const text = `${client}.${call}`.padEnd(draw.pick("size", [7, 300, 300, 1_100]), "x");
  return { kind: "execute", command: { key: draw.pick("key", ["a", "b", "c"]), text } };
};

/** Many short crashes on a timely network, so that several checkpoints fall between them. */
const scenarioWith = (options: ServiceOptions): Prepared => {
  const service = replicate(notesMachine(1_000), { ...options, replica: { snapshotEvery: 3, ...options.replica } });
  const about = {
    id: "test/notes",
    title: "Notes in files",
    calls,
    callsEach: 14,
    windowMs: 1_500,
    dials: { gstMs: 0 },
  };
  const prepared = prepare(service.scenario(about));
  return {
    ...prepared,
    setup: { ...prepared.setup, faults: { ...prepared.setup.faults, crashes: 12, badReads: 6, downMsMax: 300 } },
  };
};

/** Until it restarts, a replica believes that the others keep no files. So both kinds of snapshots meet. */
const learnsAtRestart = (correct: ErasedModule) =>
  ({
    ...correct,
    start(s: { features: Map<number, string[]> }, io: { incarnation: number }) {
      for (const peer of [0, 1, 2]) s.features.set(peer, io.incarnation > 0 ? ["keeps files"] : []);
      correct.start!(s as never, io as never);
    },
  }) as unknown as ErasedModule;

/** The files that neither state nor snapshot needs; undefined while a transfer, a view or a write may need more. */
const leftoversOf = (machine: NodeMachine): readonly string[] | undefined => {
  const raft = machine.at("replica.log")!.state as RaftState;
  const { table, incoming, taking, answering } = machine.at("replica.machine")!.state as Host;
  const isInTransfer = raft.receivedFiles || raft.leading?.progress.some((progress) => progress?.transfer);
  if (isInTransfer || incoming || taking || answering.size > 0 || machine.issued > machine.gate.durable)
    return undefined;
  const saved = filesOf(machine.disk.get("replica.log")!.records.get("snapshot") as StoredSnapshot);
  const needed = [
    ...[...liveHeads(table!).keys()].map((file) => fileName(table!.folder, file)),
    ...(saved?.heads ?? []).map(({ file }) => fileName(saved!.folder, file)),
  ];
  return machine.host.files!()!
    .names()
    .filter((name) => !needed.includes(name));
};

/** When a timer of Raft is due; undefined unless it runs. */
const dueOf = (machine: NodeMachine, timer: "quorum" | "heartbeat"): number | undefined =>
  [...machine.at("replica.log")!.timers.values()].find(({ name, armed }) => name === timer && armed)?.due;

/** A quorum check follows every third heartbeat. This adds one at each end of its period. */
const heartbeatsMax = 5;

/**
 * Counts the instants at which a replica takes steps while it keeps one leftover. After a pause, the removal waits behind
 * a backlog of any length, but no time passes. The files of a transfer that has ended wait for the leader's next quorum
 * check, so the steps before that check don't count, unless the check is overdue.
 */
const ageCounter = (first: NodeMachine): ((machine: NodeMachine) => number) => {
  const check = dueOf(first, "quorum");
  const heartbeats = new Set<number | undefined>();
  const instants = new Set<number>();
  return (machine) => {
    heartbeats.add(dueOf(machine, "heartbeat"));
    const awaitsCheck = check !== undefined && check === dueOf(machine, "quorum") && heartbeats.size <= heartbeatsMax;
    if (!awaitsCheck) instants.add(machine.host.clock("monotonic"));
    return instants.size;
  };
};

const runs = runsOf(25, 1_000);

describe.each([
  ["with checkpoints", scenarioWith({})],
  ["in an upgrade", scenarioWith({ rules: { replica: learnsAtRestart } })],
])("a service with files %s", (_name, prepared) => {
  it("keeps its promises under torn files, bad reads, full disks and crashes", () => {
    const seen = new Set<string>();
    for (const seed of fixedAndFreshSeeds(runs)) {
      const { violations, overdue, struck, marks } = runOnce(prepared, searchedSource(seed));
      expect({ seed, violations, overdue }).toEqual({ seed, violations: [], overdue: [] });
      for (const name of [...struck.keys(), ...marks.keys()]) seen.add(name);
    }
    const faults = ["file torn", "file set back", "failed read", "damage detected", "failed write"];
    expect([...seen]).toEqual(expect.arrayContaining([...faults, expect.stringContaining("installs a snapshot")]));
  });

  it("has no hidden state", () => {
    const hashWith = (rebuild: boolean) =>
      runOnce(prepared, searchedSource(1), { laws: { rebuild, freeze: true } }).hash;
    expect(hashWith(true)).toBe(hashWith(false));
  });

  it("removes the files that neither its state nor its snapshot needs", () => {
    let longest = 0;
    let inspected = 0;
    let leftoverCount = 0;
    let quorumChecks = 0;
    // Few runs have leftovers. In the first two, some wait for a quorum check. In the third, one waits for a backlog.
    for (const seed of [12, 22, 42_024, ...fixedAndFreshSeeds(runs / 4)]) {
      const counters = new Map<string, ReturnType<typeof ageCounter>>();
      const nextChecks = new Map<number, number | undefined>();
      const afterStep = (_event: number, node: number, contents: unknown): void => {
        if (node >= 3) return;
        const machine = contents as NodeMachine;
        const nextCheck = dueOf(machine, "quorum");
        if ((nextCheck ?? 0) > (nextChecks.get(node) ?? Infinity)) quorumChecks++;
        nextChecks.set(node, nextCheck);
        const leftovers = leftoversOf(machine);
        if (leftovers !== undefined) inspected++;
        for (const name of leftovers ?? []) {
          const key = `${node} ${name}`;
          if (!counters.has(key)) counters.set(key, ageCounter(machine));
          longest = Math.max(longest, counters.get(key)!(machine));
        }
      };
      runOnce(prepared, searchedSource(seed), { afterStep });
      leftoverCount += counters.size;
    }
    expect(inspected).toBeGreaterThan(1_000);
    expect(leftoverCount).toBeGreaterThan(5);
    // Without quorum checks no stalled transfer would end, and its files would never count as leftovers.
    expect(quorumChecks).toBeGreaterThan(20);
    // A file is removed in a later step, once the writes before it are durable.
    expect(longest).toBeLessThan(5);
  });
});
