import { decodeWithin } from "../model/index.ts";
import type { CommandFailure } from "./outcome.ts";
import type { Remembered } from "./sessions/client-sessions.ts";
import { type Epoch, epochsFeature, type Timeline } from "./timeline.ts";

/** Where a member of a service is reached, as its host writes addresses. */
export interface MemberAddress {
  /** By the other members. */
  readonly peer: string;
  /** By clients. */
  readonly client: string;
}

/**
 * Commands of one session that follow each other, as the client made them: the numbers are `first` and those after it.
 * The client encodes the commands once; connections, the log and the disk carry the bytes as they are, and a replica
 * looks at them when they have their turn.
 */
export interface CommandRun {
  readonly session: number;
  /** The client has the answers to all commands below this one. */
  readonly doneBelow: number;
  readonly first: number;
  readonly count: number;
  /** The encoding of the array of the commands. */
  readonly commands: Uint8Array;
}

/** What lies in the log of a service. Each entry carries the service's time, which the leader counted. */
export type Entry =
  /** A client opens a session; its number is the index of this entry plus the offset of the epoch. */
  | { readonly kind: "open"; readonly timeMs: number }
  /** What clients sent while the leader was busy with other things, in the order in which it came. */
  | {
      readonly kind: "execute";
      readonly timeMs: number;
      readonly runs: readonly CommandRun[];
      /** The setting of the machine at the leader; absent where the machine has none, or an older version wrote the entry. */
      readonly setting?: number;
    }
  | { readonly kind: "close"; readonly timeMs: number; readonly session: number }
  /** Where a member is reached from now on; null where it is gone. */
  | {
      readonly kind: "address";
      readonly timeMs: number;
      readonly member: number;
      readonly address: MemberAddress | null;
    }
  | ({ readonly kind: "epoch"; readonly timeMs: number } & Epoch)
  /** Nothing but time passes. */
  | { readonly kind: "pass"; readonly timeMs: number }
  /** Every member knows a feature of the machine, which may be used from here on. */
  | { readonly kind: "enable"; readonly timeMs: number; readonly feature: string };

/** The feature of the key-value store that it has leases and remembers its changes. */
export const coordinationFeature = "coordination";

/**
 * The feature that a replica must know to apply an entry, by kind; null where the first release can. A release without it
 * would skip the entry, and its state would differ from then on.
 */
const entryFeatures: { readonly [K in Entry["kind"]]: string | null } = {
  open: null,
  execute: null,
  close: null,
  address: null,
  pass: null,
  epoch: epochsFeature,
  enable: coordinationFeature,
};

/** Whether this release can apply an entry. */
export const isKnownEntry = ({ kind }: Entry): boolean => Object.hasOwn(entryFeatures, kind);

/** What a replica stores: an entry of the log, or a part of a snapshot. */
interface StoredValue {
  readonly kind?: unknown;
  readonly command?: Entry;
  readonly chunk?: { readonly kind?: unknown; readonly chunk?: unknown; readonly timeline?: Timeline };
}

/** The feature that a release must know to read a value that a replica stores; undefined where the first release can. */
export const featureOfStored = (value: unknown): string | undefined => {
  const { kind, command, chunk } = (value ?? {}) as StoredValue;
  // A part of a snapshot, with its checksum.
  if (chunk?.kind === "machine" && Object.hasOwn(Object(chunk.chunk), "coordination")) return coordinationFeature;
  if (chunk?.timeline !== undefined) return epochsFeature;
  return kind === "command" && command !== undefined ? (entryFeatures[command.kind] ?? undefined) : undefined;
};

/** The floor of the restore that a stored value records; 0 if it records none. */
export const floorOfStored = (value: unknown): number => {
  const { command, chunk } = (value ?? {}) as StoredValue;
  return (command?.kind === "epoch" ? command.restore : chunk?.timeline)?.floor ?? 0;
};

/** What came of one command: what is remembered of its turn, or that this copy of it has none and never will. */
export type CommandEnd<Answer> = Remembered<Answer> | { readonly kind: "refused"; readonly why: CommandFailure };

/** What came of the commands of a run, in their order. */
export interface RunEnd<Answer> {
  readonly ends: readonly CommandEnd<Answer>[];
  /** Which of them had their turn at an earlier entry, by their place in the run. */
  readonly again: readonly number[];
}

/** What came of an entry. */
export type End<Answer> =
  | { readonly kind: "opened"; readonly session: number }
  /** `silent`: sessions that can make room, the one that was silent for longest first. */
  | { readonly kind: "refused"; readonly why: CommandFailure; readonly silent: readonly number[] }
  | { readonly kind: "executed"; readonly runs: readonly RunEnd<Answer>[] }
  | { readonly kind: "done" };

/**
 * The commands of a run; null where the bytes are not what a client's module writes. Every replica sees the same bytes,
 * so they all find the same. With `share` bytes in the commands are views of those of the run.
 */
export const commandsOf = <Command>(
  { count, commands: bytes }: CommandRun,
  share = false,
): readonly Command[] | null => {
  let commands: unknown;
  try {
    commands = decodeWithin(bytes, 0, bytes.length, share);
  } catch {
    return null;
  }
  return Array.isArray(commands) && commands.length === count ? commands : null;
};
