/*
 * What a leader logs for a state machine that runs in transactions (see `transactions/decision.ts`). It has one such
 * entry in flight at a time, since each is made on the state that the last one has left.
 */
import type { NodeId } from "../../../model/index.ts";
import { membersOf } from "../../consensus/raft/configuration.ts";
import type { Mode } from "../apply/host-options.ts";
import { commandsOf, type DecisionEntry, type Entry } from "../entry.ts";
import { transactionsFeature, understands } from "../transactions/decision.ts";
import { takeAdmitted } from "./admission.ts";
import { resumeAnswering } from "./answering.ts";
import { propose, refuseQueued, refuseWaiting } from "./proposals.ts";
import type { Replica, ReplicaIO, Settings, TransactionOptions } from "./replica-options.ts";
import { countOf, type Deciding, entriesOf, everyMemberKnows, type Sent, type Waiting } from "./replica-state.ts";
import { nextRetryDelayMs, snapshotAgain } from "./snapshots.ts";
import { hasRoomForDecision, lacksSpace } from "./space.ts";

const waitingFor = (sent: readonly Sent[]): Waiting => ({
  kind: "execute",
  sent,
  commands: countOf(sent),
  term: 0,
  isOwn: true,
});

const proposeOwn = (s: Replica, io: ReplicaIO, entry: Entry, sent: readonly Sent[] = []): void => {
  s.deciding!.isBusy = true;
  propose(s, io, waitingFor(sent), entry);
};

const mayBeginBase = (s: Replica): boolean => !lacksSpace(s) && s.ledMs >= (s.deciding!.retry?.atMs ?? 0);

const mayFreeze = (s: Replica, io: ReplicaIO, { isOneRelease }: TransactionOptions): boolean =>
  (isOneRelease || everyMemberKnows(s, io.self, transactionsFeature)) && mayBeginBase(s);

const freeze = (s: Replica, io: ReplicaIO, { name }: TransactionOptions): void =>
  proposeOwn(s, io, { kind: "freeze", timeMs: s.timeMs, machine: name });

/** Call this before the term's epoch is proposed, so that in a new cluster not even the epoch runs user code. */
export const beginDeciding = (s: Replica, io: ReplicaIO, { transactions }: Settings): void => {
  if (transactions === undefined) return;
  s.deciding = {
    hasEpoch: false,
    isBusy: false,
    asked: [],
    isDue: true,
    isRefused: false,
    delaysQueries: false,
    retry: null,
    handOvers: 0,
    strandedAtMs: null,
  };
  if (s.mode === undefined && mayFreeze(s, io, transactions)) freeze(s, io, transactions);
};

/** The replica has stepped down. */
export const endDeciding = (s: Replica, io: ReplicaIO): void => {
  if (s.deciding === undefined) return;
  delete s.deciding;
  io.timers.base.cancel();
  resumeAnswering(s, io);
};

const mayMigrate = (s: Replica, io: ReplicaIO, { version }: TransactionOptions): boolean =>
  version > s.mode!.version! &&
  mayBeginBase(s) &&
  membersOf(s.configuration).every((member) => member === io.self || (s.versions?.get(member) ?? -1) >= version);

/**
 * What the leader can do: `wait` for its epoch, let replicas `execute` commands, `freeze` the state, log a `base`,
 * `decide`, or `hand over`, because its code doesn't fit the state.
 */
const courseOf = (s: Replica, io: ReplicaIO, options: TransactionOptions) => {
  const { mode, deciding } = s;
  if (!deciding!.hasEpoch) return "wait";
  if (mode === undefined) return deciding!.isBusy || mayFreeze(s, io, options) ? "freeze" : "execute";
  if (mode.version === null) return deciding!.isBusy || mayFreeze(s, io, options) ? "base" : "execute";
  if (understands(options, mode.version)) return "decide";
  return deciding!.isBusy || mayMigrate(s, io, options) ? "base" : "hand over";
};

const askDecision = (s: Replica, io: ReplicaIO, settings: Settings, deciding: Deciding): void => {
  const [asked = [], ...later] = entriesOf(takeAdmitted(s, io, settings));
  s.sent = [...later.flat(), ...s.sent];
  if (asked.length === 0 && !deciding.isDue) return;
  if (asked.length > 1) io.mark("a batch of commands");
  deciding.asked = asked;
  deciding.isBusy = true;
  deciding.isDue = false;
  io.machine.decide!({ timeMs: s.timeMs, runs: asked.map(({ run }) => run), setting: settings.setting });
};

/** Starts the leader's next entry, if it may. Returns false if the queued commands must be logged as they are instead. */
export const decideNext = (s: Replica, io: ReplicaIO, settings: Settings): boolean => {
  const { deciding } = s;
  if (deciding === undefined) return false;
  const course = courseOf(s, io, settings.transactions!);
  if (course === "execute" || deciding.isBusy) return course !== "execute";
  if (course === "decide") {
    if (s.sent.length > 0 || (deciding.isDue && !deciding.isRefused)) askDecision(s, io, settings, deciding);
  } else if (deciding.isRefused) return true;
  else if (course === "freeze") freeze(s, io, settings.transactions!);
  else if (course === "base") {
    deciding.isBusy = true;
    io.machine.sliceBase!(s.timeMs);
  }
  return true;
};

