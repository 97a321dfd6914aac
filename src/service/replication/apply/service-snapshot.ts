import type { FileHead } from "../../../model/files/checked-file.ts";
import { clone } from "../../../model/index.ts";
import type { ClientUrls } from "../client-urls.ts";
import type { MemberAddress } from "../entry.ts";
import type { FileTable, Pin } from "../files/file-table.ts";
import { plainBytes } from "../plain-bytes.ts";
import { type ClientSession, type ClientSessions, copySessions } from "../sessions/client-sessions.ts";
import { type Slicing, synchronous } from "../state-machine.ts";
import type { Timeline } from "../timeline.ts";
import { type Changes, type Handles, noHandles } from "../transactions/changes.ts";
import type { Transactions } from "../transactions/decision.ts";
import { buildWithDraft } from "../transactions/draft.ts";
import { isComplete, type StateView, sliceOf, viewOf } from "../transactions/state-view.ts";

/** The replicated state of a service. `data` is the state of the state machine. */
export interface ServiceData<State, Answer> {
  data: State;
  sessions: ClientSessions<Answer>;
  /** The addresses of members that have joined or moved since the cluster was created. */
  addresses: Map<number, MemberAddress>;
  /** The service time. */
  timeMs: number;
  /** Null until the first epoch. */
  timeline: Timeline | null;
  /** The members' etcd URLs. Absent until the log records them. */
  urls?: ClientUrls;
  /** Absent while replicas execute the commands. */
  transactions?: Transactions;
}

/** A chunk of a snapshot. The header (`service`) comes first, then the sessions, then the state machine's chunks. */
export type SnapshotChunk =
  | {
      readonly kind: "service";
      readonly machine: string;
      readonly version: number;
      readonly timeMs: number;
      readonly addresses: ReadonlyMap<number, MemberAddress>;
      readonly timeline?: Timeline;
      readonly urls?: ClientUrls;
      /** If present, the state follows as `changes`. */
      readonly transactions?: Transactions;
      /** The state machine's chunks refer to files. */
      readonly isCheckpoint?: true;
    }
  | { readonly kind: "sessions"; readonly sessions: ClientSessions<unknown> }
  | { readonly kind: "machine"; readonly chunk: unknown }
  | { readonly kind: "changes"; readonly changes: Changes };

/** The files of a checkpoint in progress. */
export interface Checkpoint {
  /**
   * The files as they were when the checkpoint began, plus what its chunks have written. What later commands append is
   * left out.
   */
  readonly heads: Map<number, FileHead>;
  /** The checkpoint's last chunk, and the number of the sync that this chunk waits for. */
  last: { readonly number: number; readonly chunk: SnapshotChunk; readonly sync: number } | null;
}

/** A snapshot in progress: an immutable view of the state, and the position of the next chunk. */
export interface OutgoingSnapshot<State> extends ServiceData<State, unknown> {
  readonly index: number;
  number: number;
  /** The cursor of the state machine's next chunk. */
  cursor: string | null;
  /** For a state that runs in transactions, in place of `data` and `cursor`. */
  readonly view?: StateView;
  readonly pin?: Pin;
  readonly checkpoint?: Checkpoint;
}

/** A snapshot that is being restored. The old state stays in use until the last chunk has arrived. */
export interface IncomingSnapshot<State, Answer> extends ServiceData<State, Answer> {
  readonly version: number;
  /** For a state that runs in transactions. */
  readonly handles?: Handles;
  readonly table?: FileTable;
  readonly isCheckpoint?: true;
}

/** The name and version of a state machine. */
interface MachineVersion {
  readonly name: string;
  readonly version: number;
}

/** Approximate number of cached answers in one chunk. */
const endsPerChunk = 1_000;
/**
 * Approximate bytes of cached answers in one chunk. Without this limit, large answers would exceed the message size.
 */
const bytesPerChunk = 1_048_576;

/** A frozen state is saved like any other that replicas have executed. Only a backup does that. */
const viewedData = <State>(
  { data, transactions }: ServiceData<State, unknown>,
  slicing: Slicing<State>,
): Pick<OutgoingSnapshot<State>, "data" | "view" | "transactions"> =>
  transactions === undefined || transactions.version === null
    ? { data: synchronous("slicing.view", slicing.view(data)) }
    : { data: null as State, view: viewOf(data as object), transactions };

