import { type AnyBound, among, type Bound } from "../../../../model/index.ts";
import { withFiles } from "../../../../service/replication/files/with-files.ts";
import type { ForwardMessage } from "../../../../service/replication/replica/forwarding.ts";
import { replicatedService } from "../../../../service/replication/replicated-service.ts";
import type { ServiceMessage } from "../../../../service/replication/service-messages.ts";
import type { Layout } from "../../../../service/store/backend/layout.ts";
import type { Coordinator } from "../../../../service/store/coordinator/coordinator-port.ts";
import type { CoordinatorRules, StoreService } from "../../../../service/store/coordinator/coordinator-state.ts";
import type {
  KeyValueCompare,
  StoreAnswer,
  StoreQuery,
  StoreResult,
  storeMachine,
} from "../../../../service/store/index.ts";
import { storeOnVolume } from "../../../../service/store/kv/key-value-machine.ts";
import { type AnyProperty, at } from "../../../../tools/checkers/index.ts";
import type { Call, Draw, Setup } from "../../../../tools/simulator/index.ts";
import { hasTinyLimits } from "../../../../tools/simulator/scenario/tiny-limits.ts";
import { withIdOffset } from "../../replication/faulty-replicas.ts";
import { sameStateAtIndex } from "../../replication/properties.ts";
import { clientTimes, type ReplicationRules, raftLog, reportingSpace, sessions } from "../../replication/replicate.ts";
import { drawTinyLayout, smallLayout } from "../layouts.ts";
import { sameStateInEpoch } from "./restore-properties.ts";

/** All rules of these scenarios. */
export type CoordinationRules = CoordinatorRules & UsageRules & ReplicationRules;

/** How the store is configured and used. */
export interface UsageRules {
  /**
   * The extra time added to each lease. The leader's time advances in steps of `stepMs`, and a step right after the
   * grant would otherwise shorten the lease.
   */
  readonly graceMs: (stepMs: number) => number;
  /** The conditions of a write under a lock. */
  readonly conditionsOfWrite: (fence: KeyValueCompare) => readonly KeyValueCompare[];
  /** What is added to the ids of sessions and leases. */
  readonly idOffset: (drawn: number) => number;
  /** Whether a restore raises the revisions and ends the leases. */
  readonly raisesRevisions: () => boolean;
}

export const usageRules: UsageRules = {
  graceMs: (stepMs) => stepMs,
  conditionsOfWrite: (fence) => [fence],
  idOffset: (drawn) => drawn,
  raisesRevisions: () => true,
};

/** The clients of a scenario, their workload, and the properties to check. */
interface Clients {
  readonly replicas: number;
  readonly clients: number;
  /** Multiplies the timeouts, for a slow network. */
  readonly slowdown: number;
  /** About how long the workload takes without faults. */
  readonly workMs: number;
  readonly limits?: Parameters<typeof storeMachine>[0];
  readonly clientOn: (store: Bound<StoreService>) => AnyBound;
  readonly calls: (draw: Draw, client: number) => readonly Call[];
  readonly properties: readonly AnyProperty[];
  /** Whether all disks may be restored from a backup, once. */
  readonly isRestored?: boolean;
  /** Further faults. */
  readonly faults?: Setup["faults"];
}

/** Default handlers that ignore the coordinator's indications. */
export const coordinatorIgnored: Record<keyof Coordinator["indications"], () => void> = {
  changed: () => undefined,
  progressed: () => undefined,
  connected: () => undefined,
  renewed: () => undefined,
  acquired: () => undefined,
  ended: () => undefined,
  outcome: () => undefined,
};

/** The step in which the leader counts the service time. */
export const countMs = 50;
const windowMs = 1_200;

/** The sizes of a run's store. */
interface Sizes {
  readonly layout: Layout;
  /** The most changes in a segment of the history. */
  readonly segmentChanges: number;
}

const usualSizes: Sizes = { layout: smallLayout, segmentChanges: 1 };

const drawSizes = (draw: Draw): Sizes =>
  hasTinyLimits(draw)
    ? { layout: drawTinyLayout(draw, smallLayout), segmentChanges: draw.pick("changes of a segment", [1, 2, 5]) }
    : usualSizes;

