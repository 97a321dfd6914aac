import {
  assert,
  fieldsOf,
  listOf,
  refusalOf,
  type Shape,
  type Signed,
  signedOf,
  wholeNumber,
} from "../../../../model/index.ts";

/** A block of the chain. It names its parent by digest, so its own digest identifies all its ancestors too. */
export interface Block<Command> {
  readonly view: number;
  /** Null in an empty block, which helps to commit the blocks before it. */
  readonly command: Command | null;
  readonly parent: string;
}

/** What a voter signs: a view, and the digest of a block. */
export interface BlockVote {
  readonly view: number;
  readonly block: string;
}

/** A quorum certificate (QC): the votes of n − f replicas for one block. */
export interface QuorumCertificate extends BlockVote {
  readonly votes: readonly Signed<BlockVote>[];
}

/** A block whose ancestors are all known. Its height is its index in the log. */
export interface PlacedBlock<Command> extends Block<Command> {
  readonly height: number;
}

/** The root of all branches, which is its own parent. */
export const genesis: PlacedBlock<never> = { view: 0, command: null, parent: "genesis", height: 0 };
/** The root needs no votes. */
export const genesisQC: QuorumCertificate = { view: 0, block: "genesis", votes: [] };

/** The blocks of views after `view` on the branch that ends at `tip`, oldest first. */
export const branchAfter = <Command>(
  tree: ReadonlyMap<string, PlacedBlock<Command>>,
  view: number,
  tip: string,
): readonly PlacedBlock<Command>[] => {
  const branch: PlacedBlock<Command>[] = [];
  for (let block = tree.get(tip); block !== undefined && block.view > view; block = tree.get(block.parent)) {
    assert(block.height > 0, "a branch ends before the root, which is its own parent");
    branch.push(block);
  }
  return branch.reverse();
};

/** The most liars that `n` replicas tolerate. */
export const faultyMax = (n: number): number => Math.floor((n - 1) / 3);

const isDigest: Shape = (value) => typeof value === "string";
/** The shape of a block. Its command must be plain data, or it has no digest. */
export const isBlock: Shape = fieldsOf<Block<unknown>>({
  view: wholeNumber,
  command: (value) => value !== undefined && refusalOf(value, "command") === undefined,
  parent: isDigest,
});
/** The shape of a vote. */
export const isVote: Shape = signedOf(fieldsOf<BlockVote>({ view: wholeNumber, block: isDigest }));
/** The shape of a certificate. */
export const isQC: Shape = fieldsOf<QuorumCertificate>({ view: wholeNumber, block: isDigest, votes: listOf(isVote) });
