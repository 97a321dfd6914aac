import { newMeter } from "../../replication/apply/work.ts";
import { clientUrlsFeature } from "../../replication/client-urls.ts";
import { coordinationFeature, hashCostsFeature } from "../../replication/entry.ts";
import type { Volume } from "../../replication/files/volume.ts";
import { withFiles } from "../../replication/files/with-files.ts";
import type { MachineOnVolume, MachinePolicy, StateMachine, StateSize } from "../../replication/state-machine.ts";
import { stoppingOnFault } from "../../replication/stops-on-fault.ts";
import { acceptHashCosts, endTokens, storeAccess } from "../auth/store-access.ts";
import { defaultLayout, type Layout } from "../backend/layout.ts";
import type { Disk } from "../backend/stream.ts";
import { checkRetention } from "../check-retention.ts";
import { type AnyCommand, type AnyQuery, type AnyResult, etcdTtlMs, hasEpoch, isEtcd } from "../etcd/dialect.ts";
import type { EtcdAnswer, EtcdOperation } from "../etcd/etcd-types.ts";
import { emptyHistory, type Policy } from "../history/history.ts";
import { policyOf } from "../history/retention.ts";
import { sharedChanges } from "../history/shared-changes.ts";
import { adoptPolicy, applyCoordination, enableCoordination, passTime, restartAbove } from "../leases/coordination.ts";
import {
  type CoordinationLimits,
  coordinationLimits,
  type StoreAnswer,
  type StoreCommand,
  type StoreQuery,
  type StoreResult,
} from "../leases/coordination-types.ts";
import { nextExpiryMs } from "../leases/leases.ts";
import { checkpointBytes, checkpointingOf } from "../snapshots/checkpoint.ts";
import { portableSlicing } from "../snapshots/portable.ts";
import { watchPolling } from "../watch/watch-polling.ts";
import { clean } from "./cleaning.ts";
import { isCoordinationCommand, isEtcdCoordinationCommand } from "./command-shape.ts";
import { joinParts } from "./join-parts.ts";
import { chargedBytes, emptyStore, indexBytes, type KeyValueState, storeHash } from "./key-value-state.ts";
import {
  type KeyValueAnswer,
  type KeyValueLimits,
  type KeyValueOperation,
  type KeyValueResult,
  keyValueLimits,
  type RangeRequest,
} from "./key-value-types.ts";
import { partOf, resultOf } from "./queries.ts";
import { visitWork } from "./range.ts";
import { refusal } from "./refusal.ts";
import { usesReserve } from "./reserved-commands.ts";
import { applyOperation, applyPut, type CommandContext } from "./transaction.ts";
import { proceed } from "./unfinished.ts";

type Limits = KeyValueLimits & CoordinationLimits;

const sizeOf = (state: KeyValueState, bytesMax: number): StateSize => {
  const { root, revision, history, coordination, values } = state;
  return {
    entries: root.size,
    bytes: chargedBytes(state),
    bytesMax,
    counts: {
      revision,
      oldestRevision: Math.max(1, Math.min(revision, history?.oldest ?? revision)),
      historyChanges: history?.changes ?? 0,
      historyBytes: history?.bytes ?? 0,
      leases: coordination?.leases.ttlMs.size ?? 0,
      tombstones: history?.tombstones.size ?? 0,
      valueFileBytes: values.bytes,
      indexBytes: indexBytes(state),
      accessControl: Number(storeAccess.isEnabled(state)),
    },
  };
};

type StoreOnVolume = MachineOnVolume<KeyValueState, AnyCommand, EtcdAnswer, AnyQuery, AnyResult>;

/** The bounds of a time to live depend on the command, and on whether it comes before the first epoch. */
const leaseLimits = (bounds: Limits, given: Partial<Limits>, context: CommandContext): Limits => {
  if (context.isEtcd)
    return { ...bounds, ttlMsMin: given.ttlMsMin ?? etcdTtlMs.min, ttlMsMax: given.ttlMsMax ?? etcdTtlMs.max };
  return context.isMetered ? bounds : { ...bounds, ttlMsMax: given.ttlMsMax ?? 86_400_000 };
};

const storePolicy = (bounds: Limits): MachinePolicy<KeyValueState> => ({
  propose: ({ hasFiles, memoryBytes }) => ({
    ...policyOf(bounds.retention, hasFiles),
    ...(memoryBytes && { indexBytesMax: memoryBytes }),
  }),
  adopt: (state, policy, timeMs) => adoptPolicy(state, policy as Policy, timeMs),
});

