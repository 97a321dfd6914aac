import type { ErasedModule } from "../../../model/index.ts";
import type { Configuration } from "../../../service/consensus/raft/configuration.ts";
import type { RaftMessage } from "../../../service/consensus/raft/messages.ts";
import type { RaftIO, RaftState, StoredSnapshot } from "../../../service/consensus/raft/raft-state.ts";

/** A known bug of a Raft server that isn't a changed rule: takes the correct module and returns a faulty one. */
export type Fault = (server: ErasedModule) => ErasedModule;

type Handler = (s: RaftState, io: RaftIO, ...args: readonly never[]) => void;

/** A fault applied after a handler. `before` is what was recorded before the handler ran. */
type Afterwards<T> = (s: RaftState, io: RaftIO, before: T) => void;

const handlerOf = (server: ErasedModule, table: string, name: string): Handler =>
  server.upon[table]![name] as unknown as Handler;

/** Replaces one handler and keeps all others. */
const changing = (server: ErasedModule, table: string, name: string, handler: Handler): ErasedModule => ({
  ...server,
  upon: { ...server.upon, [table]: { ...server.upon[table], [name]: handler as never } },
});

const afterHandler =
  <T>(table: string, name: string, find: (s: RaftState, io: RaftIO) => T, afterwards: Afterwards<T>): Fault =>
  (server) => {
    const handler = handlerOf(server, table, name);
    return changing(server, table, name, (s, io, ...args) => {
      const before = find(s, io);
      handler(s, io, ...args);
      afterwards(s, io, before);
    });
  };

const inForce = (s: RaftState): Configuration => s.configurations[s.configurations.length - 1]!.configuration;

const snapshotOf = (_s: RaftState, io: RaftIO): StoredSnapshot | null => io.disk.snapshot.value;

/** A server that restarts under its old id with an empty disk. */
export const forgetsAtRestart: Fault = (server) => ({
  ...server,
  start(state, host) {
    const { incarnation, disk } = host as RaftIO;
    if (incarnation > 0) {
      disk.termAndVote.set({ term: 0, votedFor: null });
      disk.entries.cutFrom(disk.entries.first);
    }
    server.start?.(state, host);
  },
});

/**
 * A restarted server uses the configuration file, in which all members vote, instead of its snapshot's configuration.
 */
export const votersOfFileAtRestart: Fault = (server) => ({
  ...server,
  start(state, host) {
    server.start?.(state, host);
    const s = state as RaftState;
    const { incarnation, nodes } = host as RaftIO;
    if (incarnation === 0 || s.lastIncludedIndex === 0) return;
    const configuration = { voters: nodes, votersOutgoing: [], learners: [] };
    s.configurations = [{ index: s.lastIncludedIndex, configuration }, ...s.configurations.slice(1)];
  },
});

/**
 * A snapshot stores the latest configuration instead of the one at its index. The latest configuration may come after
 * that index in the log, and may still be rolled back.
 */
export const snapshotHasPresentMembers: Fault = afterHandler("request", "saveSnapshot", snapshotOf, (s, io, before) => {
  const saved = snapshotOf(s, io);
  if (saved === null || saved === before) return;
  io.disk.snapshot.set({ ...saved, head: { ...saved.head, configuration: inForce(s) } });
});

/** A server that installs a snapshot keeps its old configuration. */
export const keepsMembersAtInstall: Fault = afterHandler(
  "sessions",
  "deliver",
  (s, io) => ({ snapshot: snapshotOf(s, io), members: inForce(s) }),
  (s, io, { snapshot, members }) => {
    if (snapshotOf(s, io) === snapshot) return;
    s.configurations = [{ index: s.lastIncludedIndex, configuration: members }];
  },
);

type Message = RaftMessage<unknown, unknown>;

type Delivery = (s: RaftState, io: RaftIO, from: number, message: Message) => void;

/** Changes what a server does with a message. */
const delivering =
  (change: (deliver: Delivery) => Delivery): Fault =>
  (server) => {
    const deliver = handlerOf(server, "sessions", "deliver") as unknown as Delivery;
    return changing(server, "sessions", "deliver", change(deliver) as unknown as Handler);
  };

/** A fault in how a message is interpreted. */
const misreading = (read: (s: RaftState, message: Message, io: RaftIO) => Message): Fault =>
  delivering(
    (deliver) =>
      (s, io, from, message): void =>
        deliver(s, io, from, read(s, message, io)),
  );

/** Any reply of a follower confirms all waiting reads, whichever request it answers. */
export const anyAnswerConfirmsReads: Fault = misreading((s, message) =>
  message.kind === "AppendEntriesReply" && s.leading !== null ? { ...message, round: s.leading.round } : message,
);

/** A fault applied after every step. */
const afterEachStep = (afterwards: (s: RaftState, io: RaftIO) => void): Fault => {
  const followed =
    (handler: unknown) =>
    (s: object, io: object, ...args: readonly unknown[]) => {
      (handler as (...all: readonly unknown[]) => void)(s, io, ...args);
      afterwards(s as RaftState, io as RaftIO);
    };
  return (server) => ({
    ...server,
    settled: followed(server.settled) as never,
    upon: Object.fromEntries(
      Object.entries(server.upon).map(([table, handlers]) => [
        table,
        Object.fromEntries(Object.entries(handlers).map(([name, handler]) => [name, followed(handler) as never])),
      ]),
    ),
  });
};

/** A leader that is handing over still answers reads by its lease. */
export const keepsLeaseInTransfer: Fault = afterEachStep((s) => {
  if (s.leading !== null) s.leading.leaseForfeited = false;
});

/** A lease is counted from the arrival of the followers' replies, instead of from the leader's request. */
export const leaseFromAnswer: Fault = misreading((s, message, io) => {
  const starts = s.leading?.roundStarts as { round: number; at: number }[] | undefined;
  starts?.splice(0, starts.length, ...starts.map(({ round }) => ({ round, at: io.clock("monotonic") })));
  return message;
});

/** One byte of each command stays counted after it is applied, so eventually every command is refused. */
export const keepsCountingApplied: Fault = (server) => {
  const propose = handlerOf(server, "request", "propose");
  return changing(server, "request", "propose", (s, io, ...args) => {
    const before = s.leading?.tailBytes ?? 0;
    propose(s, io, ...args);
    if (s.leading !== null && s.leading.tailBytes > before) s.leading.tailBytes++;
  });
};

/** Refused reads stay counted. */
export const keepsCountingReads: Fault = afterHandler(
  "timer",
  "read",
  (s) => s.readsOpen,
  (s, _io, before) => {
    s.readsOpen = before;
  },
);

/** A voter whose disk is full says that it has space. */
export const claimsSpace: Fault = delivering((deliver) => (s, io, from, message) => {
  const { noSpace } = s;
  const isAsked = message.kind === "DiskSpace";
  if (isAsked) s.noSpace = null;
  deliver(s, io, from, message);
  if (isAsked) s.noSpace = noSpace;
});
