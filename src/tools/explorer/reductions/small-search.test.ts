import { expect, it } from "vitest";
import { network, stack } from "../../../model/index.ts";
import { ownProperty } from "../../checkers/properties/own-property.ts";
import { prepare, scenario } from "../../simulator/index.ts";
import { explore } from "../explore.ts";

// biome-ignore lint/suspicious/noExplicitAny: the protocol's types don't matter here.
type Any = any;

/** The analysis lets each message arrive any number of times, so it finds no end of the receiver's lists. */
const collecting = (messages: number, heardMax: number) => {
  const collector: Any = {
    name: "collector",
    source: "own",
    init: () => ({ heard: [] }),
    upon: {
      request: {
        start(_s: Any, io: Any) {
          for (let n = 0; n < messages; n++) io.links.send(0, { kind: "number", n });
        },
      },
      links: { deliver: (s: Any, io: Any, _from: number, { n }: Any) => io.up.heard(s.heard.push(n)) },
    },
  };
  const few = ownProperty<null>({
    id: "P",
    kind: "safety",
    text: "Few messages arrive.",
    init: () => null,
    on(_s, { name, args }, report) {
      report.premise();
      if (name === "heard" && (args[0] as number) > heardMax) report.violated("too many have arrived");
    },
  });
  return prepare(
    scenario({
      id: "mine/collector",
      title: "Collector",
      parameters: {},
      model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
      setup: () => ({
        processes: [{ name: "a", stack: stack(collector, { links: network() } as Any) }],
        workload: () => [{ node: 0, calls: [{ request: "start", args: [] }] }],
        f: 0,
        properties: [few],
      }),
    }),
  );
};

it.each([
  ["has few states", collecting(3, 3), "holds"],
  ["soon ends at a violation", collecting(12, 1), "violated"],
])("a search that %s doesn't wait for a long analysis", (_title, prepared, verdict) => {
  const found = explore(prepared, { reduction: true });
  expect(found.verdicts[0]!.verdict).toBe(verdict);
  expect(found.irreducible).toBe("the search is shorter than the analysis");
  expect(found.distinct).toBe(explore(prepared).distinct);
  expect(found.localSteps).toBeLessThan(1_500);
});
