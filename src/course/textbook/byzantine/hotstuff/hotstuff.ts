import { equal, type IO, type Module, type NodeId, type Signed } from "../../../../model/index.ts";
import { pendingCommandsMax } from "../../consensus/log/command-log.ts";
import { simulatedDigest } from "../simulated-digest.ts";
import {
  type Block,
  type BlockVote,
  branchAfter,
  faultyMax,
  genesis,
  genesisQC,
  type QuorumCertificate,
} from "./blocks.ts";
import { type HotStuffMessage, type HotStuffOptions, type HotStuffSpec, isHotStuffMessage } from "./hotstuff-types.ts";

type State<C> = HotStuffSpec<C>["state"];
type Io<C> = IO<HotStuffSpec<C>>;
type Message<C, Kind = string> = Extract<HotStuffMessage<C>, { kind: Kind }>;
type Config = Required<Omit<HotStuffOptions, "bug">> & { readonly bug: HotStuffOptions["bug"] };

const leaderOf = <C>(io: Io<C>, view: number): NodeId => io.nodes[view % io.nodes.length]!;
const quorum = <C>(io: Io<C>): number => io.nodes.length - faultyMax(io.nodes.length);
const send = <C>(s: State<C>, io: Io<C>, config: Config, to: NodeId, m: Message<C>): void =>
  to === io.self ? handle(s, io, config, to, m) : io.links.send(to, m);

const isVoteFor = <C>(io: Io<C>, { view, block }: BlockVote, vote: Signed<BlockVote>): boolean =>
  vote.body.view === view && vote.body.block === block && io.nodes.includes(vote.signer) && io.verify(vote);

const isValid = <C>(io: Io<C>, config: Config, qc: QuorumCertificate): boolean => {
  if (qc.view === 0) return equal(qc, genesisQC);
  const signers = qc.votes.map(({ signer }) => signer);
  const count = config.bug === "counts-signer-twice" ? signers.length : new Set(signers).size;
  return count >= quorum(io) && qc.votes.every((vote) => isVoteFor(io, qc, vote));
};

const place = <C>(s: State<C>, digest: string, block: Block<C>): void =>
  void s.tree.set(digest, { ...block, height: s.tree.get(block.parent)!.height + 1 });

const store = <C>(s: State<C>, io: Io<C>, config: Config, block: Block<C>): string => {
  const digest = config.digestOf(block);
  if (!s.tree.has(digest)) io.disk.blocks.append(block);
  place(s, digest, block);
  return digest;
};

/** The leader extends the highest certified block, once it is sure that no correct replica is locked on a later one. */
const propose = <C>(s: State<C>, io: Io<C>, config: Config, view: number): void => {
  if (s.own?.view === view || io.disk.votedView.value >= view) return;
  const qc = io.disk.highQC.value;
  const reports = [...s.newViews.values()].filter((announced) => announced >= view).length;
  if (qc.view >= view || (qc.view < view - 1 && reports < quorum(io))) return;
  const uncommitted = branchAfter(s.tree, s.committedView, qc.block);
  const command = s.pending.find((one) => !uncommitted.some((block) => equal(block.command, one))) ?? null;
  if (command === null && uncommitted.every((block) => block.command === null) && !s.isIdle) return;
  const block = { view, command, parent: qc.block };
  s.own = { view, block: store(s, io, config, block), parentView: qc.view, votes: [] };
  io.timers.idle.cancel();
  for (const node of io.nodes) send(s, io, config, node, { kind: "proposal", block, qc });
};

/**
 * A replica votes at most once per view. It votes only if the block's parent is its locked block, or was certified
 * later than its locked block (safeNode in the paper).
 */
const vote = <C>(s: State<C>, io: Io<C>, config: Config, block: Block<C>): void => {
  const isFirst = block.view > io.disk.votedView.value || config.bug === "votes-for-both-blocks";
  const isSafe = s.tree.get(block.parent)!.view >= io.disk.lockedView.value || config.bug === "ignores-lock";
  if (!isFirst) return;
  if (!isSafe) return io.note("refuses, locked on the block of view", io.disk.lockedView.value);
  io.disk.votedView.set(block.view);
  const signed = io.sign({ view: block.view, block: store(s, io, config, block) });
  send(s, io, config, leaderOf(io, block.view), { kind: "vote", vote: signed });
};

const onVote = <C>(s: State<C>, io: Io<C>, config: Config, m: Message<C, "vote">): void => {
  const { own } = s;
  if (own === null || !isVoteFor(io, own, m.vote) || own.votes.some(({ signer }) => signer === m.vote.signer)) return;
  own.votes = [...own.votes, m.vote];
  if (own.votes.length !== quorum(io)) return;
  const qc = { view: own.view, block: own.block, votes: own.votes };
  for (const node of io.nodes) send(s, io, config, node, { kind: "certified", qc });
};

/**
 * The three-chain rule. A certificate for a block locks that block's parent. It also commits the grandparent, if the
 * three blocks have consecutive views.
 */