/** Starts a snapshot of the current state. */
export const takeSnapshot = <State>(
  service: ServiceData<State, unknown>,
  index: number,
  slicing: Slicing<State>,
): OutgoingSnapshot<State> => ({
  index,
  ...viewedData(service, slicing),
  sessions: copySessions(service.sessions),
  addresses: new Map(service.addresses),
  timeMs: service.timeMs,
  timeline: service.timeline,
  ...(service.urls && { urls: service.urls }),
  number: 0,
  cursor: null,
});

/** Removes and returns the sessions for the next chunk. */
const takeSessionChunk = (sessions: ClientSessions<unknown>): ClientSessions<unknown> => {
  const some: Map<number, ClientSession<unknown>> = new Map();
  let ends = 0;
  let bytes = 0;
  for (const [number, session] of sessions) {
    if (ends >= endsPerChunk || bytes >= bytesPerChunk) break;
    some.set(number, session);
    sessions.delete(number);
    ends += 1 + session.ends.size;
    bytes += plainBytes(session.ends);
  }
  return some;
};

/** The next chunk of a snapshot, and whether it is the last one. */
export interface NextChunk {
  readonly chunk: SnapshotChunk;
  readonly isLast: boolean;
}

export const nextChunk = <State>(
  taking: OutgoingSnapshot<State>,
  slicing: Slicing<State>,
  { name, version }: MachineVersion,
): NextChunk => {
  const { sessions, addresses, timeMs, timeline, urls, checkpoint, transactions, view } = taking;
  taking.number++;
  if (taking.number === 1)
    return {
      chunk: {
        kind: "service",
        machine: name,
        version: transactions?.version ?? version,
        timeMs,
        addresses,
        ...(timeline && { timeline }),
        ...(urls && { urls }),
        ...(transactions && { transactions }),
        ...(checkpoint && { isCheckpoint: true }),
      },
      isLast: false,
    };
  if (sessions.size > 0) return { chunk: { kind: "sessions", sessions: takeSessionChunk(sessions) }, isLast: false };
  if (view !== undefined) return { chunk: { kind: "changes", changes: sliceOf(view) }, isLast: isComplete(view) };
  const { chunk, next } = synchronous("slicing.slice", slicing.slice(taking.data, taking.cursor));
  taking.cursor = next;
  return { chunk: { kind: "machine", chunk }, isLast: next === null };
};

/** Thrown if a snapshot belongs to another state machine, or to a newer version than this replica runs. */
export class SnapshotVersionError extends Error {
  override readonly name: string = "SnapshotVersionError";
  /** Identifies this class where `instanceof` can't, for example across workers. */
  readonly code: "SNAPSHOT_VERSION" = "SNAPSHOT_VERSION";
}

/** Starts a restore from the header of a snapshot. @throws SnapshotVersionError. */
export const beginRestore = <State, Answer>(
  chunk: SnapshotChunk & { readonly kind: "service" },
  { name, version }: MachineVersion,
  data: State,
): IncomingSnapshot<State, Answer> => {
  // A replica can follow a state that runs in transactions without understanding it.
  if (chunk.machine !== name || (chunk.version > version && chunk.transactions === undefined))
    throw new SnapshotVersionError(
      `the snapshot is of ${chunk.machine}, version ${chunk.version}; this replica runs ${name}, version ${version}: ` +
        "start it with the program that the other replicas run",
    );
  const { timeMs, addresses, timeline = null, urls, isCheckpoint, transactions } = chunk;
  return {
    data,
    sessions: new Map(),
    addresses: new Map(addresses),
    timeMs,
    timeline,
    ...(urls && { urls }),
    version: chunk.version,
    ...(transactions && { transactions, handles: noHandles() }),
    ...(isCheckpoint && { isCheckpoint }),
  };
};

/** Adds a chunk that follows the header. */
export const addChunk = <State, Answer>(
  incoming: IncomingSnapshot<State, Answer>,
  chunk: Exclude<SnapshotChunk, { readonly kind: "service" }>,
  slicing: Slicing<State>,
): void => {
  // The log keeps the chunk to send it to other replicas, so the state gets copies.
  if (chunk.kind === "changes") {
    buildWithDraft(incoming.handles!, chunk.changes);
    incoming.data = incoming.handles!.found[0] as State;
  } else if (chunk.kind === "machine")
    incoming.data = synchronous(
      "slicing.restore",
      slicing.restore(incoming.data, clone(chunk.chunk), incoming.version),
    );
  else
    for (const [number, session] of copySessions(chunk.sessions as ClientSessions<Answer>))
      incoming.sessions.set(number, session);
};