const withCommands = (entry: DecisionEntry, asked: readonly Sent[]): Entry => ({
  ...entry,
  runs: entry.runs.map((run, at) => ({ ...run, commands: commandsOf(asked[at]!.run)?.slice(0, run.count) ?? [] })),
});

export const onDecided = (
  s: Replica,
  io: ReplicaIO,
  { tells }: Settings,
  entry: DecisionEntry,
  delaysQueries: boolean,
): void => {
  const deciding = s.deciding!;
  const { asked } = deciding;
  deciding.asked = [];
  if (!hasRoomForDecision(s, io, entry.bytes)) return refuseWaiting(s, io, waitingFor(asked), "disk full", null);
  deciding.delaysQueries = delaysQueries;
  proposeOwn(s, io, tells ? withCommands(entry, asked) : entry, asked);
};

export const onBaseSliced = (s: Replica, io: ReplicaIO, entry: Entry | null): void => {
  if (entry === null) io.timers.base.set(0);
  else proposeOwn(s, io, entry);
};

/** A command may repair the state, so the leader tries again. */
export const onBaseFailed = (s: Replica, io: ReplicaIO): void => {
  const deciding = s.deciding!;
  const delayMs = nextRetryDelayMs(deciding.retry?.delayMs);
  deciding.retry = { atMs: s.ledMs + delayMs, delayMs };
  deciding.isBusy = false;
  // This entry drops the slices so far, and thaws a frozen state.
  io.log.propose(++s.lastId, { kind: "pass", timeMs: s.timeMs });
};

export const onMode = (s: Replica, io: ReplicaIO, settings: Settings, mode: Mode | null): void => {
  const isNewVersion = mode?.version != null && mode.version !== s.mode?.version;
  const isNewBase = isNewVersion && s.applied > s.snapshotAt;
  if (mode === null) delete s.mode;
  else s.mode = mode;
  // A new base has no deadline yet, and may owe a policy.
  if (isNewVersion && s.deciding !== undefined) s.deciding.isDue = true;
  // Afterwards no start replays the commands that replicas have executed, or builds the former state.
  if (isNewBase && (s.hasExecuted === true || s.snapshotRetry !== undefined)) snapshotAgain(s, io, settings);
  resumeAnswering(s, io);
};

/** Asks the connected voters in turn, since one of them may lag or be cut off. */
const handOver = (s: Replica, io: ReplicaIO, { version }: TransactionOptions, deciding: Deciding): void => {
  const stateVersion = s.mode!.version!;
  const versionOf = (voter: NodeId): number => s.versions?.get(voter) ?? -1;
  const connected = s.configuration.voters.filter((voter) => s.forwarding.ready.includes(voter));
  const exact = connected.filter((voter) => versionOf(voter) === stateVersion);
  // A newer voter may do without `migrate`, unless this replica is newer itself and needs it.
  const newer = version < stateVersion ? connected.filter((voter) => versionOf(voter) > stateVersion) : [];
  const able = exact.length > 0 ? exact : newer;
  deciding.strandedAtMs = able.length > 0 ? null : (deciding.strandedAtMs ?? s.ledMs);
  if (able.length > 0) io.log.transferLeadership(++s.lastId, able[deciding.handOvers++ % able.length]!);
  else refuseQueued(s, io, "overloaded", null);
};

/** Called at each step of the service time. Returns false if a plain `pass` entry must carry the time, if one is due. */
export const onDecidingTick = (s: Replica, io: ReplicaIO, { transactions }: Settings, isTimeDue: boolean): boolean => {
  const { deciding } = s;
  if (deciding === undefined) return false;
  deciding.isRefused = false;
  deciding.isDue ||= isTimeDue;
  const course = courseOf(s, io, transactions!);
  if (course === "hand over") handOver(s, io, transactions!, deciding);
  else deciding.strandedAtMs = null;
  return course !== "execute" && course !== "hand over";
};

/** In a rolling upgrade, the last replica of the old version is down for about this long at most. */
const strandedMsMax = 10_000;

/** The alarm of a leader that can serve no call, and can't hand over either. */
export const strandedAlarm = ({ deciding, ledMs, mode }: Replica, { transactions }: Settings): string | null => {
  if (deciding?.strandedAtMs == null || ledMs - deciding.strandedAtMs < strandedMsMax) return null;
  const { name, version } = transactions!;
  const remedy =
    version > mode!.version!
      ? `It is migrated once every member runs version ${version}: start or remove the others`
      : "Start the replicas with that version";
  return `no calls are served, because no replica has code for version ${mode!.version} of the state of "${name}". ${remedy}`;
};