/** The store on the files of one replica. */
export const storeOnVolume = (
  volume: Volume,
  limits: Partial<Limits>,
  layout: Layout = defaultLayout,
): StoreOnVolume => {
  checkRetention(limits);
  const bounds: Limits = { ...keyValueLimits, ...coordinationLimits, ...limits };
  const disk: Disk = { ...layout, volume };
  const { treeLimits } = layout;
  const reader = { disk, limits: bounds, changesAfter: sharedChanges(disk, bounds.eventsMax) };
  return {
    ...stoppingOnFault,
    name: "key-value store",
    version: 2,
    answersArePlain: true,
    keepsNoBytes: true,
    setting: bounds.storeBytesMax,
    init: () => Object.assign(emptyStore(emptyHistory(bounds)), treeLimits && { treeLimits }),
    enable(state, feature) {
      if (feature === coordinationFeature) enableCoordination(state);
      if (feature === hashCostsFeature) acceptHashCosts(state);
    },
    policy: storePolicy(bounds),
    // Requests about users and roles have types of their own, which the other code of the store never sees.
    access: storeAccess as NonNullable<StoreOnVolume["access"]>,
    isKeepAlive: (command) => command?.kind === "renew" || command?.kind === "grant",
    usesReserve,
    afterRestore(state, floor) {
      restartAbove(state, floor);
      endTokens(state);
    },
    passTime,
    dueMs: ({ coordination }) => (coordination === null ? Number.MAX_SAFE_INTEGER : nextExpiryMs(coordination.leases)),
    apply(state, command, { setting: storeBytesMax = bounds.storeBytesMax, meter, idOffset = 0, features }) {
      const isMetered = meter !== undefined;
      const context = {
        disk,
        limits: bounds,
        storeBytesMax,
        meter: meter ?? newMeter(),
        isMetered,
        isEtcd: isEtcd(command),
        admitsCompactor: features?.includes(clientUrlsFeature) === true,
      };
      context.meter.spent += visitWork;
      // Before the first epoch, a command in etcd's dialect changes nothing.
      if (context.isEtcd && !(isMetered && hasEpoch(state))) return refusal(state, "not upgraded");
      if (command?.kind === "put") return applyPut(state, command, context);
      const isCoordination = context.isEtcd ? isEtcdCoordinationCommand : isCoordinationCommand;
      if (state.coordination !== null && isCoordination(command))
        return applyCoordination(state, command, leaseLimits(bounds, limits, context), idOffset);
      return applyOperation(state, command as EtcdOperation, context);
    },
    proceed: (state, meter) => proceed(state, disk, meter),
    query: (state, query) => resultOf(state, query, reader),
    parts: { part: (state, query, cursor) => partOf(state, query, cursor, reader), join: joinParts },
    polling: watchPolling(disk),
    slicing: portableSlicing(disk),
    checkpointing: checkpointingOf(layout),
    maintain: (state, roomBytes) => clean(state, disk, roomBytes),
    checkpointBytes,
    size: (state) => sizeOf(state, bounds.storeBytesMax),
    hash: storeHash,
  };
};

/** `keyValueMachine`, with types that include the commands and queries on leases and on the history. */
export const storeMachine = (
  limits: Partial<Limits> = {},
): StateMachine<KeyValueState, StoreCommand, StoreAnswer, StoreQuery, StoreResult> =>
  // The cast is safe: native requests never get the answers of etcd's dialect.
  withFiles((volume) => storeOnVolume(volume, limits)) as ReturnType<typeof storeMachine>;

/**
 * A key-value store with revisions, as a state machine. It offers put, delete, ranges in byte order, and transactions
 * that choose a branch by comparisons. Commands and revisions follow etcd. On a Raft replica, its values and history are
 * in files and only its keys are in memory. A copy with other members, as in `{ ...keyValueMachine(), apply }`, keeps
 * everything in memory.
 */
export const keyValueMachine = (
  limits: Partial<KeyValueLimits & CoordinationLimits> = {},
): StateMachine<KeyValueState, KeyValueOperation, KeyValueAnswer, RangeRequest, KeyValueResult> =>
  // Key-value operations and ranges never produce the other kinds of answers.
  storeMachine(limits) as ReturnType<typeof keyValueMachine>;
