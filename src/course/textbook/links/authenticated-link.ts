import type { Links, Module, NodeId, Shape, Signed } from "../../../model/index.ts";
import { anything, fieldsOf, perNode, signedOf, wholeNumber } from "../../../model/index.ts";
import { addNumber, emptyNumberSet, hasNumber, type NumberSet } from "./number-set.ts";

/**
 * The authenticated data. It includes receiver and number, so that a signed message can't be replayed, to this or
 * another receiver.
 */
export interface Addressed<M> {
  readonly to: NodeId;
  readonly sequence: number;
  readonly message: M;
}

const isAddressed: Shape = signedOf(
  fieldsOf<Addressed<unknown>>({ to: wholeNumber, sequence: wholeNumber, message: anything }),
);

/** The rules of an authenticated link. */
export interface AuthenticatedLinkRules {
  /** Whether the claimed sender made the proof. Authenticity (AL3) depends on this check. */
  readonly isMadeBy: (isValid: boolean, signer: NodeId, sender: NodeId) => boolean;
  /** Whether the message is addressed to this process: a proof made for one receiver is valid at all others too. */
  readonly isFor: (to: NodeId, self: NodeId) => boolean;
  /** Whether the message is new. Authentication doesn't prove freshness: a valid message can be replayed. */
  readonly isNew: (delivered: NumberSet, sequence: number) => boolean;
}

/** The textbook rules. */
const authenticatedLinkRules: AuthenticatedLinkRules = {
  isMadeBy: (isValid, signer, sender) => isValid && signer === sender,
  isFor: (to, self) => to === self,
  isNew: (delivered, sequence) => !hasNumber(delivered, sequence),
};

/**
 * Authenticated links over a network that can forge messages: each message carries a proof of its sender, receiver and
 * number. `io.sign` stands for the book's message authentication code.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 2.4, "Authenticate and Filter".
 */
export const authenticatedLink = <M>({
  rules = {},
}: {
  readonly rules?: Partial<AuthenticatedLinkRules>;
} = {}): Module<{
  provides: Links<M>;
  uses: { stubborn: Links<Signed<Addressed<M>>> };
  state: { sent: number[]; delivered: NumberSet[] };
}> => {
  const { isMadeBy, isFor, isNew } = { ...authenticatedLinkRules, ...rules };
  return {
    name: "authenticated link",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 2.4",
    init: ({ nodes }) => ({ sent: perNode(nodes, () => 0), delivered: perNode(nodes, emptyNumberSet) }),
    upon: {
      request: {
        send(s, io, to, message) {
          const sequence = s.sent[to]!++;
          io.stubborn.send(to, io.sign({ to, sequence, message }));
        },
      },
      stubborn: {
        deliver(s, io, from, signed) {
          const delivered = s.delivered[from];
          if (delivered === undefined || !isAddressed(signed)) return io.note("ignores a malformed message from", from);
          if (!isMadeBy(io.verify(signed), signed.signer, from))
            return io.note("rejects a message forged in the name of", from);
          const { to, sequence, message } = signed.body;
          if (!isFor(to, io.self)) return io.note("rejects a message addressed to", to);
          if (!isNew(delivered, sequence)) return;
          addNumber(delivered, sequence);
          io.up.deliver(from, message);
        },
      },
    },
  };
};
