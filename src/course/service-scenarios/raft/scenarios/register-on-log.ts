import type { IO, Links, Module, NodeId, Spec } from "../../../../model/index.ts";
import type { Configuration, MembershipChange } from "../../../../service/consensus/raft/configuration.ts";
import type { ReplicatedLog } from "../../../../service/consensus/raft/replicated-log.ts";
import type { Register } from "../../../textbook/registers/index.ts";

/** A request that a server forwards to the leader. */
type Handed =
  | { readonly kind: "write"; readonly value: string }
  | { readonly kind: "change"; readonly change: MembershipChange }
  | { readonly kind: "transfer"; readonly to: NodeId };

/** A part of the state: the values that were written, oldest first. */
type Chunk = readonly string[];

/** A register, and what an operator may ask of the servers below it. */
export interface ReplicatedRegister extends Register<string> {
  readonly requests: Register<string>["requests"] & {
    /**
     * Asks the leader for a membership change, and asks again whenever the members don't match it, until a later
     * request replaces this one.
     */
    readonly changeMembers: (change: MembershipChange) => void;
    /**
     * Asks the leader to hand over to a process, and retries until that process leads or a later request replaces this
     * one.
     */
    readonly transferLeadership: (to: NodeId) => void;
    /** Reports whether the disk of this process has space. While it has none, this process proposes no writes. */
    readonly diskSpace: (hasSpace: boolean) => void;
  };
  readonly indications: Register<string>["indications"] & {
    /** The members match the latest `changeMembers` request at this process. */
    readonly membersAsWished: () => void;
    /** The process named in the latest `transferLeadership` request at this process has become leader. */
    readonly leaderAsWished: () => void;
  };
}

interface RegisterState {
  /** Every value that was written, in the order of the log. A value that occurs again is ignored. */
  written: string[];
  applied: number;
  sinceSnapshot: number;
  leader: NodeId | null;
  open: { readonly kind: "write"; readonly value: string } | { readonly kind: "read" } | null;
  /** The numbers of the latest request to the log, and of the latest read. */
  attempt: number;
  reading: number;
  /** The membership change that the operator requested last. It stays in effect after it is fulfilled. */
  wish: MembershipChange | null;
  /** The process that the operator wants as leader, until it leads. */
  successor: NodeId | null;
  hasSpace: boolean;
  /** The latest configuration that the log has indicated. */
  configuration: Configuration;
  /** Chunks that are still to be saved. */
  saving: { readonly index: number; readonly chunks: readonly Chunk[]; next: number } | null;
}

interface RegisterSpec extends Spec {
  provides: ReplicatedRegister;
  uses: { log: ReplicatedLog<string, Chunk>; peers: Links<Handed> };
  state: RegisterState;
  timers: { retry: []; save: []; wish: []; handOver: []; probe: [] };
}

/** How the register uses its log. */
export interface RegisterOnLogOptions {
  /** Milliseconds after which a write or read without an answer is tried again. */
  readonly retryMs?: number;
  /** Commands after which a snapshot is saved; 0: never. */
  readonly snapshotEvery?: number;
  /**
   * Whether every entry counts towards `snapshotEvery`, not only commands. A snapshot can then also end at a membership
   * change.
   */
  readonly snapshotsAnywhere?: boolean;
  /** Values in a chunk. */
  readonly chunkValues?: number;
  /** A change that would leave fewer voters than this is not requested. */
  readonly votersMin?: number;
  /**
   * Milliseconds between the reads that a server makes on its own, without a client; 0: none. The invariants check
   * their answers. Without them a deposed leader would hardly ever serve a stale read, because its own client is
   * usually waiting for a write.
   */
  readonly probeMs?: number;
}

/** Proposes a write unless the disk is full. The requester then retries, here or at the next leader. */
const propose = (s: RegisterState, io: IO<RegisterSpec>, value: string): void => {
  if (s.hasSpace) io.log.propose(++s.attempt, value);
  else io.note("no disk space");
};

/** The default of `retryMs`. */
export const registerRetryMs = 60;

const attempt = (s: RegisterState, io: IO<RegisterSpec>, retryMs: number): void => {
  const { open, leader } = s;
  if (open === null) return;
  io.timers.retry.set(retryMs);
  if (open.kind === "read") {
    s.reading = ++s.attempt;
    io.log.read(s.reading);
  } else if (leader === io.self) propose(s, io, open.value);
  else if (leader !== null) io.peers.send(leader, { kind: "write", value: open.value });
};

const isFulfilled = (
  { voters = [], learners = [], removed = [] }: MembershipChange,
  configuration: Configuration,
): boolean =>
  configuration.votersOutgoing.length === 0 &&
  voters.every((node) => configuration.voters.includes(node)) &&
  learners.every((node) => configuration.learners.includes(node)) &&
  removed.every((node) => !configuration.voters.includes(node) && !configuration.learners.includes(node));

const askForMembers = (s: RegisterState, io: IO<RegisterSpec>, retryMs: number): void => {
  if (s.wish === null) return;
  if (isFulfilled(s.wish, s.configuration)) {
    io.timers.wish.cancel();
    return io.up.membersAsWished();
  }
  io.timers.wish.set(retryMs);
  // A non-member does not learn who leads, so the request goes to every server.
  for (const node of io.nodes) io.peers.send(node, { kind: "change", change: s.wish });
};

const askForSuccessor = (s: RegisterState, io: IO<RegisterSpec>, retryMs: number): void => {
  if (s.successor === null) return;
  if (s.leader === s.successor) {
    s.successor = null;
    io.timers.handOver.cancel();
    return io.up.leaderAsWished();
  }
  // Retry rarely, because a leader accepts no writes while it hands over, even to a server that is down.
  io.timers.handOver.set(8 * retryMs);
  // Finish the membership change first, because a leader changes no members while it hands over, even if the transfer
  // will fail.
  if (s.wish !== null && !isFulfilled(s.wish, s.configuration)) return;
  for (const node of io.nodes) io.peers.send(node, { kind: "transfer", to: s.successor });
};

