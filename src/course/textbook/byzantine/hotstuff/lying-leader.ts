import type { IO, Links, Module, Signed } from "../../../../model/index.ts";
import { simulatedDigest } from "../simulated-digest.ts";
import { type Block, type BlockVote, faultyMax, genesisQC, type QuorumCertificate } from "./blocks.ts";
import type { HotStuffMessage } from "./hotstuff-types.ts";

/**
 * What a faulty leader does in its views:
 *
 * - `old-parent`: it proposes a block that abandons the whole chain.
 * - `two-blocks`: it proposes two blocks with the same parent.
 * - `own-votes`: it certifies a three-chain by repeating its own vote.
 * - `hidden-fork`: it has a fork certified, keeps the certificate to itself, and extends the fork in its next view.
 */
export type LeaderLie = "old-parent" | "two-blocks" | "own-votes" | "hidden-fork";

type Message = HotStuffMessage<string>;

interface LyingLeaderSpec {
  provides: Links<Message>;
  uses: { links: Links<Message> };
  state: {
    view: number;
    votes: readonly Signed<BlockVote>[];
    /**
     * The certificate in the latest proposal of another leader. A fork that starts there is not blocked by the
     * replicas' locks.
     */
    forkPoint: QuorumCertificate;
    hidden: QuorumCertificate | null;
    hides: boolean;
  };
}

type Io = IO<LyingLeaderSpec>;

const quorum = ({ nodes }: Io): number => nodes.length - faultyMax(nodes.length);
const voteFor = (io: Io, block: Block<string>) => io.sign({ view: block.view, block: simulatedDigest(block) });
const sendOthers = (io: Io, m: Message): void => {
  for (const node of io.nodes) if (node !== io.self) io.links.send(node, m);
};

const selfCertified = (io: Io, view: number): Message => {
  const blocks: Block<string>[] = [{ view, command: "fork", parent: genesisQC.block }];
  for (const later of [1, 2])
    blocks.push({ view: view + later, command: null, parent: simulatedDigest(blocks.at(-1)) });
  const vote = voteFor(io, blocks.at(-1)!);
  return { kind: "branch", blocks, qc: { ...vote.body, votes: Array.from({ length: quorum(io) }, () => vote) } };
};

/** Links of a replica that lies when it leads. Random forgeries would hardly ever build a certified fork. */
export const lyingLeader = (lie: LeaderLie): Module<LyingLeaderSpec> => ({
  name: "links of a lying leader",
  source: "Yin, Malkhi, Reiter, Gueta, Abraham 2019, HotStuff",
  init: () => ({ view: 0, votes: [], forkPoint: genesisQC, hidden: null, hides: false }),
  upon: {
    request: {
      send(s, io, to, m) {
        if (m.kind !== "proposal" || lie === "two-blocks") io.links.send(to, m);
        if (m.kind !== "proposal" || m.block.view === s.view) return;
        s.view = m.block.view;
        if (lie === "own-votes") return sendOthers(io, selfCertified(io, s.view));
        const qc = { "old-parent": genesisQC, "two-blocks": m.qc, "hidden-fork": s.hidden ?? s.forkPoint }[lie];
        const block = { view: s.view, command: "fork", parent: qc.block };
        s.votes = [voteFor(io, block)];
        s.hides = lie === "hidden-fork" && s.hidden === null;
        s.hidden = null;
        sendOthers(io, { kind: "proposal", block, qc });
      },
    },
    links: {
      deliver(s, io, from, m) {
        io.up.deliver(from, m);
        if (m.kind === "proposal") s.forkPoint = m.qc;
        if (m.kind !== "vote" || m.vote.body.block !== s.votes[0]?.body.block) return;
        if (s.votes.some(({ signer }) => signer === m.vote.signer)) return;
        s.votes = [...s.votes, m.vote];
        if (s.votes.length !== quorum(io)) return;
        const qc = { ...m.vote.body, votes: s.votes };
        if (s.hides) s.hidden = qc;
        else sendOthers(io, { kind: "certified", qc });
      },
    },
  },
});
