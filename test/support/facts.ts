import type { Module, Port } from "../../src/model/index.ts";

/** A set of facts on one node. A user that joins later receives the facts already known. */
export interface Facts extends Port {
  readonly requests: { readonly know: (fact: string) => void };
  readonly indications: { readonly fact: (fact: string) => void };
}

/** A module that is meant to be shared by all its users on a node. */
export const facts = (): Module<{ provides: Facts; uses: Record<never, never>; state: { known: string[] } }> => ({
  name: "facts",
  source: "a test",
  init: () => ({ known: [] }),
  joined(s, io) {
    for (const fact of s.known) io.up.fact(fact);
  },
  upon: {
    request: {
      know(s, io, fact) {
        s.known.push(fact);
        io.up.fact(fact);
      },
    },
  },
});