const machineOf = (rules: Partial<CoordinationRules>, limits: Clients["limits"], { layout, segmentChanges }: Sizes) => {
  const { graceMs, raisesRevisions } = { ...usageRules, ...rules };
  const bounds = {
    ttlMsMin: 1,
    graceMs: graceMs(countMs),
    changesMax: 6,
    retention: { revisions: 3 },
    eventsMax: 1,
    ...limits,
  };
  // A segment of the history holds a hundredth of `changesMax`. With a `retention`, that number limits nothing else.
  if (segmentChanges > 1) bounds.changesMax = 100 * segmentChanges;
  const machine = withFiles((volume): ReturnType<typeof storeOnVolume> => {
    const correct = storeOnVolume(volume, bounds, layout);
    const store = { ...correct, ...rules.machine?.(correct) };
    return {
      ...store,
      afterRestore(state, floor) {
        if (raisesRevisions()) store.afterRestore!(state, floor);
      },
    };
  });
  return machine as ReturnType<typeof storeMachine>;
};

/** The options that each run draws. */
interface Variant {
  readonly snapshotEvery: number;
  readonly spreadsQueries: boolean;
  readonly attemptsMax: number;
  readonly sizes: Sizes;
}

const usual: Variant = { snapshotEvery: 10, spreadsQueries: false, attemptsMax: 2, sizes: usualSizes };

const drawVariant = (draw: Draw): Variant => ({
  snapshotEvery: draw.pick("commands between two snapshots", [usual.snapshotEvery, 3, 40]),
  spreadsQueries: draw.chance("spreads queries", 0.3),
  attemptsMax: draw.pick("attempts of a link", [usual.attemptsMax, 12]),
  sizes: drawSizes(draw),
});

const processesOf = (
  rules: Partial<CoordinationRules>,
  about: Clients,
  { snapshotEvery, spreadsQueries, attemptsMax, sizes }: Variant,
): Setup["processes"] => {
  const { replicas, clients, clientOn, limits, slowdown } = about;
  const servers = Array.from({ length: replicas }, (_, node) => node);
  const nodes = Array.from({ length: clients }, (_, client) => replicas + client);
  const service = replicatedService(machineOf(rules, limits, sizes), {
    hashEvery: 4,
    replica: { snapshotEvery, countMs, holdMs: 300 * slowdown },
    rules: { ...rules, host: withIdOffset(rules.idOffset ?? usageRules.idOffset) },
    client: { ...clientTimes(slowdown), timeoutMs: 1_000 * slowdown, spreadsQueries },
  });
  const log = among(servers, raftLog({ rules, entriesKept: Math.ceil(snapshotEvery / 2) }, slowdown));
  const forwards = among(
    servers,
    sessions<ForwardMessage<StoreAnswer, StoreResult>>("forward", 50 * slowdown, attemptsMax),
  );
  const door = sessions<ServiceMessage<StoreAnswer, StoreQuery, StoreResult>>("service", 80 * slowdown, attemptsMax);
  return [
    ...servers.map((node) => ({
      name: `replica ${node + 1}`,
      stack: service.server(log, among([node, ...nodes], door), forwards),
    })),
    ...nodes.map((node, client) => ({
      name: `client ${client + 1}`,
      stack: clientOn(service.client(servers, among([...servers, node], door))),
    })),
  ];
};

/** Replicas of the store with a short history, and clients that run the production modules. */
export const coordinationSetup = (rules: Partial<CoordinationRules>, about: Clients): Setup => {
  const { replicas, clients, calls, properties, workMs, isRestored = false } = about;
  return {
    processes: processesOf(rules, about, usual),
    workload: (draw) =>
      Array.from({ length: clients }, (_, client) => ({ node: replicas + client, calls: calls(draw, client + 1) })),
    properties: [...properties, isRestored ? sameStateInEpoch() : at("replica.machine", sameStateAtIndex())],
    f: Math.floor((replicas - 1) / 2),
    faults: {
      ...reportingSpace,
      candidates: Array.from({ length: replicas }, (_, node) => node),
      crashes: 2,
      partitions: 3,
      pauses: 1,
      ...about.faults,
      ...(isRestored && { setBacks: 1, setBackRequest: "markRestored" }),
    },
    swarm: (draw) => ({
      processes: processesOf(rules, about, drawVariant(draw)),
      faults: { crashes: draw.pick("crashes", [2, 6]) },
    }),
    // Double the fault window if there is a restore. The restore should often happen while a lock is held, and
    // acquiring the first locks takes most of the usual window.
    windowMs: isRestored ? 2 * windowMs : windowMs,
    // Keep the liveness timeout short: an obligation that is never met counts as a violation only if eight of these
    // timeouts fit into the event limit.
    patienceMs: 2_500 + workMs,
    adversaryIn: "consensus/flp",
    dials: { gstMs: 300, boundFactorMax: 5 },
  };
};
