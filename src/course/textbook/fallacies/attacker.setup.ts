import { type Links, type Module, network, type Signed, stack } from "../../../model/index.ts";
import type { AnyScenario } from "../../../tools/simulator/index.ts";
import type { Addressed } from "../links/authenticated-link.ts";
import { type AuthenticatedLinkRules, authenticatedLink } from "../links/index.ts";
import { secureScenario } from "./secure.scenario.ts";

const customer = 0;
const bank = 1;
const attacker = 2;

/** The way from the customer to the bank leads through the attacker's router, and neither of them can tell. */
const route = <M>(): Module<{ provides: Links<M>; uses: { links: Links<M> }; state: Record<never, never> }> => ({
  name: "tapped route",
  source: "man in the middle",
  init: () => ({}),
  upon: {
    request: { send: (_s, io, _to, message) => io.links.send(attacker, message) },
    links: { deliver: (_s, io, _from, message) => io.up.deliver(customer, message) },
  },
});

type Payment = Signed<Addressed<{ readonly pay: number }>>;

/** Keeps the latest payment. It can pass that on any number of times, or change its amount. */
const eavesdropper: Module<{
  provides: { requests: { pass: () => void; forge: (pay: number) => void }; indications: { recorded: () => void } };
  uses: { links: Links<Payment> };
  state: { recorded: Payment | null };
}> = {
  name: "man in the middle",
  source: "forgery and replay attack",
  init: () => ({ recorded: null }),
  upon: {
    request: {
      pass: (s, io) => io.links.send(bank, s.recorded!),
      forge({ recorded }, io, pay) {
        // A simulated proof names only its signer, so the old one would be valid for any body.
        io.links.send(bank, { ...recorded!, body: { ...recorded!.body, message: { pay } }, proof: new Uint8Array() });
      },
    },
    links: {
      deliver(s, io, _from, message) {
        s.recorded = message;
        io.up.recorded();
      },
    },
  },
};

/** The customer and the bank, with an attacker between them as a process of its own. */
export const withAttacker = (rules: Partial<AuthenticatedLinkRules>): AnyScenario => ({
  ...secureScenario,
  setup: (...settings) => {
    const end = stack(authenticatedLink({ rules }), {
      stubborn: stack(route<Signed<Addressed<unknown>>>(), { links: network("payments") }),
    });
    const ends = ["customer", "bank"].map((name) => ({ name, stack: end }));
    const processes = [...ends, { name: "attacker", stack: stack(eavesdropper, { links: network("payments") }) }];
    return { ...secureScenario.setup(...settings), processes };
  },
});
