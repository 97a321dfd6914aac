import { type Links, type Module, network, type Signed, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, numbered } from "../../../../tools/simulator/index.ts";
import { listsOnlyAsked } from "../../models/properties.ts";
import { assumptionsScenario } from "../../models/roll-call.scenario.ts";
import { rollCall } from "../../models/roll-call.ts";
import { type Addressed, authenticatedLink } from "../authenticated-link.ts";

const ann = 0;
const cat = 2;
const mallory = 3;

type Packet = Signed<Addressed<{ readonly kind: "ping" | "pong"; readonly round: number }>>;

const otherEnd = (node: number): number => (node === ann ? cat : ann);

/** Ann and Cat can't tell that their messages pass through Mallory, who is no member of the roll call. */
const route: Module<{ provides: Links<Packet>; uses: { links: Links<Packet> }; state: Record<never, never> }> = {
  name: "tapped route",
  source: "man-in-the-middle attack",
  init: () => ({}),
  upon: {
    request: {
      send(_s, io, to, packet) {
        if (to !== mallory) io.links.send(to === cat || io.self === cat ? mallory : to, packet);
      },
    },
    links: { deliver: (_s, io, from, packet) => io.up.deliver(from === mallory ? otherEnd(io.self) : from, packet) },
  },
};

const forger: Module<{
  provides: { requests: { forge: () => void }; indications: Record<never, never> };
  uses: { links: Links<Packet> };
  state: Record<never, never>;
}> = {
  name: "forger",
  source: "man-in-the-middle attack",
  init: () => ({}),
  upon: {
    request: {
      // Mallory has no key but his own.
      forge: (_s, io) => io.links.send(ann, io.sign({ to: ann, sequence: 0, message: { kind: "pong", round: 1 } })),
    },
    links: { deliver: (_s, io, from, packet) => io.links.send(otherEnd(from), packet) },
  },
};

/** The roll call with an attacker. If signatures are not checked, a node believes the sender's address. */
export const tappedRollCall = (checksSignatures: boolean): AnyScenario => ({
  ...assumptionsScenario,
  setup: (...settings) => {
    const rules = checksSignatures ? {} : { isMadeBy: () => true };
    const links = network<Packet>("roll call");
    const member = stack(rollCall({ delayMsMax: 10 }), {
      links: stack(authenticatedLink<Packet["body"]["message"]>({ rules }), { stubborn: stack(route, { links }) }),
    });
    const stacks = [member, member, member, stack(forger, { links })];
    return {
      ...assumptionsScenario.setup(...settings),
      processes: stacks.map((one, node) => ({ ...numbered(node), stack: one })),
      properties: properties(listsOnlyAsked),
    };
  },
});
