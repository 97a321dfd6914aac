// Random requests and faults for a cluster, valid or not. For each input, the test checks the reaction that the port or
// an option promises.
import { ensureEqual, takeAction } from "../../../../../test/support/for-seeds.ts";
import type { Draw } from "../../../../tools/simulator/index.ts";
import { changed, isJoint, isVoter, type MembershipChange, membersOf } from "../configuration.ts";
import { configurationIndex, configurationOfServer, lastLogIndex } from "../log.ts";
import { checksumOf } from "../snapshot-store.ts";
import { type Message, type Server, sumOf } from "./step-checks.ts";
import { nodes, type SteppedCluster } from "./stepped-cluster.ts";

/** A process without an address. */
export const stranger = 7;

const refusalOfProposal = ({ s, io, settings }: Server): string | null => {
  if (s.leading === null) return `not leader, ${s.leader}`;
  if (s.leading.transfer !== null) return `transferring, ${s.leading.transfer.to}`;
  const applied = Math.max(s.lastApplied, s.lastIncludedIndex);
  const tail = Array.from({ length: lastLogIndex(io) - applied }, (_, at) => io.disk.entries.at(applied + 1 + at));
  const bytes = sumOf(tail.map((entry) => (entry.kind === "command" ? (entry.command as string).length : 0)));
  const isFull = lastLogIndex(io) - s.commitIndex >= settings.tailEntriesMax || bytes >= settings.tailBytesMax;
  return isFull ? `overloaded, ${io.self}` : null;
};

const refusalOfRead = ({ s, settings }: Server): string | null => {
  if (s.readsOpen >= settings.readsMax) return `overloaded, ${s.leader}`;
  return s.leader === null ? "not leader, null" : null;
};

const refusalOfTransfer = ({ s, io }: Server, to: number): string | null => {
  if (s.leading === null) return `not leader, ${s.leader}`;
  if (typeof s.leading.transfer?.id === "number" || s.leading.change !== null) return `busy, ${io.self}`;
  return to !== io.self && isVoter(configurationOfServer(s), to) ? null : `impossible, ${io.self}`;
};

const refusalOfChange = ({ s, io }: Server, change: MembershipChange): string | null => {
  if (s.leading === null) return `not leader, ${s.leader}`;
  if (s.leading.transfer !== null) return `transferring, ${io.self}`;
  if (s.leading.change !== null || configurationIndex(s) > s.commitIndex) return `busy, ${io.self}`;
  if (s.commitIndex < s.leading.firstIndex) return `too early, ${io.self}`;
  if (isJoint(configurationOfServer(s))) return `busy, ${io.self}`;
  const after = changed(configurationOfServer(s), change);
  const addsStranger = membersOf(after).includes(stranger) && !membersOf(configurationOfServer(s)).includes(stranger);
  return after.voters.length === 0 || addsStranger ? `impossible, ${io.self}` : null;
};

const drawChange = (draw: Draw): MembershipChange => {
  const one = draw.pick("member", [...nodes, ...nodes, stranger]);
  const other = draw.pick("member", nodes);
  return draw.pick<MembershipChange>("change", [
    { voters: [other] },
    { voters: nodes },
    { learners: [one] },
    { removed: [other, stranger] },
    { removed: [...nodes, stranger] },
    one === other || one === stranger ? {} : { voters: [one], removed: [other] },
  ]);
};

const request = (cluster: SteppedCluster, draw: Draw, self: number, name: string): void => {
  const server = cluster.servers[self]!;
  const ask = (refusal: string | null, ...args: readonly unknown[]): void => {
    const answer = cluster.answers.get(cluster.request(self, name, ...args)) ?? "";
    ensureEqual(answer.includes(",") ? answer : null, refusal, `the refusal of ${name}`);
  };
  const to = draw.pick("successor", [...nodes, stranger]);
  const change = drawChange(draw);
  if (name === "propose") ask(refusalOfProposal(server), "x".repeat(draw.between("bytes", 1, 4)));
  else if (name === "read") ask(refusalOfRead(server));
  else if (name === "transferLeadership") ask(refusalOfTransfer(server, to), to);
  else ask(refusalOfChange(server, change), change);
};

