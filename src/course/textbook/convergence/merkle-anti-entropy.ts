import { hashPlain53, type IO, type Links, type Module, type NodeId, type Port } from "../../../model/index.ts";
import { pickTargets } from "../broadcast/gossip/pick-targets.ts";
import { isLater, unwritten, type Versioned } from "../registers/timestamp.ts";
import type { MapUpdate } from "./maps.ts";

/** A version of a key. The value null is a tombstone. */
export type KeyVersion<V> = { readonly key: string } & Versioned<V>;

/** A replica of a map that accepts writes without asking other replicas. */
export interface AntiEntropyStore<V> extends Port {
  readonly requests: {
    /** Takes effect here immediately, and at the other replicas later. */
    readonly update: (update: MapUpdate<V>) => void;
  };
  readonly indications: {
    /** The replica has a new version of a key. */
    readonly stored: (version: KeyVersion<V>) => void;
  };
}

/**
 * `hashes`: the hashes of adjacent tree nodes, from `first` on. `leaf`: the content of a leaf that differs. `newer`:
 * the reply with the versions that this content lacked.
 */
export type MerkleMessage<V> =
  | { readonly kind: "hashes"; readonly first: number; readonly hashes: readonly number[] }
  | { readonly kind: "leaf" | "newer"; readonly leaf: number; readonly versions: readonly KeyVersion<V>[] };

/** Options of anti-entropy with Merkle trees. */
export interface MerkleOptions {
  /** The tree has 2^depth leaves. */
  readonly depth: number;
  /** Milliseconds between two comparisons that a replica starts: at least this, at most twice this. */
  readonly gossipMs?: number;
  /** Milliseconds after which a tombstone is dropped, which is unsafe. Never when 0 or absent. */
  readonly graceMs?: number;
  /** A known bug to inject. */
  readonly bug?: "hashes-keys-only" | "deletes-without-tombstone" | undefined;
}

/** The root is node 1, and the children of node i are 2i and 2i + 1. An empty subtree has the hash 0. */
interface Tree<V> {
  hashes: Map<number, number>;
  leaves: Map<number, readonly KeyVersion<V>[]>;
}

interface MerkleSpec<V> {
  provides: AntiEntropyStore<V>;
  uses: { links: Links<MerkleMessage<V>> };
  state: Tree<V> & { clock: number };
  timers: { compare: []; expire: [key: string] };
}

const root = 1;
const leafOf = (key: string, depth: number): number => (1 << depth) + (hashPlain53(key) % (1 << depth));
const hashAt = ({ hashes }: Tree<unknown>, node: number): number => hashes.get(node) ?? 0;
const childHashes = (tree: Tree<unknown>, node: number): readonly number[] => [
  hashAt(tree, 2 * node),
  hashAt(tree, 2 * node + 1),
];
const versionsAt = <V>({ leaves }: Tree<V>, leaf: number): readonly KeyVersion<V>[] => leaves.get(leaf) ?? [];

const isNewTo = <V>(known: readonly KeyVersion<V>[], { key, timestamp }: KeyVersion<V>): boolean =>
  isLater(timestamp, (known.find((one) => one.key === key) ?? unwritten).timestamp);

/** Replaces or drops the version of a key, and updates the hashes on the path to the root. */
const replace = <V>(tree: Tree<V>, key: string, version: KeyVersion<V> | null, { depth, bug }: MerkleOptions): void => {
  const leaf = leafOf(key, depth);
  const others = versionsAt(tree, leaf).filter((one) => one.key !== key);
  const versions = version === null ? others : [...others, version].sort((a, b) => (a.key < b.key ? -1 : 1));
  tree.leaves.set(leaf, versions);
  const hashed = bug === "hashes-keys-only" ? versions.map((one) => one.key) : versions;
  tree.hashes.set(leaf, versions.length === 0 ? 0 : hashPlain53(hashed));
  for (let node = leaf >> 1; node >= root; node >>= 1) {
    const children = childHashes(tree, node);
    tree.hashes.set(node, children.every((hash) => hash === 0) ? 0 : hashPlain53(children));
  }
};

/**
 * Two replicas compare the roots of their hash trees, and take turns descending into subtrees that differ. Equal replicas
 * exchange one message, and one differing key costs at most depth + 3. A comparison has no state: if a message is lost,
 * the next comparison finds the difference again.
 *
 * Source: DeCandia and others 2007, Dynamo, replica synchronization.
 */
export const merkleAntiEntropy = <V>(options: MerkleOptions): Module<MerkleSpec<V>> => {
  type S = MerkleSpec<V>;
  const { depth, gossipMs = 40, graceMs = 0, bug } = options;
  const period = { from: gossipMs, to: 2 * gossipMs };
  const store = (s: S["state"], io: IO<S>, version: KeyVersion<V>): void => {
    const { key, value, timestamp } = version;
    if (!isNewTo(versionsAt(s, leafOf(key, depth)), version)) return;
    s.clock = Math.max(s.clock, timestamp.counter);
    replace(s, key, version, options);
    io.up.stored(version);
    if (value !== null) return io.timers.expire.cancel(key);
    if (bug === "deletes-without-tombstone") replace(s, key, null, options);
    if (graceMs > 0) io.timers.expire.set(graceMs, key);
  };
  const compare = (s: S["state"], io: IO<S>, peer: NodeId, node: number, hash: number): void => {
    if (hash === hashAt(s, node)) return;
    if (node < 1 << depth) io.links.send(peer, { kind: "hashes", first: 2 * node, hashes: childHashes(s, node) });
    else io.links.send(peer, { kind: "leaf", leaf: node, versions: versionsAt(s, node) });
  };
  return {
    name: "Merkle anti-entropy",
    source: "DeCandia and others 2007",
    init: () => ({ hashes: new Map(), leaves: new Map(), clock: 0 }),
    start: (_s, io) => io.timers.compare.set(period),
    upon: {
      request: {
        update: (s, io, { key, value }) =>
          store(s, io, { key, value, timestamp: { counter: s.clock + 1, writer: io.self } }),
      },
      links: {
        deliver(s, io, peer, m) {
          if (m.kind === "hashes") {
            for (const [at, hash] of m.hashes.entries()) compare(s, io, peer, m.first + at, hash);
            return;
          }
          for (const version of m.versions) store(s, io, version);
          const versions = versionsAt(s, m.leaf).filter((own) => isNewTo(m.versions, own));
          if (m.kind === "leaf" && versions.length > 0) io.links.send(peer, { kind: "newer", leaf: m.leaf, versions });
        },
      },
      timer: {
        compare(s, io) {
          for (const peer of pickTargets(io.nodes, io.self, 1, io.random))
            io.links.send(peer, { kind: "hashes", first: root, hashes: [hashAt(s, root)] });
          io.timers.compare.set(period);
        },
        expire: (s, _io, key) => replace(s, key, null, options),
      },
    },
  };
};
