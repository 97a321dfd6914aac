// Checks what Raft's options and port promise about a single step of one server. The scenarios check the properties of
// a whole cluster: agreement, and eventual progress.
import { ensure, ensureEqual } from "../../../../../test/support/for-seeds.ts";
import type { SteppedNode } from "../../../../../test/support/stepped-node.ts";
import { encodeCompact } from "../../../../model/index.ts";
import { isJoint, isVoter, membersOf } from "../configuration.ts";
import { configurationOfServer, lastLogIndex } from "../log.ts";
import type { Entry, RaftMessage } from "../messages.ts";
import type { Settings } from "../raft-options.ts";
import type { Leading, Progress, RaftIO, RaftState } from "../raft-state.ts";

export type Message = RaftMessage<string, string>;

/** A running server. */
export interface Server {
  readonly node: SteppedNode;
  readonly s: RaftState;
  readonly io: RaftIO;
  readonly settings: Settings;
}

/** The state of a server before a step, with which the state after it is compared. */
export interface Before {
  readonly role: string;
  readonly leading: Leading | null;
  readonly requestedSuccessor: number | undefined;
  /** The match index of each follower that is in the phase `replicate`. */
  readonly matchIndexes: readonly (number | undefined)[];
  readonly commitTimerMs: number | undefined;
  /** The id of a change of members that only waits for a majority to answer. */
  readonly readyChange: unknown;
  readonly lastIndex: number;
  readonly firstEntry: number;
  readonly snapshotIndex: number;
}

export const beforeStep = ({ node, s, io }: Server): Before => ({
  role: s.role,
  leading: s.leading,
  requestedSuccessor: s.leading?.transfer?.to,
  matchIndexes: s.leading?.progress.map((one) => (one?.phase === "replicate" ? one.matchIndex : undefined)) ?? [],
  commitTimerMs: node.timerNamed("commit")?.dueMs,
  readyChange: s.leading?.change?.proof && s.leading.change.id,
  lastIndex: lastLogIndex(io),
  firstEntry: io.disk.entries.first,
  snapshotIndex: s.lastIncludedIndex,
});

export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);

const sizeOf = (entry: Entry<unknown>): number => (entry.kind === "command" ? (entry.command as string).length : 1);

const transfersOf = ({ leading }: RaftState) =>
  (leading?.progress ?? []).flatMap((progress) => (progress?.transfer ? [progress.transfer.snapshot] : []));

const checkEntries = (
  { io, settings }: Server,
  { prevLogIndex, entries }: Message & { kind: "AppendEntries" },
): void => {
  const fits = (sizes: readonly number[]): boolean =>
    sizes.length <= 1 || (sizes.length <= settings.entriesPerMessageMax && sumOf(sizes) <= settings.bytesPerMessageMax);
  const sizes = entries.map(sizeOf);
  const next = prevLogIndex + entries.length + 1;
  ensure(fits(sizes), "a message stays within its limits");
  if (entries.length > 0 && next <= lastLogIndex(io))
    ensure(!fits([...sizes, sizeOf(io.disk.entries.at(next))]), "a message has all entries that fit");
};

const checkSuccessor = ({ s, io }: Server, { leading, requestedSuccessor }: Before, to: number): void => {
  const configuration = configurationOfServer(s);
  const matchIndexOf = (node: number): number => leading!.progress[node]?.matchIndex ?? 0;
  // A successor that was chosen in a joint configuration may have stopped being a voter since.
  ensure(to === requestedSuccessor || isVoter(configuration, to), "a successor is a voter");
  if (s.leading !== null) return ensureEqual(matchIndexOf(to), lastLogIndex(io), "the log of a successor");
  if (to === requestedSuccessor) return;
  ensure(
    configuration.voters.every((voter) => matchIndexOf(voter) <= matchIndexOf(to)),
    "a leader that steps down names the most advanced voter",
  );
};