/** Saves the next chunk of a snapshot, or one that must be ignored. Servers split their states in one of two ways. */
const saveChunk = (cluster: SteppedCluster, draw: Draw, self: number): void => {
  const { s, io } = cluster.servers[self]!;
  const error = () => draw.pick("error", [0, 0, 0, 0, 0, 0, 0, 0, 1, -1]);
  const index = (s.saving?.index ?? s.lastApplied) + error();
  const number = (s.saving?.count ?? 0) + error();
  const chunkOf = (at: number): string => `${index}/${at}/${self % 2}`;
  const isLast = number >= (index + (self % 2)) % 4;
  const isTaken =
    index > Math.max(s.lastIncludedIndex, io.disk.incoming.value?.head.lastIncludedIndex ?? 0) &&
    index <= s.lastApplied &&
    (number === 0 || (index === s.saving?.index && number === s.saving.count));
  const progress = (): string => `${s.lastIncludedIndex} ${s.saving?.index} ${s.saving?.count}`;
  const after = isLast ? `${index} undefined undefined` : `${s.lastIncludedIndex} ${index} ${number + 1}`;
  const expected = isTaken ? after : progress();
  if (isTaken && isLast)
    cluster.snapshots.add(`${index}: ${Array.from({ length: number + 1 }, (_, at) => chunkOf(at))}`);
  cluster.step(self, ({ node }) => node.request("saveSnapshot", index, number, chunkOf(number), isLast));
  ensureEqual(progress(), expected, "only the next chunk of a newer snapshot is saved");
};

/** The delay of the election that a follower starts because its session with a peer has ended, or null. */
const delayAfterEnd = ({ s, io, settings: { hastyStepMs, lease } }: Server, peer: number): number | null => {
  const { voters } = configurationOfServer(s);
  if (hastyStepMs === null || peer !== s.leader || !voters.includes(io.self) || (lease !== null && s.isLoyal))
    return null;
  const ahead = voters.filter((voter) => voter !== peer && voter < io.self).length;
  return hastyStepMs * (ahead + (s.noSpace === null ? 0 : voters.length));
};

/** The delay of the election that a follower starts because a session has opened, or null. */
const delayAfterOpening = ({ s, io, settings: { startStepMs } }: Server, peer: number): number | null => {
  const { voters } = configurationOfServer(s);
  const isFirst = s.hasMetVoter === undefined && voters.includes(peer);
  if (startStepMs === null || !isFirst || !voters.includes(io.self)) return null;
  return s.role !== "follower" || s.isLoyal || s.noSpace !== null ? null : startStepMs * (voters.indexOf(io.self) + 1);
};

const changeSession = (cluster: SteppedCluster, self: number, peer: number, event: "opened" | "ended"): void =>
  cluster.step(self, (server) => {
    const { node, s, settings } = server;
    const before = node.timerNamed("election");
    const sent = cluster.sent;
    const expected = (event === "ended" ? delayAfterEnd : delayAfterOpening)(server, peer);
    const isVoting = configurationOfServer(s).voters.includes(peer);
    const asksAgain = event === "opened" && settings.startStepMs !== null && s.role === "pre-candidate" && isVoting;
    node.indicate("sessions", event, peer, 1);
    const after = node.timerNamed("election");
    const delay = after === before ? null : after!.delay;
    ensureEqual(typeof delay === "number" ? delay : (delay?.from ?? null), expected, `the election after "${event}"`);
    ensureEqual(cluster.sent > sent, asksAgain, "a pre-candidate asks a voter that it meets");
  });

const restart = (cluster: SteppedCluster, draw: Draw, self: number): void => {
  cluster.restart(self);
  if (draw.chance("starts with a full disk", 0.2)) cluster.request(self, "diskSpace", false);
  for (const peer of nodes)
    if (peer !== self && draw.chance("connects", 0.3)) changeSession(cluster, self, peer, "opened");
};

