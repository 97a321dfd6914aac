import { anything, equal, fieldsOf, type Module, type Signed, signedOf } from "../../../../model/index.ts";
import type { Consensus } from "../../consensus/consensus.ts";
import type { CommandLog } from "../../consensus/log/command-log.ts";
import { faultyMax } from "../hotstuff/blocks.ts";

/** Options of Byzantine consensus. */
export interface ByzantineConsensusOptions {
  /** `weak`: a liar's value may be decided. `strong`, the default: only the value of a correct process, or null. */
  readonly validity?: "weak" | "strong";
  readonly bug?: "decides-no-op" | "never-decides-null";
}

const isProposal = signedOf(fieldsOf<{ proposal: unknown }>({ proposal: anything }));

/**
 * Byzantine consensus on a log that tolerates liars, such as HotStuff below a `retryingProposer`. All processes read
 * the same signed proposals in the same order, so they agree. Whether validity is weak or strong depends on how many
 * proposals they read before they decide. The decision null is the book's □, which means that the correct processes
 * proposed different values.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, section 5.6, for the two specifications.
 */
export const byzantineConsensus = <V>({
  validity = "strong",
  bug,
}: ByzantineConsensusOptions = {}): Module<{
  provides: Consensus<V | null>;
  uses: { log: CommandLog<Signed<{ readonly proposal: V | null }>> };
  state: { proposals: Signed<{ readonly proposal: V | null }>[]; decided: boolean };
}> => ({
  name: "Byzantine consensus",
  source: "Cachin, Guerraoui, Rodrigues 2011, section 5.6",
  init: () => ({ proposals: [], decided: false }),
  upon: {
    request: { propose: (_s, io, proposal) => io.log.propose(io.sign({ proposal })) },
    log: {
      committed(s, io, _index, entry) {
        if (s.decided) return;
        const decide = (value: V | null): void => {
          s.decided = true;
          io.up.decide(value);
        };
        if (entry === null) {
          if (bug === "decides-no-op") decide(null);
          return;
        }
        if (!isProposal(entry) || !io.nodes.includes(entry.signer) || !io.verify(entry)) return;
        const { proposal } = entry.body;
        if (validity === "weak") return decide(proposal);

        if (s.proposals.every(({ signer }) => signer !== entry.signer)) s.proposals.push(entry);
        const f = faultyMax(io.nodes.length);
        // Decide a value that f + 1 processes proposed: at least one of them is correct.
        if (s.proposals.filter(({ body }) => equal(body.proposal, proposal)).length > f) return decide(proposal);
        // Of 2f + 1 proposers, at least f + 1 are correct. If those had all proposed the same value, it would have been
        // decided above. So the correct processes disagree, and null may be decided.
        if (s.proposals.length > 2 * f) decide(bug === "never-decides-null" ? proposal : null);
      },
    },
  },
});
