import { network, stack } from "../../../../model/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { consensusProperties } from "../properties.ts";
import { oneShotVoting } from "./one-shot-voting.ts";

export const serversOf = (n: number): readonly string[] => Array.from({ length: n }, (_, node) => `s${node + 1}`);

/** Only the lesson on consensus runs it, so it has no workload. */
export const votingScenario: AnyScenario = scenario({
  id: "consensus/one-shot-voting",
  title: "One round of votes: a first attempt at consensus",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: { n: integer("servers", 3, 1, 9), quorum: integer("equal votes that decide a value", 2, 1, 9) },
  setup: ({ n, quorum }) => {
    const server = stack(oneShotVoting(quorum), { links: network() });
    return {
      processes: serversOf(n).map((name) => ({ name, stack: server })),
      workload: () => [],
      properties: consensusProperties(),
    };
  },
});