export const checkMessage = (server: Server, before: Before, to: number, message: Message): void => {
  const { s, io, settings } = server;
  const progress = s.leading?.progress[to];
  ensure(to !== io.self && Number.isInteger(to), "a message goes to another server");
  if (message.kind === "AppendEntries") {
    checkEntries(server, message);
    const inflight = progress!.inflight;
    const earlierBytes = sumOf(inflight.slice(0, -1).map(({ bytes }) => bytes));
    ensure(inflight.length <= settings.inflightMessagesMax, "few messages are in flight");
    ensure(earlierBytes < settings.inflightBytesMax, "few bytes are in flight");
  } else if (message.kind === "InstallSnapshot") {
    ensure(message.number < progress!.transfer!.acknowledged + settings.chunksInFlightMax, "few chunks are in flight");
    const isLarge = encodeCompact(message.checked.chunk, "chunk").length > settings.bytesPerMessageMax;
    ensure(message.piece !== undefined || !isLarge, "a large chunk is split");
  } else if (message.kind === "TimeoutNow") checkSuccessor(server, before, to);
  else if (message.kind === "RequestVote" || message.kind === "RequestPreVote" || message.kind === "DiskSpace")
    ensure(isVoter(configurationOfServer(s), to), `${message.kind} goes to a voter`);
  if (message.kind !== "RequestVote" && message.kind !== "RequestPreVote") return;
  const committed = s.configurations.findLastIndex(({ index }) => index <= s.commitIndex);
  ensure(
    s.role !== "pre-candidate" ||
      before.role === "pre-candidate" ||
      s.configurations.slice(committed).some(({ configuration }) => isVoter(configuration, io.self)),
    "a server that knows that it is no voter starts no election",
  );
};

/** A step applies as much as the options allow, and another step follows if there is more. */
export const checkApplied = ({ node, s, io, settings }: Server, before: Before, sizes: readonly number[]): void => {
  const { appliedPerStepMax, appliedBytesPerStepMax, appliedBeforeStoreBytesMax } = settings;
  ensure(sizes.length <= appliedPerStepMax, "a step applies few entries");
  ensure(sumOf(sizes.slice(0, -1)) < appliedBytesPerStepMax, "a step applies few bytes");
  if (s.role === "follower" && before.role === "follower" && lastLogIndex(io) > before.lastIndex)
    ensure(sumOf(sizes) <= appliedBeforeStoreBytesMax, "storing does not wait for a backlog");
  if (s.lastApplied === s.commitIndex) return;
  ensure(node.timerNamed("apply") !== undefined, "the rest is applied later");
  const isFull = sizes.length === appliedPerStepMax || sumOf(sizes) >= appliedBytesPerStepMax;
  ensure(sizes.length === 0 || isFull, "a step applies what fits");
};

/** The first entry that the options keep behind a new snapshot. */
const firstKept = ({ s, settings }: Server, { firstEntry }: Before, sizes: ReadonlyMap<number, number>): number => {
  const end = s.lastIncludedIndex + 1;
  const bytesFrom = (first: number): number =>
    sumOf(Array.from({ length: end - first }, (_, at) => sizes.get(first + at)!));
  let first = firstEntry;
  while (end - first > settings.entriesKept || bytesFrom(first) > settings.bytesKept) first++;
  const needed = transfersOf(s).map(({ head }) =>
    Math.max(head.lastIncludedIndex + 1, end - settings.entriesKeptInTransfer),
  );
  return Math.max(firstEntry, Math.min(first, ...needed));
};

/** The disk has the snapshots and entries that are needed, and no others. `sizes` are those of the committed entries. */
export const checkDisk = (server: Server, before: Before, sizes: ReadonlyMap<number, number>): void => {
  const { s, io } = server;
  const { snapshot, incoming, chunks, entries } = io.disk;
  const end = snapshot.value === null ? chunks.first : snapshot.value.from + snapshot.value.head.chunks;
  ensure(incoming.value === null || s.saving === null, "one snapshot is in progress at a time");
  if (incoming.value === null) ensureEqual(chunks.end, end + (s.saving?.count ?? 0), "abandoned chunks are deleted");
  else ensure(incoming.value.from === end && chunks.end < end + incoming.value.head.chunks, "incoming chunks follow");
  ensure((incoming.value?.head.lastIncludedIndex ?? Infinity) > s.lastIncludedIndex, "an incoming snapshot is newer");
  ensure(s.lastIncludedIndex >= before.snapshotIndex, "a snapshot is never replaced by an older one");
  ensureEqual(s.lastIncludedIndex, snapshot.value?.head.lastIncludedIndex ?? 0, "the snapshot is on disk");
  if (s.lastIncludedIndex === before.snapshotIndex) return;
  const needed = [snapshot.value!, ...transfersOf(s)];
  ensureEqual(chunks.first, Math.min(...needed.map(({ from }) => from)), "older snapshots are deleted");
  if (lastLogIndex(io) > s.lastIncludedIndex)
    ensure(entries.at(s.lastIncludedIndex + 1).term >= s.lastIncludedTerm, "the log continues the snapshot");
  const isInstalled = s.lastApplied < s.lastIncludedIndex;
  ensureEqual(entries.first, isInstalled ? s.lastIncludedIndex + 1 : firstKept(server, before, sizes), "kept entries");
};

