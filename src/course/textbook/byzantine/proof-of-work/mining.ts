import { assert, fieldsOf, hashPlain53, kindsOf, listOf, type Shape, wholeNumber } from "../../../../model/index.ts";

/** A block names its parent by hash. A miner may use any name: there is no list of members. */
export interface MinedBlock {
  readonly miner: string;
  readonly parent: number;
  readonly nonce: number;
}

/** A whole chain, oldest block first. */
export interface ChainMessage {
  readonly kind: "chain";
  readonly blocks: readonly MinedBlock[];
}

/** The shape of a message. */
export const isChainMessage: Shape = kindsOf<ChainMessage>({
  chain: {
    blocks: listOf(
      fieldsOf<MinedBlock>({ miner: (value) => typeof value === "string", parent: wholeNumber, nonce: wholeNumber }),
    ),
  },
});

/** One try in this many finds a block. */
export const difficulty = 64;
const triesMax = 100 * difficulty;

/** The hash by which the next block refers to a chain. */
export const tipOf = (blocks: readonly MinedBlock[], genesis: number): number =>
  blocks.length === 0 ? genesis : hashPlain53(blocks.at(-1));

/** The proof of work: expensive to find, and one hash to check. */
export const hasWork = (block: MinedBlock): boolean => hashPlain53(block) % difficulty === 0;

/** Tries nonces, starting with that of `first`, until one proves work. The miner waits for as long as the tries take. */
export const mine = (first: MinedBlock): { readonly block: MinedBlock; readonly tries: number } => {
  for (let tries = 1; ; tries++) {
    assert(tries <= triesMax, "the hash function is not uniform");
    const block = { ...first, nonce: first.nonce + tries };
    if (hasWork(block)) return { block, tries };
  }
};
