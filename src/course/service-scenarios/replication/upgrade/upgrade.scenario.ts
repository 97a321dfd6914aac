import { describe, type ErasedModule, equal } from "../../../../model/index.ts";
import { runsInTransactions } from "../../../../service/replication/transactions/decision.ts";
import { notTriedIn } from "../../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Fault,
  integer,
  prepare,
  type Scenario,
  type Setup,
  UsageError,
} from "../../../../tools/simulator/index.ts";
import type { UnknownMachine } from "../log-steps.ts";
import { sameOutcomes, upgradeProperties } from "./properties.ts";
import { switchingModule } from "./switching-module.ts";
import { upgradingHost } from "./upgrading-host.ts";

/** The time between two restarts, which is enough for an election and a few calls. */
const stageMs = 300;
const downMs = 100;
/** By the first restart, the old version has usually written a log and a snapshot. */
const firstMs = 800;
/** Minimum calls of each client, so that every stage has some. */
const callsMin = 10;

/** A scenario's state machine, the modules that depend on it, and what the scenario leaves out. */
interface Version {
  readonly machine: UnknownMachine;
  readonly host: ErasedModule;
  readonly replica: ErasedModule;
  readonly limits: unknown;
  readonly notTried: string | undefined;
}

const versionOf = (scenario: AnyScenario, which: string, lacksTransactions: boolean): Version => {
  const seen = new Map<string, unknown>();
  const keep = (name: string) => (value: unknown) => seen.set(name, value).get(name);
  const rules = { machine: keep("machine"), host: keep("host"), replica: keep("replica"), limits: keep("limits") };
  const { setup } = prepare(scenario, {}, {}, { rules: { ...rules, lacksTransactions } });
  if (seen.size < Object.keys(rules).length)
    throw new UsageError(
      `the ${which} scenario, ${scenario.id}, has no replicated state machine: make it with replicate(machine).scenario({ … })`,
    );
  return {
    machine: seen.get("machine") as UnknownMachine,
    host: seen.get("host") as ErasedModule,
    replica: seen.get("replica") as ErasedModule,
    limits: seen.get("limits"),
    notTried: setup.notTried,
  };
};

/** Refuses the changes that no upgrade may make. @throws UsageError. */
const checkVersions = (old: Version, next: Version): void => {
  const { name, version } = old.machine;
  if (next.machine.name !== name)
    throw new UsageError(
      `the state machine "${name}" is now named "${next.machine.name}", and would refuse its snapshots: keep the name`,
    );
  if (next.machine.version < version)
    throw new UsageError(
      `the version of "${name}" goes down from ${version} to ${next.machine.version}, so it would refuse the old snapshots: are old and new swapped?`,
    );
  if (old.machine.onVolume !== undefined && next.machine.onVolume === undefined)
    throw new UsageError(`"${name}" no longer has files, so it could not read its checkpoints: keep withFiles`);
  if (runsInTransactions(old.machine) && !runsInTransactions(next.machine))
    throw new UsageError(
      `"${name}" has gained slicing, parts, polling, access or files, so its replicas would refuse their directories: move the data with a snapshot instead`,
    );
  if (!runsInTransactions(old.machine) && !equal(old.limits, next.limits))
    throw new UsageError(
      `the limits of "${name}" change from ${describe(old.limits)} to ${describe(next.limits)}, so its log could replay to another state: keep them`,
    );
};

const hasRestarted = (_s: object, io: object): boolean => (io as { readonly incarnation: number }).incarnation > 0;

/** Restarts the replicas one by one, and spreads the calls over that time. Random crashes upgrade a replica earlier. */
const rolling = (setup: Setup, replicas: number): Setup => {
  const windowMs = Math.max(setup.windowMs ?? 0, firstMs + replicas * stageMs);
  const restarts = Array.from({ length: replicas }, (_, node): Fault => {
    const at = firstMs + node * stageMs;
    return { kind: "crash", at, node, recoverAt: at + downMs };
  });
  return {
    ...setup,
    windowMs,
    plan: [...(setup.plan ?? []), ...restarts],
    workload: (draw) =>
      setup.workload(draw).map(({ calls, ...script }) => {
        const pauseMsMax = Math.ceil((2 * windowMs) / calls.length);
        return { ...script, calls: calls.map((call) => ({ ...call, afterMs: draw.pause("upgrade", pauseMsMax) })) };
      }),
  };
};

/**
 * A rolling upgrade from one version of a state machine to another. Both scenarios come from `replicate`. Clients make
 * the calls of the old one, since new commands may only be sent once every replica knows them.
 *
 * @throws UsageError.
 */
export const upgradeScenario = (from: AnyScenario, to: AnyScenario): AnyScenario => {
  const old = versionOf(from, "old", false);
  const hasTransactions = runsInTransactions(old.machine);
  const next = versionOf(to, "new", !hasTransactions);
  checkVersions(old, next);
  const gainsFiles = old.machine.onVolume === undefined && next.machine.onVolume !== undefined;
  const migrates = next.machine.migrate !== undefined && next.machine.version > old.machine.version;
  const notTried = notTriedIn([
    migrates ? "a replica that stays down, because a migration waits for all" : undefined,
    next.notTried
      ?.split("; ")
      .filter((part) => !part.startsWith("migrate"))
      .join("; ") || undefined,
    hasTransactions ? "linearizability, because either version may rightly answer a call" : undefined,
    gainsFiles ? "checkpoints, because new files stay in memory" : undefined,
  ]);
  const base = from as unknown as Scenario;
  const calls = Math.max(callsMin, Number(base.parameters["calls"]?.default ?? 0));
  const upgrade: Scenario = {
    id: `${to.id}-upgrade`,
    title: `${to.title}: a rolling upgrade, with the calls of the old version`,
    model: { ...base.model, nodes: "crash-recovery" },
    parameters: { ...base.parameters, calls: integer("calls of each client", calls, 1, 1_000) },
    setup(parameters, model, rules, settings) {
      const setup = base.setup(
        parameters,
        model,
        {
          ...rules,
          host: () => upgradingHost(old.host, next.host, old.machine.version),
          // A leader logs the `setting` and the `policy` of its own version.
          replica: (oldReplica: ErasedModule) => switchingModule(oldReplica, next.replica, hasRestarted),
        },
        settings,
      );
      // SMR4 would read the snapshots of new replicas with the old code, unless transactions have made them.
      const kept = setup.properties.filter(({ id }) => id !== (hasTransactions ? "LIN" : "SMR4"));
      const added = hasTransactions ? [sameOutcomes()] : upgradeProperties(old.machine, next.machine);
      const properties = [...added, ...kept];
      return rolling(
        { ...setup, properties, ...(migrates && { f: 0 }), ...(notTried !== undefined && { notTried }) },
        Number(parameters["replicas"]),
      );
    },
  };
  return upgrade as unknown as AnyScenario;
};
