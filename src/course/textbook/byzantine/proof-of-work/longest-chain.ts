import { equal, type IO, type Links, type Module, type Port } from "../../../../model/index.ts";
import { type ChainMessage, hasWork, isChainMessage, type MinedBlock, mine, tipOf } from "./mining.ts";

interface Mining extends Port {
  readonly requests: {
    /** Starts mining. The genesis hash is not known earlier, so no miner has a head start. */
    readonly mine: (genesis: number) => void;
  };
  readonly indications: {
    /** A block is deep enough to rely on. A longer chain can still replace it. */
    readonly confirmed: (height: number, miner: string, nonce: number) => void;
  };
}

/** What a miner keeps and uses. */
export interface MinerSpec {
  provides: Mining;
  uses: { links: Links<ChainMessage> };
  state: {
    genesis: number;
    chain: readonly MinedBlock[];
    /** The block that the miner will find unless another chain arrives first. */
    next: MinedBlock | null;
    confirmed: readonly MinedBlock[];
  };
  timers: { found: [] };
}

/** Options of a miner. */
export interface MinerOptions {
  /** The names under which the miner creates blocks. */
  readonly identities: readonly string[];
  /** Milliseconds that one try takes, whichever name the miner uses. */
  readonly tryMs: number;
  /** A block is confirmed once the chain has this many blocks from that block on, including the block itself. */
  readonly confirmations: number;
  /** Mining ends at this height. */
  readonly heightMax: number;
  readonly bug?: "skips-work-check";
}

/** Starts the search for the next block of the miner's chain. */
export const mineNext = (
  s: MinerSpec["state"],
  io: IO<MinerSpec>,
  { identities, tryMs, heightMax }: MinerOptions,
): void => {
  if (s.chain.length >= heightMax) return io.timers.found.cancel();
  const miner = identities[s.chain.length % identities.length]!;
  const { block, tries } = mine({ miner, parent: tipOf(s.chain, s.genesis), nonce: io.random("nonce", 1_000_000) });
  s.next = block;
  io.timers.found.set(tries * tryMs);
};

/** Sends a chain to all other miners. */
export const publish = (io: IO<MinerSpec>, blocks: readonly MinedBlock[]): void => {
  for (const node of io.nodes) if (node !== io.self) io.links.send(node, { kind: "chain", blocks });
};

/**
 * Nakamoto consensus: every miner extends the longest valid chain that it knows. It counts work and not votes, so it
 * need not know how many miners there are.
 *
 * Source: Nakamoto 2008, Bitcoin: A Peer-to-Peer Electronic Cash System, 4 and 5.
 */
export const longestChain = (options: MinerOptions): Module<MinerSpec> => {
  const { confirmations, bug } = options;
  const adopt = (s: MinerSpec["state"], io: IO<MinerSpec>, chain: readonly MinedBlock[]): void => {
    s.chain = chain;
    // Relaying keeps a faulty miner from showing its chain to some miners only.
    publish(io, chain);
    const confirmed = chain.slice(0, Math.max(0, chain.length - confirmations + 1));
    for (const [at, block] of confirmed.entries())
      if (!equal(block, s.confirmed[at])) io.up.confirmed(at + 1, block.miner, block.nonce);
    s.confirmed = confirmed;
    mineNext(s, io, options);
  };
  return {
    name: "longest chain",
    source: "Nakamoto 2008, Bitcoin, 4 and 5",
    init: () => ({ genesis: -1, chain: [], next: null, confirmed: [] }),
    upon: {
      request: {
        mine(s, io, genesis) {
          s.genesis = genesis;
          mineNext(s, io, options);
        },
      },
      links: {
        deliver(s, io, _from, m) {
          if (!isChainMessage(m) || m.blocks.length <= s.chain.length) return;
          const isLinked = m.blocks.every(({ parent }, at) => parent === tipOf(m.blocks.slice(0, at), s.genesis));
          const isProven = m.blocks.every(hasWork) || bug === "skips-work-check";
          if (isLinked && isProven) adopt(s, io, m.blocks);
          else io.note("ignores an invalid chain");
        },
      },
      timer: { found: (s, io) => adopt(s, io, [...s.chain, s.next!]) },
    },
  };
};