/** Damages a chunk of a snapshot, before or after its checksum was computed, or makes a reply refer to another one. */
const sometimesDamaged = (draw: Draw, message: Message): Message => {
  if (message.kind === "InstallSnapshotReply" && draw.chance("another snapshot", 0.15))
    return { ...message, [draw.pick("field", ["lastIncludedIndex", "checksum"])]: 0 };
  if (message.kind !== "InstallSnapshot" || !draw.chance("damages", 0.15)) return message;
  const chunk = "damaged";
  return {
    ...message,
    checked: { chunk, checksum: draw.pick("checksum", [message.checked.checksum, checksumOf(chunk)]) },
  };
};

const disturbNetwork = (cluster: SteppedCluster, draw: Draw, late: SteppedCluster["inFlight"]): void => {
  const { inFlight } = cluster;
  const [sent] = inFlight.splice(draw.below("message", inFlight.length), draw.below("lost", 2));
  if (sent !== undefined) late.push(sent);
  else if (late.length > 0)
    cluster.deliver(late.at(-1 - draw.below("late message", Math.min(draw.pick("age", [6, 1_000]), late.length)))!);
};

/** Gives a follower that is restoring a snapshot a late read index: an index that it has already applied. */
const answerReadLate = (cluster: SteppedCluster): void => {
  const server = cluster.servers.find(({ s }) => s.handover !== null && s.leader !== null);
  if (server === undefined) return;
  const { s, io } = server;
  cluster.request(io.self, "read");
  const asked = s.asked[0];
  if (asked === undefined) return;
  const reply = { term: s.currentTerm, incarnation: io.incarnation, serial: asked.serial, readIndex: s.lastApplied };
  cluster.deliver({ from: asked.leader, to: io.self, message: { kind: "ReadIndexReply", ...reply } });
};

/** Feeds a cluster with random input. */
export const disturb = (cluster: SteppedCluster, draw: Draw, steps: number): void => {
  const { inFlight, isolated, clock } = cluster;
  const late: typeof inFlight = [];
  const any = (): number => draw.pick("server", nodes);
  const mostlyLeader = (): number => (draw.chance("leader", 0.8) ? cluster.leader : any());
  const deliverSome = (): void => {
    for (let left = draw.between("messages", 1, 6); left > 0 && inFlight.length > 0; left--) {
      const sent = inFlight.shift()!;
      if (draw.chance("duplicate", sent.message.kind.startsWith("AppendEntries") ? 0.05 : 0.7)) late.push(sent);
      cluster.deliver({ ...sent, message: sometimesDamaged(draw, sent.message) });
    }
  };
  const session = (): void => {
    const self = any();
    const peer = mostlyLeader();
    if (self !== peer) changeSession(cluster, self, peer, draw.pick("session", ["opened", "ended"] as const));
  };
  const isolate = (): void => {
    isolated.clear();
    cluster.stalled.clear();
    if (draw.chance("isolates", 0.6)) isolated.add(draw.pick("isolated", [any(), (cluster.leader + 1) % nodes.length]));
    if (draw.chance("stalls", 0.1)) cluster.stalled.add(cluster.leader);
  };
  const actions = [
    [60, deliverSome],
    [14, () => cluster.fireNext(inFlight.length > 8 ? clock.nowMs : Number.MAX_VALUE)],
    [16, () => request(cluster, draw, mostlyLeader(), "propose")],
    [8, () => request(cluster, draw, any(), "read")],
    [3, () => answerReadLate(cluster)],
    [draw.pick("transfers", [0, 1, 4]), () => request(cluster, draw, mostlyLeader(), "transferLeadership")],
    [draw.pick("changes", [0, 4]), () => request(cluster, draw, mostlyLeader(), "changeMembers")],
    [24, () => saveChunk(cluster, draw, mostlyLeader())],
    [draw.pick("full disks", [0, 0, 3]), () => cluster.request(mostlyLeader(), "diskSpace", draw.chance("space", 0.5))],
    [draw.pick("network faults", [4, 20]), () => disturbNetwork(cluster, draw, late)],
    [draw.pick("sessions", [1, 8]), session],
    [3, isolate],
    [draw.pick("restarts", [0, 1, 3]), () => restart(cluster, draw, any())],
  ] as const;
  cluster.batches = () => draw.chance("batches", 0.15);
  for (let step = 0; step < steps; step++) takeAction(draw, actions);
  cluster.batches = () => false;
  cluster.stalled.clear();
  isolated.clear();
};
