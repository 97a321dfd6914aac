import { type AnyProperty, at } from "../../../check/index.ts";
import { type AnyBound, among, type Bound, stack } from "../../../model/index.ts";
import { coordinationFeature } from "../../../replication/entry.ts";
import { raftLog, sessions } from "../../../replication/replicate.ts";
import { replicatedService } from "../../../replication/replicated-service.ts";
import type { ServiceMessage } from "../../../replication/service-messages.ts";
import { withIdOffset } from "../../../replication/verification/faulty-replicas.ts";
import { sameStateAtIndex } from "../../../replication/verification/properties.ts";
import { wrappedMachine } from "../../../replication/wrapped-machine.ts";
import type { Call, Draw, Setup } from "../../../simulate/index.ts";
import { coordinator } from "../../coordinator/coordinator.ts";
import type { Coordinator } from "../../coordinator/coordinator-port.ts";
import type { CoordinatorRules } from "../../coordinator/coordinator-state.ts";
import {
  type KeyValueCompare,
  type StoreAnswer,
  type StoreQuery,
  type StoreResult,
  storeMachine,
} from "../../index.ts";
import { sameStateInEpoch } from "./restore-properties.ts";

/** All rules of these scenarios. */
export type CoordinationRules = CoordinatorRules & UsageRules;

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
  readonly clientOn: (coordinator: Bound<Coordinator>) => AnyBound;
  readonly calls: (draw: Draw, client: number) => readonly Call[];
  readonly properties: readonly AnyProperty[];
  /** Whether all disks may be restored from a backup, once. */
  readonly isRestored?: boolean;
}

/** Default handlers that ignore the coordinator's indications. */
export const coordinatorIgnored: Record<keyof Coordinator["indications"], () => void> = {
  changed: () => undefined,
  renewed: () => undefined,
  acquired: () => undefined,
  ended: () => undefined,
  outcome: () => undefined,
};

const countMs = 50;
const snapshotEvery = 10;
const windowMs = 1_200;

/** Replicas of the store with a short history, and clients that run the production modules. */
export const coordinationSetup = (
  rules: Partial<CoordinationRules>,
  { replicas, clients, clientOn, calls, properties, isRestored = false }: Clients,
): Setup => {
  const servers = Array.from({ length: replicas }, (_, node) => node);
  const { graceMs, idOffset, raisesRevisions } = { ...usageRules, ...rules };
  const store = storeMachine({
    ttlMsMin: 1,
    graceMs: graceMs(countMs),
    changesMax: 6,
    eventsMax: 1,
  });
  const machine = wrappedMachine(store, {
    init() {
      const state = store.init();
      store.enable!(state, coordinationFeature);
      return state;
    },
    afterRestore(state, floor) {
      if (raisesRevisions()) store.afterRestore!(state, floor);
    },
  });
  const service = replicatedService(machine, {
    hashEvery: 4,
    replica: { snapshotEvery, countMs, holdMs: 300, ...(isRestored && { epochs: "always" }) },
    rules: { host: withIdOffset(idOffset) },
    client: { timeoutMs: 1_000, retryMs: { from: 60, to: 90 } },
  });
  const log = among(servers, raftLog({}, snapshotEvery, undefined));
  const door = sessions<ServiceMessage<StoreAnswer, StoreQuery, StoreResult>>("service", 80);
  const nodes = Array.from({ length: clients }, (_, client) => servers.length + client);
  return {
    processes: [
      ...servers.map((node) => ({
        name: `replica ${node + 1}`,
        stack: service.server(log, among([node, ...nodes], door)),
      })),
      ...nodes.map((node, client) => ({
        name: `client ${client + 1}`,
        stack: clientOn(stack(coordinator(rules), { store: service.client(servers, among([...servers, node], door)) })),
      })),
    ],
    workload: (draw) =>
      nodes.map((node, client) => ({
        node,
        calls: calls(draw, client + 1).map((call) => ({ ...call, until: ["done"] })),
      })),
    properties: [...properties, isRestored ? sameStateInEpoch() : at("replica.machine", sameStateAtIndex())],
    f: Math.floor((replicas - 1) / 2),
    faults: {
      candidates: servers,
      crashes: 2,
      partitions: 3,
      pauses: 1,
      ...(isRestored && { setBacks: 1, setBackRequest: "markRestored" }),
    },
    windowMs,
    adversaryIn: "consensus/flp",
    dials: { gstMs: 300, boundFactorMax: 5 },
  };
};
