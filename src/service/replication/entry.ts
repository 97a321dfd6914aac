import { decodeWithin } from "../../model/index.ts";
import type { Principal } from "./access-control.ts";
import { type ClientUrls, clientUrlsFeature } from "./client-urls.ts";
import type { CommandFailure } from "./outcome.ts";
import type { CommandEnd } from "./sessions/client-sessions.ts";
import { type Epoch, epochsFeature, type Timeline } from "./timeline.ts";
import { type BaseSlice, type Decision, transactionsFeature } from "./transactions/decision.ts";

/** The addresses of a member, in the format of its host. */
export interface MemberAddress {
  /** For other members. */
  readonly peer: string;
  /** For clients. */
  readonly client: string;
}

/**
 * Commands of one session with consecutive sequence numbers, starting at `first`. The client encodes them once. The
 * network, the log and the disk carry the bytes unchanged, and replicas decode them only to apply them.
 */
export interface CommandRun {
  readonly session: number;
  /** The client needs no more answers for sequence numbers below this one. */
  readonly doneBelow: number;
  readonly first: number;
  readonly count: number;
  /** The encoded array of commands. */
  readonly commands: Uint8Array;
  /** Added by the leader, never by a client. */
  readonly principal?: Principal;
}

/** An entry of the service's log. `timeMs` is the service time, which the leader counts. */
export type Entry =
  /** Opens a session. Its id is the index of this entry plus the offset of the epoch. */
  | { readonly kind: "open"; readonly timeMs: number; readonly principal?: Principal }
  /** A batch of commands from any number of clients, in order of arrival. */
  | {
      readonly kind: "execute";
      readonly timeMs: number;
      readonly runs: readonly CommandRun[];
      /** The leader's `setting`. Absent if the leader logged none. */
      readonly setting?: number;
    }
  /** Ends a session. If a principal is given, the session must belong to it. An eviction has no principal. */
  | { readonly kind: "close"; readonly timeMs: number; readonly session: number; readonly principal?: Principal }
  /** Sets the addresses of a member. Null removes them. */
  | {
      readonly kind: "address";
      readonly timeMs: number;
      readonly member: number;
      readonly address: MemberAddress | null;
    }
  /** Sets the URLs at which members serve etcd's API. */
  | { readonly kind: "urls"; readonly timeMs: number; readonly changed: ClientUrls }
  | ({ readonly kind: "epoch"; readonly timeMs: number } & Epoch)
  /** Only advances the service time. */
  | { readonly kind: "pass"; readonly timeMs: number }
  /** Enables a feature of the state machine that every member supports. */
  | { readonly kind: "enable"; readonly timeMs: number; readonly feature: string }
  /** From here on, replicas run no code of the state machine with this name when they apply an entry. */
  | { readonly kind: "freeze"; readonly timeMs: number; readonly machine: string }
  | ({ readonly kind: "base"; readonly timeMs: number } & BaseSlice)
  | DecisionEntry;

/** What a leader's transaction has done. */
export type DecisionEntry = { readonly kind: "decision"; readonly timeMs: number } & Decision;

/** The feature that adds leases and a change history to the key-value store. */
export const coordinationFeature = "coordination";

/** The feature with which the key-value store accepts password hashes that record their cost. */
export const hashCostsFeature = "hash costs";

/** The feature that lets snapshots refer to files. */
const checkpointsFeature = "checkpoints";

/** The feature with which a checkpoint may lack the tombstones of a compacted revision. */
const spaceReportsFeature = "space reports";

/**
 * Announced by a replica whose state machine keeps its data in files. Unlike other features, this depends on the state
 * machine, not on the release.
 */
export const keepsFilesFeature = "keeps files";

/**
 * For each kind of entry, the feature that a replica needs to apply it, or null if every release can. A release without
 * the feature would skip the entry and diverge.
 */
