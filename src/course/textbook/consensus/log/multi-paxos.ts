import { equal, type IO, type Module, type NodeId } from "../../../../model/index.ts";
import { majorityQuorums } from "../../registers/quorums.ts";
import { noBallot } from "../paxos/ballot.ts";
import { backedOffMs } from "./back-off.ts";
import { pendingCommandsMax } from "./command-log.ts";
import type { MultiPaxosMessage, MultiPaxosOptions, MultiPaxosSpec, SlotEntry } from "./multi-paxos-types.ts";

type State<C> = MultiPaxosSpec<C>["state"];
type Io<C> = IO<MultiPaxosSpec<C>>;
type Message<C, Kind = string> = Extract<MultiPaxosMessage<C>, { kind: Kind }>;
type Config = Required<Omit<MultiPaxosOptions, "bug">> & { readonly bug: MultiPaxosOptions["bug"] };

// A replica handles its own messages in the same step. So a ballot is on its disk before others see it, and is never reused.
const send = <C>(s: State<C>, io: Io<C>, config: Config, to: NodeId, m: Message<C>): void =>
  to === io.self ? receive(s, io, config, to, m) : io.links.send(to, m);
const sendAll = <C>(s: State<C>, io: Io<C>, config: Config, m: Message<C>): void => {
  for (const node of [io.self, ...io.nodes.filter((other) => other !== io.self)]) send(s, io, config, node, m);
};
const firstUnchosen = <C>(io: Io<C>): number => io.disk.entries.end + 1;
const chosenFrom = <C>(io: Io<C>, slot: number): readonly SlotEntry<C>[] =>
  Array.from({ length: firstUnchosen(io) - slot }, (_, at) => io.disk.entries.at(slot - 1 + at));
const awaitLeader = <C>(s: State<C>, io: Io<C>, config: Config): void => {
  const timeoutMs = backedOffMs(config.electionTimeoutMs, s.elections);
  io.timers.election.set({ from: timeoutMs, to: 2 * timeoutMs });
};

/** Phase 1a: one prepare covers all slots from the first unchosen one. */
const prepare = <C>(s: State<C>, io: Io<C>, config: Config): void => {
  const n = io.nodes.length;
  const promised = io.disk.promised.value;
  let ballot = (Math.floor(promised / n) + 1) * n + io.nodes.indexOf(io.self);
  if (config.bug === "id-before-round") ballot = io.self * 1_000_000 + (promised % 1_000_000) + 1;
  s.elections++;
  awaitLeader(s, io, config);
  sendAll(s, io, config, { kind: "prepare", ballot, firstUnchosen: firstUnchosen(io) });
};

/** Phase 1b: the acceptor reports what it knows about these slots. */
const onPrepare = <C>(s: State<C>, io: Io<C>, config: Config, from: NodeId, m: Message<C, "prepare">): void => {
  if (from === io.self) s.role = "candidate";
  // Votes for committed slots are discarded. Without `chosen`, the leader would think that these slots are unused.
  const chosen = config.bug === "reuses-compacted-slots" ? [] : chosenFrom(io, m.firstUnchosen);
  send(s, io, config, from, { kind: "promise", ballot: m.ballot, chosen, votes: io.disk.votes.value });
};

const onPromise = <C>(s: State<C>, io: Io<C>, config: Config, from: NodeId, m: Message<C, "promise">): void => {
  if (s.role !== "candidate") return;
  learn(s, io, m.chosen);
  s.promises.set(from, m.votes);
  const isQuorum = config.bug === "elected-by-phase-2-quorum" ? config.quorums.isWrite : config.quorums.isRead;
  if (isQuorum([...s.promises.keys()], io.nodes) || config.bug === "skips-phase-1") lead(s, io, config);
};

/**
 * A new leader finishes the slots that earlier leaders left open. For each slot it proposes the command of the vote
 * with the highest ballot, or a no-op if there is no vote.
 */
const lead = <C>(s: State<C>, io: Io<C>, config: Config): void => {
  s.role = "leader";
  io.timers.election.cancel();
  io.timers.heartbeat.set(config.heartbeatMs);
  const votes = [...s.promises.values()].flat().sort((a, b) => b.ballot - a.ballot);
  s.nextSlot = Math.max(firstUnchosen(io), ...votes.map(({ slot }) => slot + 1));
  for (let slot = firstUnchosen(io); slot < s.nextSlot; slot++) {
    const highest = config.bug === "overwrites-votes" ? undefined : votes.find((vote) => vote.slot === slot);
    const isHole = highest === undefined;
    const skipsSlot = config.bug === "leaves-holes" ? isHole : false;
    if (skipsSlot) continue;
    io.mark(isHole ? "fills a hole with a no-op" : "finishes a slot of an earlier leader");
    propose(s, io, config, slot, highest?.command ?? null);
  }
};

/** Phase 2a. */
const propose = <C>(s: State<C>, io: Io<C>, config: Config, slot: number, command: C | null): void => {
  s.proposals.set(slot, { command, acceptors: [], isOverdue: false });
  sendAll(s, io, config, { kind: "accept", ballot: io.disk.promised.value, slot, command });
};

/** Phase 2b. */
const onAccept = <C>(
  s: State<C>,
  io: Io<C>,
  config: Config,
  from: NodeId,
  { ballot, slot, command }: Message<C, "accept">,
): void => {
  if (slot < firstUnchosen(io)) return send(s, io, config, from, { kind: "chosen", entries: chosenFrom(io, slot) });
  io.disk.votes.set([...io.disk.votes.value.filter((vote) => vote.slot !== slot), { slot, ballot, command }]);
  send(s, io, config, from, { kind: "accepted", ballot, slot });
};

