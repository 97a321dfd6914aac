import { describe, expect, it } from "vitest";
import { executedByAll } from "../../../../../test/support/executed.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { hashPlain53 } from "../../../../model/index.ts";
import { withFiles } from "../../../../service/replication/files/with-files.ts";
import type { Slicing, StateMachine } from "../../../../service/replication/state-machine.ts";
import { prepare, runCampaign } from "../../../../tools/simulator/index.ts";
import { replicate } from "../replicate.ts";
import { upgradeScenario } from "./upgrade.scenario.ts";

type Counter<State> = StateMachine<State, number, string, null, number>;

const old: Counter<{ count: number }> = executedByAll({
  name: "counter",
  version: 1,
  init: () => ({ count: 0 }),
  apply(state, by) {
    state.count += by;
    return "done";
  },
  query: ({ count }) => count,
});

const unmigrated: Counter<{ total: number }> = executedByAll({
  name: "counter",
  version: 2,
  init: () => ({ total: 0 }),
  apply(state, by) {
    state.total += by;
    return "done";
  },
  query: ({ total }) => total,
  hash: ({ total }) => hashPlain53({ count: total }),
});

const migrated: typeof unmigrated = {
  ...unmigrated,
  slicing: {
    view: (state) => ({ ...state }),
    slice: (chunk) => ({ chunk, next: null }),
    restore: (_state, chunk) => ({ total: Object.values(chunk as object)[0] }),
  },
};

const scenarioOf = <State>(machine: Counter<State>, options = {}) =>
  replicate(machine, options).scenario({
    id: "test/counter",
    title: "A counter",
    calls: (draw, _client, call) =>
      call % 3 === 0 ? { kind: "query", query: null } : { kind: "execute", command: draw.between("by", 1, 9) },
  });

const countOnly: Slicing<{ count: number }> = {
  view: (state) => ({ ...state }),
  slice: ({ count }) => ({ chunk: { count }, next: null }),
  restore: (state, chunk) => Object.assign(state, chunk),
};

const filesAt = (version: number) =>
  withFiles(() => ({
    ...old,
    version,
    hash: ({ count }) => hashPlain53({ count }),
    slicing: countOnly,
    checkpointing: countOnly,
    maintain: () => false,
  }));

const notHolding = <State>(machine: Counter<State>, runs = 2, from = old): readonly string[] =>
  runCampaign(prepare(upgradeScenario(scenarioOf(from), scenarioOf(machine))), { runs, shrinkRunsMax: 0 })
    .verdicts.filter(({ verdict }) => verdict !== "holds")
    .map(({ property, verdict, clause }) => `${property} ${verdict}: ${clause}`);

const starting = (pattern: string): unknown => expect.stringMatching(new RegExp(`^${pattern}`));

describe("an upgrade", () => {
  it("the upgrade check passes if a new state layout converts old snapshots and keeps the hash", () => {
    expect(notHolding(migrated, runsOf(30, 200))).toEqual([]);
  });

  it("the upgrade check passes if the state machine gains files or keeps them, and refuses to drop them", () => {
    const onFiles = filesAt(1);
    expect([notHolding(onFiles, runsOf(10, 150)), notHolding(filesAt(2), runsOf(10, 150), onFiles)]).toEqual([[], []]);
    expect(() => notHolding(old, 1, onFiles)).toThrow(/keep withFiles/);
  });

  it("an upgrade that changes the limits of sessions is refused, and one that spells out a default is not", () => {
    const upgradeTo = (sessionsMax: number) => () =>
      upgradeScenario(scenarioOf(old), scenarioOf(old, { limits: { sessionsMax } }));
    expect(upgradeTo(5)).toThrow(/limits of "counter" change/);
    expect(upgradeTo(10_000)).not.toThrow();
  });

  it("if the new version answers a command differently, both the log replay and the replica comparison fail", () => {
    const found = notHolding({ ...old, apply: (state, by, turn) => `${old.apply(state, by, turn)}!` });
    expect(found).toContainEqual(starting('UPG1 violated.*answers "done", and the new one answers "done!"'));
    expect(found).toContainEqual(starting("UPG3 violated"));
  });

  it("the upgrade check fails if a query result differs", () => {
    expect(notHolding({ ...old, query: () => 0 }, 1)).toContainEqual(starting("UPG1 violated.*the query null"));
  });

  it.each([
    ["command", 'UPG1 violated: for the command .*the new one answers "denied"'],
    ["query", "UPG1 violated.*the query null.*the new one answers -1"],
  ])("the upgrade check fails if the new version's access control refuses a %s", (refused, clause) => {
    const access: NonNullable<typeof old.access> = {
      command: () => (refused === "command" ? "denied" : null),
      query: () => (refused === "query" ? -1 : null),
      backupRefusal: () => null,
      ownerOf: () => "",
      isEnabled: () => false,
      version: () => 0,
    };
    expect(notHolding({ ...old, access }, 1)).toContainEqual(starting(clause));
  });

  it.each<[string, Partial<typeof old>]>([
    ["setting", { setting: 1, apply: (state, by, turn) => old.apply(state, by + (turn.setting ?? 0), turn) }],
    ["policy", { policy: { propose: () => 1, adopt: (state) => void state.count++ } }],
  ])("the upgrade check fails if only the new version follows the %s of a new leader", (_, added) => {
    expect(notHolding({ ...old, ...added }, 3)).toContainEqual(starting("UPG1 violated"));
  });

  it("the upgrade check fails if the state hash differs", () => {
    expect(notHolding({ ...migrated, hash: hashPlain53 }, 1)).toContainEqual(starting("UPG1 violated.*another hash"));
  });

  it("the upgrade check fails if old snapshots are not converted", () => {
    expect(notHolding(unmigrated, 1)).toContainEqual(starting("UPG2 violated: when the new version restores"));
  });

  it("the upgrade check fails if snapshots change and the version does not", () => {
    expect(notHolding({ ...migrated, version: 1 }, 1)).toContainEqual(starting("UPG2 violated.*did not raise"));
  });

  it("an upgrade that leaves transactions is refused", () => {
    const { parts: _, ...inTransactions } = old;
    expect(() => notHolding(old, 1, inTransactions)).toThrow(/move the data with a snapshot/);
  });

  it("an upgrade to a different name or a lower version is refused", () => {
    expect(() => notHolding({ ...old, name: "other" })).toThrow(/keep the name/);
    expect(() => notHolding({ ...old, version: 0 })).toThrow(/swapped/);
  });
});