const entryFeatures: { readonly [K in Entry["kind"]]: string | null } = {
  open: null,
  execute: null,
  close: null,
  address: null,
  pass: null,
  epoch: epochsFeature,
  urls: clientUrlsFeature,
  enable: coordinationFeature,
  freeze: transactionsFeature,
  base: transactionsFeature,
  decision: transactionsFeature,
};

/** Whether this release can apply an entry. */
export const isKnownEntry = ({ kind }: Entry): boolean => Object.hasOwn(entryFeatures, kind);

/** A value on a replica's disk: a log entry or a snapshot chunk. */
interface StoredValue {
  readonly kind?: unknown;
  readonly command?: Entry;
  readonly chunk?: {
    readonly kind?: unknown;
    readonly chunk?: unknown;
    readonly timeline?: Timeline;
    readonly urls?: ClientUrls;
    readonly isCheckpoint?: true;
    readonly transactions?: unknown;
  };
}

/** The chunk with the store's small fields, in a checkpoint and in a portable snapshot. */
interface StoreHead {
  readonly numbers?: { readonly hasHashCosts?: true } | null;
  readonly coordination?: StoreHead | null;
}

const hasHashCosts = (chunk: StoreHead): boolean => (chunk.coordination ?? chunk).numbers?.hasHashCosts === true;

/** The feature that a release needs to read a stored value, or undefined if every release can. */
export const featureOfStored = (value: unknown): string | undefined => {
  const { kind, command, chunk } = (value ?? {}) as StoredValue;
  if (command?.kind === "enable" && command.feature === hashCostsFeature) return hashCostsFeature;
  // Raft stores a snapshot chunk in the field `chunk`, beside its checksum.
  if (chunk?.transactions !== undefined) return transactionsFeature;
  if (chunk?.kind === "machine" && hasHashCosts(Object(chunk.chunk))) return hashCostsFeature;
  if (chunk?.kind === "machine" && Object.hasOwn(Object(chunk.chunk), "coordination")) return coordinationFeature;
  // Only one feature is returned, so test for the newest first: every release with this feature also has the next two.
  if (chunk?.urls !== undefined) return clientUrlsFeature;
  if (chunk?.kind === "machine" && Object(Object(chunk.chunk).history).prunedThrough > 0) return spaceReportsFeature;
  if (chunk?.isCheckpoint === true) return checkpointsFeature;
  if (chunk?.timeline !== undefined) return epochsFeature;
  return kind === "command" && command !== undefined ? (entryFeatures[command.kind] ?? undefined) : undefined;
};

/** If a stored value records a restore from a backup, returns that restore's `floor`. Otherwise returns 0. */
export const floorOfStored = (value: unknown): number => {
  const { command, chunk } = (value ?? {}) as StoredValue;
  return (command?.kind === "epoch" ? command.restore : chunk?.timeline)?.floor ?? 0;
};

export type { CommandEnd };

/** The outcomes of the commands of a run, in order. */
export interface RunEnd<Answer> {
  readonly ends: readonly CommandEnd<Answer>[];
  /** Positions in the run of the duplicates: commands that an earlier entry has already applied. */
  readonly again: readonly number[];
}

/** The outcome of applying an entry. */
export type End<Answer> =
  | { readonly kind: "opened"; readonly session: number }
  /** `silent` lists the idle sessions that may be evicted, least recently active first. */
  | { readonly kind: "refused"; readonly why: CommandFailure; readonly silent: readonly number[] }
  | { readonly kind: "executed"; readonly runs: readonly RunEnd<Answer>[] }
  | { readonly kind: "done" };

/**
 * Decodes the commands of a run. Returns null if the bytes are malformed, which every replica decides alike. With
 * `share`, byte arrays in the commands are views into the run instead of copies.
 */
export const commandsOf = <Command>(
  { count, commands: bytes }: CommandRun,
  share = false,
  decode: typeof decodeWithin = decodeWithin,
): readonly Command[] | null => {
  let commands: unknown;
  try {
    commands = decode(bytes, 0, bytes.length, share);
  } catch {
    return null;
  }
  return Array.isArray(commands) && commands.length === count ? commands : null;
};