const onAccepted = <C>(
  s: State<C>,
  io: Io<C>,
  config: Config,
  from: NodeId,
  { slot }: Message<C, "accepted">,
): void => {
  const proposal = s.proposals.get(slot);
  if (proposal === undefined || proposal.acceptors.includes(from)) return;
  proposal.acceptors.push(from);
  if (config.quorums.isWrite(proposal.acceptors, io.nodes))
    sendAll(s, io, config, { kind: "chosen", entries: [{ slot, command: proposal.command }] });
};

/** Entries are committed in order, so a chosen one waits until the holes before it are filled. */
const learn = <C>(s: State<C>, io: Io<C>, entries: readonly SlotEntry<C>[]): void => {
  for (const { slot, command } of entries) {
    s.proposals.delete(slot);
    if (slot >= firstUnchosen(io)) s.chosen.set(slot, command);
  }
  for (let slot = firstUnchosen(io); s.chosen.has(slot); slot++) {
    const command = s.chosen.get(slot) ?? null;
    s.chosen.delete(slot);
    io.disk.entries.append({ slot, command });
    io.disk.votes.set(io.disk.votes.value.filter((vote) => vote.slot > slot));
    io.up.committed(slot, command);
    s.elections = 0;
  }
};

const receive = <C>(s: State<C>, io: Io<C>, config: Config, from: NodeId, m: Message<C>): void => {
  if (m.kind === "chosen") return learn(s, io, m.entries);
  if (m.kind === "behind")
    return send(s, io, config, from, { kind: "chosen", entries: chosenFrom(io, m.firstUnchosen) });
  const { promised } = io.disk;
  if (m.ballot < promised.value) return send(s, io, config, from, { kind: "reject", ballot: promised.value });
  if (m.ballot > promised.value) {
    promised.set(m.ballot);
    Object.assign(s, { role: "follower", promises: new Map(), proposals: new Map() });
    io.timers.heartbeat.cancel();
  }
  if (s.role === "follower") awaitLeader(s, io, config);
  switch (m.kind) {
    case "prepare":
      return onPrepare(s, io, config, from, m);
    case "promise":
      return onPromise(s, io, config, from, m);
    case "accept":
      return onAccept(s, io, config, from, m);
    case "accepted":
      return onAccepted(s, io, config, from, m);
    case "heartbeat":
      if (m.firstUnchosen > firstUnchosen(io))
        send(s, io, config, from, { kind: "behind", firstUnchosen: firstUnchosen(io) });
  }
};

const heartbeat = <C>(s: State<C>, io: Io<C>, config: Config): void => {
  const ballot = io.disk.promised.value;
  sendAll(s, io, config, { kind: "heartbeat", ballot, firstUnchosen: firstUnchosen(io) });
  for (const [slot, proposal] of s.proposals) {
    const silent = proposal.isOverdue ? io.nodes.filter((node) => !proposal.acceptors.includes(node)) : [];
    for (const node of silent) send(s, io, config, node, { kind: "accept", ballot, slot, command: proposal.command });
    proposal.isOverdue = true;
  }
  io.timers.heartbeat.set(config.heartbeatMs);
};

/**
 * Multi-Paxos: one instance of Paxos for each slot of a log. A leader runs phase 1 once, for all slots, and then needs
 * only phase 2 for each command. Slots are chosen in any order, so the log can have holes. With other `quorums` than
 * majorities it is Flexible Paxos.
 *
 * Source: Lamport 2001, Paxos Made Simple, 3; van Renesse and Altinbuken 2015, Paxos Made Moderately Complex; Howard,
 * Malkhi, Spiegelman 2016, Flexible Paxos.
 */
export const multiPaxos = <Command>({
  quorums = majorityQuorums,
  electionTimeoutMs = 60,
  heartbeatMs = 25,
  bug,
}: MultiPaxosOptions = {}): Module<MultiPaxosSpec<Command>> => {
  const config = { quorums, electionTimeoutMs, heartbeatMs, bug };
  return {
    name: "Multi-Paxos",
    source: "Lamport 2001, Paxos Made Simple, 3",
    marks: ["fills a hole with a no-op", "finishes a slot of an earlier leader"],
    disk: { promised: noBallot, votes: [], entries: "log" },
    init: () => ({
      role: "follower",
      promises: new Map(),
      proposals: new Map(),
      nextSlot: 1,
      chosen: new Map(),
      elections: 0,
    }),
    start(s, io) {
      for (const { slot, command } of chosenFrom(io, 1)) io.up.committed(slot, command);
      awaitLeader(s, io, config);
    },
    upon: {
      request: {
        propose(s, io, command) {
          if (s.role !== "leader") return;
          const pending = [...s.chosen.values(), ...[...s.proposals.values()].map((one) => one.command)];
          if (pending.length < pendingCommandsMax && !pending.some((one) => equal(one, command)))
            propose(s, io, config, s.nextSlot++, command);
        },
      },
      links: { deliver: (s, io, from, m) => receive(s, io, config, from, m) },
      timer: { election: (s, io) => prepare(s, io, config), heartbeat: (s, io) => heartbeat(s, io, config) },
    },
  };
};