/** The number of voters after a change. */
const votersAfter = ({ voters }: Configuration, change: MembershipChange): number =>
  voters.filter((node) => change.learners?.includes(node) !== true && change.removed?.includes(node) !== true).length +
  (change.voters ?? []).filter((node) => !voters.includes(node)).length;

const chunksOf = (values: readonly string[], size: number): Chunk[] =>
  Array.from({ length: Math.max(1, Math.ceil(values.length / size)) }, (_, at) =>
    values.slice(at * size, (at + 1) * size),
  );

const apply = (s: RegisterState, io: IO<RegisterSpec>, value: string): void => {
  if (!s.written.includes(value)) s.written.push(value);
  if (s.open?.kind !== "write" || s.open.value !== value) return;
  s.open = null;
  io.timers.retry.cancel();
  io.up.writeReturn();
};

/**
 * A register on a replicated log, whose value is the last one written in the order of the log. Each value is written
 * only once in a run, so a value that was proposed twice is recognized as a duplicate. This is the smallest possible
 * user of the log: the client retries until it gets an answer.
 */
export const registerOnLog = ({
  retryMs = registerRetryMs,
  snapshotEvery = 0,
  snapshotsAnywhere = false,
  chunkValues = 2,
  votersMin = 1,
  probeMs = 0,
}: RegisterOnLogOptions = {}): Module<RegisterSpec> => ({
  name: "register on a replicated log",
  source: "Ongaro and Ousterhout 2014, section 8, without sessions",
  init: () => ({
    written: [],
    applied: 0,
    sinceSnapshot: 0,
    leader: null,
    open: null,
    attempt: 0,
    reading: 0,
    wish: null,
    successor: null,
    hasSpace: true,
    configuration: { voters: [], votersOutgoing: [], learners: [] },
    saving: null,
  }),
  start(_s, io) {
    if (probeMs > 0) io.timers.probe.set({ from: 0, to: probeMs });
  },
  upon: {
    request: {
      read(s, io) {
        s.open = { kind: "read" };
        attempt(s, io, retryMs);
      },
      write(s, io, value) {
        s.open = { kind: "write", value };
        attempt(s, io, retryMs);
      },
      changeMembers(s, io, change) {
        s.wish = change;
        askForMembers(s, io, retryMs);
      },
      transferLeadership(s, io, to) {
        s.successor = to;
        askForSuccessor(s, io, retryMs);
      },
      diskSpace(s, io, hasSpace) {
        s.hasSpace = hasSpace;
        io.log.diskSpace?.(++s.attempt, hasSpace);
      },
    },
    peers: {
      deliver(s, io, _from, m) {
        if (m.kind === "write") propose(s, io, m.value);
        else if (m.kind === "transfer") io.log.transferLeadership(++s.attempt, m.to);
        else if (votersAfter(s.configuration, m.change) >= votersMin) io.log.changeMembers(++s.attempt, m.change);
        else io.note("too few would vote");
      },
    },
    log: {
      appended: () => undefined,
      refused: (_s, io, _id, reason) => io.note("refused", reason),
      committed(s, io, index, _term, value) {
        s.applied = index;
        if (value !== null) apply(s, io, value);
        else if (!snapshotsAnywhere) return;
        if (snapshotEvery === 0 || ++s.sinceSnapshot < snapshotEvery || s.saving !== null) return;
        s.sinceSnapshot = 0;
        s.saving = { index, chunks: chunksOf(s.written, chunkValues), next: 0 };
        io.timers.save.set(1);
      },
      readReady(s, io, id) {
        if (s.open?.kind !== "read" || id !== s.reading) return;
        s.open = null;
        io.timers.retry.cancel();
        io.up.readReturn(s.written.at(-1) ?? null);
      },
      restored(s, io, index, number, values) {
        if (number === 0) s.written = [];
        s.written.push(...values);
        s.applied = index;
        s.saving = null;
        // The log does not indicate the entries that a snapshot covers, so complete a pending write that is among them.
        if (s.open?.kind === "write" && values.includes(s.open.value)) apply(s, io, s.open.value);
      },
      snapshotSaved: () => undefined,
      leadership(s, io, _role, _term, leader) {
        const isNews = leader !== null && leader !== s.leader;
        s.leader = leader;
        if (isNews) attempt(s, io, retryMs);
        if (isNews && leader === s.successor) askForSuccessor(s, io, retryMs);
      },
      membership(s, io, configuration) {
        s.configuration = configuration;
        // A delayed earlier request may have undone the current one, so check the members again.
        askForMembers(s, io, retryMs);
      },
      membersChanged: () => undefined,
      repairing: () => undefined,
      entriesLost: () => undefined,
    },
    timer: {
      retry: (s, io) => attempt(s, io, retryMs),
      probe(s, io) {
        io.log.read(++s.attempt);
        io.timers.probe.set({ from: probeMs / 2, to: (3 * probeMs) / 2 });
      },
      wish: (s, io) => askForMembers(s, io, retryMs),
      handOver: (s, io) => askForSuccessor(s, io, retryMs),
      save(s, io) {
        const { saving } = s;
        if (saving === null) return;
        const number = saving.next++;
        const isLast = saving.next === saving.chunks.length;
        io.log.saveSnapshot(saving.index, number, saving.chunks[number]!, isLast);
        if (isLast) s.saving = null;
        else io.timers.save.set(1);
      },
    },
  },
});
