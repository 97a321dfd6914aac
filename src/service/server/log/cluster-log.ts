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

const membersText = ({ voters, learners }: Configuration): string =>
  listed("voter", voters) + (learners.length === 0 ? "" : ` and ${listed("learner", learners)}`);

/** Logs the changes of leaders, members and connections to peers. Call `tick` every `tickMs`. */
export class ClusterLog {
  readonly #self: NodeId;
  readonly #log: Pick<ReplicaLog, "note" | "noteRoutine">;
  #view: ClusterView | null = null;
  #loggedMembers = "";
  readonly #connected = new Set<NodeId>();
  /** When each disconnected member was lost. */
  readonly #lostAtMs = new Map<NodeId, number>();
  /** Null while there is a leader, and before the first one. */
  #leaderLostAtMs: number | null = null;
  #outage = { ticks: 0, connectedTicks: 0, cause: "" };
  #jointTicks = 0;
  #ticks = 0;
  #tickedAtMs: number | null = null;
  #isRemoved = false;

  constructor(self: NodeId, log: Pick<ReplicaLog, "note" | "noteRoutine">) {
    this.#self = self;
    this.#log = log;
  }

  onView(view: ClusterView): void {
    const before = this.#view;
    this.#view = view;
    if (before === null) this.#logMembers();
    if (view.leader === null) {
      if (before !== null && before.leader !== null) this.#onLeaderLost(before);
    } else if (view.leader !== before?.leader || view.term !== before.term) this.#onLeader(view);
  }

  onEvent(event: TransportEvent | ReplicaEvent): void {
    if (event.kind === "removed") this.#isRemoved = true;
    else if (event.kind === "session opened") this.#onConnected(event.peer);
    else if (event.kind === "session ended") this.#onDisconnected(event.peer, event.silentMs);
  }

  tick(): void {
    this.#checkPause();
    this.#tickedAtMs = performance.now();
    const view = this.#view;
    if (view === null) return;
    // Members are logged by ticks, since a replica that catches up passes through old configurations.
    this.#logMembers();
    this.#countJoint(view.configuration);
    const members = membersOf(view.configuration);
    for (const peer of this.#lostAtMs.keys()) if (!members.includes(peer)) this.#lostAtMs.delete(peer);
    if (this.#isRemoved || !members.includes(this.#self)) return;
    this.#ticks++;
    if (this.#ticks === outageTicks) this.#logUnseen(members);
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

  #onLeaderLost({ leader, term }: ClusterView): void {
    this.#checkPause();
    this.#leaderLostAtMs = performance.now();
    if (leader === this.#self) this.#log.note("cluster", "warn", `is no longer the leader of term ${term}`, "leader");
    else this.#log.noteRoutine("cluster", "warn", `lost its leader, replica ${leader}`, "leader");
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
    const lostAtMs = this.#lostAtMs.get(peer);
    const gap = lostAtMs === undefined ? "" : ` again, after ${durationText(performance.now() - lostAtMs)}`;
    this.#connected.add(peer);
    this.#lostAtMs.delete(peer);
    if (this.#isFounding) return;
    this.#log.noteRoutine("cluster", "info", `connected to replica ${peer}${gap}`, `peer ${peer}`);
  }

  #onDisconnected(peer: NodeId, silentMs: number | undefined): void {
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
    this.#lostAtMs.set(peer, performance.now() - (silentMs ?? 0));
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

  #logUnseen(members: readonly NodeId[]): void {
    const unseen = members.filter((member) => !this.#reaches(member) && !this.#lostAtMs.has(member));
    if (unseen.length > 0) this.#log.note("cluster", "warn", `has not reached ${listed("replica", unseen)} yet`);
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
