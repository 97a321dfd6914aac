import type { NodeId } from "../../../model/index.ts";
import { type Configuration, hasQuorum, isJoint, membersOf } from "../../consensus/raft/configuration.ts";
import type { TransportEvent } from "../../host/transport/transport-options.ts";
import type { ReplicaStatus } from "../../replication/index.ts";
import type { ReplicaEvent } from "../replica/replica-event.ts";
import { durationText, listed } from "./phrases.ts";
import type { ReplicaLog } from "./replica-log.ts";

/** What a replica knows of its cluster. */
export type ClusterView = Pick<ReplicaStatus, "term" | "leader" | "configuration">;

export const tickMs = 1_000;
/** A tick that is this late shows that the process did not run. */
const pauseMsMin = 1_000;
/** After this many ticks, a missing leader is an outage, and a member that never connected is reported. */
const outageTicks = 5;
/** The connection to a frozen or unreachable peer stays open for up to 8 s, so only then does it prove anything. */
const connectedTicksMin = 10;

/** Further errors of one absence are not logged, since a member with several addresses may alternate between them. */
const causesMax = 5;

/** A member that is not connected. */
interface Absence {
  /** Null if it has not been connected since the start. */
  readonly lostAtMs: number | null;
  readonly isPlanned: boolean;
  ticks: number;
  readonly loggedCauses: Set<string>;
}

const absence = (lostAtMs: number | null, isPlanned: boolean): Absence => ({
  lostAtMs,
  isPlanned,
  ticks: 0,
  loggedCauses: new Set(),
});

const membersText = ({ voters, learners }: Configuration): string =>
  listed("voter", voters) + (learners.length === 0 ? "" : ` and ${listed("learner", learners)}`);

/** Logs the changes of leaders, members and connections to peers. Call `tick` every `tickMs`. */
export class ClusterLog {
  readonly #self: NodeId;
  readonly #log: Pick<ReplicaLog, "note" | "noteRoutine">;
  #view: ClusterView | null = null;
  #loggedMembers = "";
  readonly #whyUnreached: (peer: NodeId) => string;
  readonly #connected = new Set<NodeId>();
  readonly #absences = new Map<NodeId, Absence>();
  /** Null while there is a leader, and before the first one. */
  #leaderLostAtMs: number | null = null;
  #outage = { ticks: 0, connectedTicks: 0, cause: "" };
  #jointTicks = 0;
  #tickedAtMs: number | null = null;
  #isRemoved = false;

  constructor(self: NodeId, log: Pick<ReplicaLog, "note" | "noteRoutine">, whyUnreached: (peer: NodeId) => string) {
    this.#self = self;
    this.#whyUnreached = whyUnreached;
    this.#log = log;
  }

  onView(view: ClusterView): void {
    const before = this.#view;
    this.#view = view;
    if (before === null) this.#logMembers();
    if (view.leader === null) {
      if (before !== null && before.leader !== null) this.#onLeaderLost(before, view.term);
    } else if (view.leader !== before?.leader || view.term !== before.term) this.#onLeader(view);
  }

  onEvent(event: TransportEvent | ReplicaEvent): void {
    if (event.kind === "removed") this.#isRemoved = true;
    else if (event.kind === "session opened") this.#onConnected(event.peer);
    else if (event.kind === "session ended") this.#onDisconnected(event.peer, event);
  }

