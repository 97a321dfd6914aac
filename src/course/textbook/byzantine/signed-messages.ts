import {
  anything,
  equal,
  fieldsOf,
  type Links,
  listOf,
  type Module,
  type NodeId,
  type Shape,
  type Signed,
  signedOf,
  wholeNumber,
} from "../../../model/index.ts";
import type { ByzantineGenerals, Council } from "./byzantine-generals.ts";

/** The data that a general signs: the order and the previous signers. */
export interface Endorsement<V> {
  readonly value: V;
  readonly after: readonly NodeId[];
}

/** An order with the signatures of all generals on its path, the commander's first. */
export interface SignedOrder<V> {
  readonly value: V;
  readonly signatures: readonly Signed<Endorsement<V>>[];
}

const isSignedOrder: Shape = fieldsOf<SignedOrder<unknown>>({
  value: anything,
  signatures: listOf(signedOf(fieldsOf<Endorsement<unknown>>({ value: anything, after: listOf(wholeNumber) }))),
});

/** The rules of signed messages. Each can be broken separately. */
export interface SignedMessagesRules {
  /** Whether to accept a signature, given whether it is genuine. */
  readonly believes: (genuine: boolean) => boolean;
}

/** The rules of the paper. */
const signedMessagesRules: SignedMessagesRules = { believes: (genuine) => genuine };

const signersOf = <V>({ signatures }: SignedOrder<V>): readonly NodeId[] => signatures.map(({ signer }) => signer);

/**
 * Whether each signature covers the order and the signatures before it. Otherwise a chain could be shortened or
 * recombined.
 */
const isChain = <V>(order: SignedOrder<V>): boolean => {
  const signers = signersOf(order);
  return order.signatures.every(
    ({ body }, at) =>
      equal(body.value, order.value) &&
      body.after.length === at &&
      body.after.every((signer, before) => signer === signers[before]),
  );
};

/**
 * The Byzantine generals with signed messages, SM(m): generals can't deny their signatures, so a commander that signs
 * two orders is exposed. Tolerates m traitors among any n ≥ m + 2 generals, in m + 1 rounds. The last round is
 * necessary: a traitor may hold an order back until no general can relay it any more. Signatures don't replace
 * synchrony: if messages may be late, n ≥ 3f + 1 is required again (Dwork, Lynch, Stockmeyer 1988).
 *
 * Source: Lamport, Shostak, Pease 1982, section 4; Dolev, Strong 1983.
 */
export const signedMessages = <V>(
  council: Council<V>,
  { rules = {} }: { readonly rules?: Partial<SignedMessagesRules> } = {},
): Module<{
  provides: ByzantineGenerals<V>;
  uses: { links: Links<SignedOrder<V>> };
  state: { round: number; orders: V[] };
  timers: { roundEnds: [] };
}> => {
  const { believes } = { ...signedMessagesRules, ...rules };
  return {
    name: "signed messages",
    source: "Lamport, Shostak, Pease 1982, section 4",
    init: () => ({ round: 0, orders: [] }),
    start(_s, io) {
      if (io.self !== council.commander) io.timers.roundEnds.set(council.roundMs);
    },
    upon: {
      request: {
        order(_s, io, value) {
          if (io.self !== council.commander) return io.note("only the commander gives orders");
          const signatures = [io.sign({ value, after: [] })];
          for (const node of io.nodes) if (node !== io.self) io.links.send(node, { value, signatures });
        },
      },
      links: {
        deliver(s, io, from, order) {
          if (!isSignedOrder(order)) return io.note("ignores a malformed order from", from);
          const signers = signersOf(order);
          const inTime = signers.length > s.round && signers.length <= council.m + 1;
          const wellFormed =
            signers[0] === council.commander &&
            new Set(signers).size === signers.length &&
            signers.every((signer) => io.nodes.includes(signer)) &&
            isChain(order);
          if (!inTime || !wellFormed || signers.includes(io.self))
            return io.note("not an order of this round", signers);
          if (!order.signatures.every((signature) => believes(io.verify(signature)))) return io.note("forged", signers);
          if (s.orders.some((known) => equal(known, order.value))) return;
          s.orders.push(order.value);
          if (signers.length > council.m) return;
          const signatures = [...order.signatures, io.sign({ value: order.value, after: signers })];
          for (const node of io.nodes)
            if (node !== io.self && !signers.includes(node)) io.links.send(node, { value: order.value, signatures });
        },
      },
      timer: {
        roundEnds(s, io) {
          if (s.round === council.m) return io.up.obey(s.orders.length === 1 ? s.orders[0]! : council.fallback);
          s.round++;
          io.timers.roundEnds.set(council.roundMs);
        },
      },
    },
  };
};
