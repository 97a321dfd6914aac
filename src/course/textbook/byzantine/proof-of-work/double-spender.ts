import type { Module } from "../../../../model/index.ts";
import { longestChain, type MinerOptions, type MinerSpec, mineNext, publish } from "./longest-chain.ts";
import { isChainMessage, type MinedBlock, tipOf } from "./mining.ts";

type Spec = Omit<MinerSpec, "state"> & { state: MinerSpec["state"] & { publicHeight: number; hasForged: boolean } };

const withoutWork = (miner: string, genesis: number, height: number): readonly MinedBlock[] => {
  const blocks: MinedBlock[] = [];
  while (blocks.length < height) blocks.push({ miner, parent: tipOf(blocks, genesis), nonce: 0 });
  return blocks;
};

/**
 * A miner that tries to undo the first block. It mines a private chain, and publishes it once the first block is
 * confirmed and its own chain is longer. Before that, it tries publishing a chain without proof of work, which costs it
 * nothing.
 *
 * Source: Nakamoto 2008, Bitcoin: A Peer-to-Peer Electronic Cash System, 11.
 */
export const doubleSpender = (options: MinerOptions, onlyForges: boolean): Module<Spec> => {
  const honest = longestChain(options);
  return {
    name: "double spender",
    source: "Nakamoto 2008, Bitcoin, 11",
    init: (site) => ({ ...honest.init(site), publicHeight: 0, hasForged: false }),
    whenever(s, io) {
      if (s.publicHeight < options.confirmations) return;
      if (!s.hasForged) publish(io, withoutWork(options.identities[0]!, s.genesis, options.heightMax));
      s.hasForged = true;
      if (onlyForges || s.chain.length <= s.publicHeight) return;
      s.publicHeight = s.chain.length;
      publish(io, s.chain);
    },
    upon: {
      request: honest.upon.request,
      links: {
        deliver(s, io, _from, m) {
          if (!isChainMessage(m) || m.blocks.length <= s.publicHeight) return;
          s.publicHeight = m.blocks.length;
          // It relays like an honest miner, and so does not stand out.
          publish(io, m.blocks);
        },
      },
      timer: {
        found(s, io) {
          s.chain = [...s.chain, s.next!];
          mineNext(s, io, options);
        },
      },
    },
  };
};