  /** `founders` are the voters in the configuration file. They count until the cluster is founded, and there is a view. */
  tick(founders: readonly NodeId[] = []): void {
    this.#checkPause();
    this.#tickedAtMs = performance.now();
    const view = this.#view;
    if (view === null) return this.#countAbsences(founders);
    // Members are logged by ticks, since a replica that catches up passes through old configurations.
    this.#logMembers();
    this.#countJoint(view.configuration);
    const members = membersOf(view.configuration);
    for (const peer of this.#absences.keys()) if (!members.includes(peer)) this.#absences.delete(peer);
    if (this.#isRemoved || !members.includes(this.#self)) return;
    this.#countAbsences(members);
    if (view.leader === null) this.#countOutage(view.configuration);
  }

  /** The replicas of a new cluster end their sessions on purpose, to greet each other again. */
  get #isFounding(): boolean {
    return this.#view === null || (this.#view.term === 0 && this.#view.leader === null);
  }

  /** Also runs before other lines, since after a pause they would otherwise precede their cause. */
  #checkPause(): void {
    if (this.#tickedAtMs === null) return;
    const sinceMs = performance.now() - this.#tickedAtMs;
    if (sinceMs < tickMs + pauseMsMin) return;
    this.#tickedAtMs += sinceMs;
    const text = `this process did not run for up to ${durationText(sinceMs)}: it was suspended, blocked or short of CPU`;
    this.#log.note("cluster", "warn", text, "pause");
  }

  /** A handover raises the term at once. If a leader fails, the replica that notices it loses the leader before that. */
  #onLeaderLost({ leader, term }: ClusterView, termNow: number): void {
    this.#checkPause();
    this.#leaderLostAtMs = performance.now();
    const level = termNow > term || this.#absences.get(leader!)?.isPlanned === true ? "info" : "warn";
    if (leader === this.#self) this.#log.note("cluster", level, `is no longer the leader of term ${term}`, "leader");
    else this.#log.noteRoutine("cluster", level, `lost its leader, replica ${leader}`, "leader");
  }

  #onLeader({ leader, term }: ClusterView): void {
    this.#checkPause();
    const lostAtMs = this.#leaderLostAtMs;
    const gap = lostAtMs === null ? "" : `, after ${durationText(performance.now() - lostAtMs)} without a leader`;
    const text = `the leader in term ${term}${gap}`;
    if (leader === this.#self) this.#log.note("cluster", "info", `is ${text}`, "leader");
    else this.#log.noteRoutine("cluster", "info", `follows replica ${leader}, ${text}`, "leader");
    this.#leaderLostAtMs = null;
    this.#outage = { ticks: 0, connectedTicks: 0, cause: "" };
    this.#isRemoved = false;
  }

  #onConnected(peer: NodeId): void {
    this.#checkPause();
    const lostAtMs = this.#absences.get(peer)?.lostAtMs ?? null;
    const gap = lostAtMs === null ? "" : ` again, after ${durationText(performance.now() - lostAtMs)}`;
    this.#connected.add(peer);
    this.#absences.delete(peer);
    if (this.#isFounding) return;
    this.#log.noteRoutine("cluster", "info", `connected to replica ${peer}${gap}`, `peer ${peer}`);
  }

  #onDisconnected(peer: NodeId, { silentMs, isPlanned = false }: TransportEvent): void {
    this.#checkPause();
    this.#connected.delete(peer);
    if (this.#isFounding) return;
    const members = membersOf(this.#view!.configuration);
    if (members.length > 0 && !members.includes(peer))
      return this.#log.note(
        "cluster",
        "info",
        `disconnected from replica ${peer}, which is not a member`,
        `peer ${peer}`,
      );
    this.#absences.set(peer, absence(performance.now() - (silentMs ?? 0), isPlanned));
    if (isPlanned)
      return this.#log.noteRoutine("cluster", "info", `replica ${peer} stops, as requested`, `peer ${peer}`);
    const lost = `lost the connection to replica ${peer}`;
    if (silentMs === undefined) this.#log.noteRoutine("cluster", "warn", `${lost}: it was closed`, `peer ${peer}`);
    else this.#log.note("cluster", "warn", `${lost}: nothing arrived for ${durationText(silentMs)}`, `peer ${peer}`);
  }

  #logMembers(): void {
    const { configuration } = this.#view!;
    const text = membersText(configuration);
    if (text === this.#loggedMembers || isJoint(configuration) || configuration.voters.length === 0) return;
    if (this.#loggedMembers === "") this.#log.noteRoutine("cluster", "info", `the members are ${text}`, "members");
    else this.#log.note("cluster", "info", `the members are now ${text}`, "members");
    this.#loggedMembers = text;
  }

  #countAbsences(members: readonly NodeId[]): void {
    for (const member of members) if (!this.#reaches(member)) this.#countAbsence(member);
  }

  /** Logs why a member stays away, and again whenever the cause changes. */
  #countAbsence(peer: NodeId): void {
    const away = this.#absences.get(peer) ?? absence(null, false);
    const { lostAtMs, isPlanned, loggedCauses } = away;
    this.#absences.set(peer, away);
    away.ticks++;
    if (away.ticks < outageTicks || loggedCauses.size >= causesMax) return;
    const cause = this.#whyUnreached(peer);
    if (loggedCauses.has(cause)) return;
    loggedCauses.add(cause);
    const text = lostAtMs === null ? `has not reached replica ${peer} yet` : `cannot reach replica ${peer}`;
    this.#log.note("cluster", isPlanned ? "info" : "warn", `${text}: ${cause}`, `peer ${peer}`);
  }

  #countJoint(configuration: Configuration): void {
    this.#jointTicks = isJoint(configuration) ? this.#jointTicks + 1 : 0;
    if (this.#jointTicks !== outageTicks) return;
    const from = listed("voter", configuration.votersOutgoing);
    const to = listed("voter", configuration.voters);
    const text = `the change from ${from} to ${to} is unfinished: writes need a majority of both`;
    this.#log.note("cluster", "warn", text, "members");
  }

  /** Logs an outage, and again whenever its cause changes. */
  #countOutage(configuration: Configuration): void {
    const outage = this.#outage;
    const isConnected = hasQuorum(configuration, (voter) => this.#reaches(voter));
    outage.ticks++;
    outage.connectedTicks = isConnected ? outage.connectedTicks + 1 : 0;
    if (isConnected ? outage.connectedTicks < connectedTicksMin : outage.ticks < outageTicks) return;
    const missing = configuration.voters.filter((voter) => !this.#reaches(voter));
    const cause = isConnected
      ? "although it is connected to a majority"
      : `and no majority: it is not connected to ${listed("voter", missing)}`;
    if (cause === outage.cause) return;
    outage.cause = cause;
    this.#log.note(
      "cluster",
      "error",
      `has had no leader for ${(outage.ticks * tickMs) / 1_000} s, ${cause}`,
      "leader",
    );
  }

  #reaches(member: NodeId): boolean {
    return member === this.#self || this.#connected.has(member);
  }
}