const update = <C>(s: State<C>, io: Io<C>, config: Config, qc: QuorumCertificate): void => {
  const certified = s.tree.get(qc.block)!;
  const locked = config.bug === "two-chain" ? certified : s.tree.get(certified.parent)!;
  const oldest = s.tree.get(locked.parent)!;
  if (qc.view > io.disk.highQC.value.view) io.disk.highQC.set(qc);
  if (locked.view > io.disk.lockedView.value) io.disk.lockedView.set(locked.view);
  if (qc.view >= io.disk.view.value) io.pacemaker.advance(qc.view + 1);
  // If the three views were not consecutive, a view in between could have certified a conflicting block, which would
  // override the lock.
  const isConsecutive =
    certified.view - oldest.view === certified.height - oldest.height || config.bug === "commits-across-gaps";
  if (!isConsecutive) return;
  for (const { view, height, command } of branchAfter(s.tree, s.committedView, locked.parent)) {
    s.committedView = view;
    s.pending = s.pending.filter((one) => !equal(one, command));
    io.pacemaker.resetTimeout();
    io.up.committed(height, command);
  }
};

const onFetch = <C>(s: State<C>, io: Io<C>, from: NodeId, { qc, afterView }: Message<C, "fetch">): void => {
  const blocks = branchAfter(s.tree, afterView, qc.block).map(({ height: _height, ...block }) => block);
  io.links.send(from, { kind: "branch", blocks, qc });
};

/**
 * A fetched branch can be trusted without further signatures: the certificate authenticates its last block, and each
 * block authenticates its parent by digest.
 */
const onBranch = <C>(
  s: State<C>,
  io: Io<C>,
  config: Config,
  from: NodeId,
  { blocks, qc }: Message<C, "branch">,
): void => {
  if (blocks.length === 0 || !s.tree.has(blocks[0]!.parent)) return;
  if (!blocks.every((block, at) => config.digestOf(block) === (blocks[at + 1]?.parent ?? qc.block))) return;
  io.mark("fetches missed blocks");
  for (const block of blocks) store(s, io, config, block);
  update(s, io, config, qc);
  const deferred = s.deferred.get(from);
  s.deferred.delete(from);
  if (deferred !== undefined) handle(s, io, config, from, deferred);
};

const handle = <C>(s: State<C>, io: Io<C>, config: Config, from: NodeId, m: Message<C>): void => {
  if (m.kind === "vote") return onVote(s, io, config, m);
  if (!isValid(io, config, m.qc)) return io.note("ignores an invalid certificate from", from);
  if (m.kind === "fetch") return onFetch(s, io, from, m);
  if (m.kind === "branch") return onBranch(s, io, config, from, m);
  if (!s.tree.has(m.qc.block)) {
    s.deferred.set(from, m);
    return io.links.send(from, { kind: "fetch", afterView: s.committedView, qc: m.qc });
  }
  update(s, io, config, m.qc);
  if (m.kind === "new-view") s.newViews.set(from, Math.max(m.view, s.newViews.get(from) ?? 0));
  if (m.kind !== "proposal" || from !== leaderOf(io, m.block.view)) return;
  if (m.block.parent === m.qc.block && m.block.view > m.qc.view) s.proposals.set(from, m.block);
};

/**
 * Chained HotStuff: each view has a new leader, who adds one block. A certificate for a block also locks its parent and
 * commits its grandparent. Replicas send only to the leader, and a new leader needs only the highest certificate. It
 * tolerates f liars among n > 3f replicas. The links must authenticate the sender.
 *
 * Source: Yin, Malkhi, Reiter, Gueta, Abraham 2019, HotStuff: BFT Consensus with Linearity and Responsiveness.
 */
export const hotStuff = <Command>({
  idleMs = 25,
  digestOf = simulatedDigest,
  bug,
}: HotStuffOptions = {}): Module<HotStuffSpec<Command>> => {
  const config = { idleMs, digestOf, bug };
  return {
    name: "HotStuff",
    source: "Yin, Malkhi, Reiter, Gueta, Abraham 2019, HotStuff",
    marks: ["fetches missed blocks"],
    disk: { view: 1, votedView: 0, lockedView: 0, highQC: genesisQC, blocks: "log" },
    init: () => ({
      tree: new Map([[genesisQC.block, { ...genesis }]]),
      committedView: 0,
      pending: [],
      newViews: new Map(),
      proposals: new Map(),
      deferred: new Map(),
      own: null,
      isIdle: false,
    }),
    start(s, io) {
      const { blocks, view } = io.disk;
      for (let at = 0; at < blocks.end; at++) place(s, digestOf(blocks.at(at)), blocks.at(at));
      if (bug === "forgets-voted-view") io.disk.votedView.set(0);
      io.pacemaker.advance(view.value);
    },
    whenever(s, io) {
      const view = io.disk.view.value;
      const leader = leaderOf(io, view);
      if (leader === io.self) propose(s, io, config, view);
      const block = s.proposals.get(leader);
      if (block?.view !== view) return;
      s.proposals.delete(leader);
      vote(s, io, config, block);
    },
    upon: {
      request: {
        propose(s, _io, command) {
          if (s.pending.length < pendingCommandsMax && !s.pending.some((one) => equal(one, command)))
            s.pending.push(command);
        },
      },
      pacemaker: {
        // The whole view change: one message with one certificate, to the new leader.
        enter(s, io, view) {
          if (view > io.disk.view.value) io.disk.view.set(view);
          s.isIdle = false;
          if (leaderOf(io, view) === io.self) io.timers.idle.set(idleMs);
          if (view > 1) send(s, io, config, leaderOf(io, view), { kind: "new-view", view, qc: io.disk.highQC.value });
        },
      },
      links: {
        deliver(s, io, from, m) {
          if (io.nodes.includes(from) && isHotStuffMessage(m)) handle(s, io, config, from, m);
          else io.note("ignores a malformed message from", from);
        },
      },
      timer: {
        idle(s) {
          s.isIdle = true;
        },
      },
    },
  };
};