/** New voters catch up before their change is ready. The log may grow while the leader then waits for a majority. */
const checkNewConfiguration = ({ s, settings }: Server, before: Before, { progress, change }: Leading): void => {
  const checkCaughtUp = (voters: readonly number[], lastIndex: number): void => {
    if (change !== null && change.id === before.readyChange) return;
    const enough = Math.max(1, lastIndex - settings.catchUpEntries);
    for (const voter of voters) ensure(progress[voter]!.matchIndex >= enough, "a new voter has caught up");
  };
  if (change?.proof !== undefined) checkCaughtUp(change.waitsFor!, before.lastIndex);
  const { index, configuration } = s.configurations.at(-1)!;
  if (index <= before.lastIndex) return;
  const previous = s.configurations.at(-2)!;
  const keepsVoters = previous.configuration.voters.join() === configuration.voters.join();
  ensure(previous.index <= s.commitIndex, "a configuration follows a committed one");
  ensure(isJoint(configuration) !== keepsVoters, "a configuration is joint if it changes the voters");
  ensure(!configuration.learners.some((learner) => configuration.voters.includes(learner)), "no voter is a learner");
  if (keepsVoters) return;
  const added = configuration.voters.filter((voter) => !configuration.votersOutgoing.includes(voter));
  checkCaughtUp(added, index - 1);
};

/** The invariants that the fields of `Progress` state. */
const checkProgress = ({ s, io }: Server, leading: Leading, progress: Progress): void => {
  const { phase, nextIndex, matchIndex, inflight } = progress;
  ensureEqual(phase === "snapshot", progress.transfer !== null, "a transfer belongs to the phase");
  ensure(nextIndex >= 1 && nextIndex <= lastLogIndex(io) + 1, "the next index lies within the log, or just behind it");
  ensure(phase !== "replicate" || nextIndex > matchIndex, "replication continues above the match index");
  ensure(matchIndex <= lastLogIndex(io), "the match index lies within the log");
  ensure(phase === "probe" || !progress.awaits, "only a probe is awaited");
  ensure(progress.commitSent <= s.commitIndex, "only a reached commit index was sent");
  ensure(progress.roundSent <= leading.round, "only a begun round was sent");
  ensureEqual(progress.inflightBytes, sumOf(inflight.map(({ bytes }) => bytes)), "the bytes in flight");
};

const leaderTimers = ["heartbeat", "commit", "quorum", "transfer", "catchUp", "disk"];

/** A server has the timers and the bookkeeping of its role, and nothing is left over. */
export const checkRole = (server: Server, before: Before): void => {
  const { node, s, io, settings } = server;
  const runs = (name: string): boolean => node.timerNamed(name) !== undefined;
  const { leading } = s;
  ensureEqual([...node.timers.keys()].filter(({ name }) => name === "read").length, s.asked.length, "read timers");
  ensure(s.readsOpen <= settings.readsMax, "few reads are pending");
  if (leading === null)
    return ensure(
      leaderTimers.every((name) => runs(name) === (name === "transfer" && s.succession !== undefined)) &&
        (runs("election") || runs("silence")),
      "a follower runs only its own timers",
    );
  ensure(
    runs("heartbeat") && runs("quorum") && !runs("election") && !runs("silence"),
    "a leader runs only its own timers",
  );
  ensureEqual(runs("disk"), leading.storeAsked > s.storedIndex, "waits for the disk");
  // A read under a lease sends the commit index early, and the wait then starts over for the next commit index.
  if (settings.lease === null && runs("commit"))
    ensure(
      node.timerNamed("commit")!.dueMs <= (before.commitTimerMs ?? Infinity),
      "a commit index is delayed only once",
    );
  ensure(leading.transfer === null || runs("transfer"), "a transfer times out");
  ensure((leading.change?.waitsFor ?? null) === null || runs("catchUp"), "catching up times out");
  ensure(settings.lease !== null || leading.roundStarts.length === 0, "only leases need the times of rounds");
  const followers = leading.progress.filter((progress) => progress !== null);
  const members = membersOf(configurationOfServer(s)).filter((member) => member !== io.self);
  ensureEqual(followers.map(({ node }) => node).join(), members.join(), "a leader replicates to the members");
  for (const progress of followers) {
    checkProgress(server, leading, progress);
    const { node: follower, inflight, matchIndex } = progress;
    if (matchIndex > (before.matchIndexes[follower] ?? matchIndex))
      ensure(
        inflight.every(({ lastIndex }) => lastIndex > matchIndex),
        "replies free the window",
      );
  }
  checkNewConfiguration(server, before, leading);
};
