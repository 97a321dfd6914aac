import type { Links, Module } from "../../../model/index.ts";
import { perNode } from "../../../model/index.ts";
import { addNumber, emptyNumberSet, hasNumber, type NumberSet } from "./number-set.ts";

/** A message with its sequence number from one process to another. */
export interface Numbered<M> {
  readonly sequence: number;
  readonly message: M;
}

/** The rules of links that deliver once. */
export interface PerfectLinkRules {
  /** Whether a sequence number is new. Without this check every retransmission is delivered (PL2). */
  readonly isNew: (delivered: NumberSet, sequence: number) => boolean;
}

/** The textbook rules. */
export const perfectLinkRules: PerfectLinkRules = { isNew: (delivered, sequence) => !hasNumber(delivered, sequence) };

/**
 * Perfect point-to-point links: each message that a stubborn link delivers repeatedly is delivered once (PL2). Messages
 * are numbered per receiver, so the receiver stores one number and the gaps above it instead of the book's growing set.
 * This state is volatile: a receiver that recovers delivers messages again (the logged link doesn't).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 2.2, "Eliminate Duplicates".
 */
export const perfectLink = <M>({
  rules = {},
}: {
  readonly rules?: Partial<PerfectLinkRules>;
} = {}): Module<{
  provides: Links<M>;
  uses: { stubborn: Links<Numbered<M>> };
  state: { sent: number[]; delivered: NumberSet[] };
}> => {
  const { isNew } = { ...perfectLinkRules, ...rules };
  return {
    name: "perfect link",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 2.2",
    init: ({ nodes }) => ({ sent: perNode(nodes, () => 0), delivered: perNode(nodes, emptyNumberSet) }),
    upon: {
      request: {
        send(s, io, to, message) {
          const sequence = s.sent[to]!++;
          io.stubborn.send(to, { sequence, message });
        },
      },
      stubborn: {
        deliver(s, io, from, { sequence, message }) {
          const delivered = s.delivered[from]!;
          if (!isNew(delivered, sequence)) return;
          addNumber(delivered, sequence);
          io.up.deliver(from, message);
        },
      },
    },
  };
};
