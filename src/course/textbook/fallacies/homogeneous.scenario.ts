import { type Links, type Module, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, scenario } from "../../../tools/simulator/index.ts";
import { noCreation } from "../links/properties.ts";

type Mistake = { readonly bug?: "host-byte-order" };

/** Sends 16-bit numbers as two bytes. */
const numberLink = (
  hostOrder: string,
  { bug }: Mistake,
): Module<{ provides: Links<number>; uses: { links: Links<readonly number[]> }; state: Record<never, never> }> => {
  const wireOrder = bug === "host-byte-order" ? hostOrder : "big-endian";
  const arranged = (bytes: readonly number[]): readonly number[] =>
    wireOrder === "big-endian" ? bytes : bytes.toReversed();
  return {
    name: "number link",
    source: "network byte order",
    init: () => ({}),
    upon: {
      request: {
        send(_s, io, to, value) {
          io.links.send(to, arranged([value >> 8, value & 0xff]));
        },
      },
      links: {
        deliver(_s, io, from, bytes) {
          const [high = 0, low = 0] = arranged(bytes);
          io.up.deliver(from, (high << 8) | low);
        },
      },
    },
  };
};

export const homogeneousScenario: AnyScenario = scenario({
  id: "fallacies/homogeneous",
  title: "Fallacy 8: the network is homogeneous",
  about:
    "A little-endian laptop sends a number to a big-endian server. Both use network byte order on the wire. If each uses the order of its own memory, equal computers still understand each other, but this server reads 1 as 256.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: { server: choice("byte order of the server", ["big-endian", "little-endian"]) },
  setup: ({ server }, _model, mistake: Mistake) => ({
    processes: [
      { name: "laptop", stack: stack(numberLink("little-endian", mistake), { links: network() }) },
      { name: "server", stack: stack(numberLink(server, mistake), { links: network() }) },
    ],
    workload: (draw) => [{ node: 0, calls: [{ request: "send", args: [1, draw.between("number", 1, 9)] }] }],
    properties: properties(noCreation("PL3")),
    f: 0,
  }),
  counterexamples: [
    {
      name: "host-byte-order",
      change: "numbers travel in the byte order of each host",
      rules: { bug: "host-byte-order" },
      violates: "PL3",
      eventsMax: 3,
    },
  ],
});
