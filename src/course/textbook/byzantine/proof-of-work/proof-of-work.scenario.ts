import { network, stack } from "../../../../model/index.ts";
import { type AnyScenario, choice, integer, numbered, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { byzantineLabels } from "../labels.setup.ts";
import { doubleSpender } from "./double-spender.ts";
import { longestChain } from "./longest-chain.ts";
import { difficulty } from "./mining.ts";
import { chainGrowth, commonPrefix } from "./properties.ts";

/** The mean time between two blocks of all miners together. It is far above a message delay, so honest forks are rare. */
const blockMs = 600;

export const proofOfWorkScenario: AnyScenario = scenario({
  id: "byzantine/proof-of-work",
  title: "Sybils and proof of work: names are free, work is not",
  about:
    "A lottery picks who adds the next block, and the longest chain wins. An attacker with many names mines in secret, to undo a confirmed block. With a ticket for each name, it wins. With a ticket for each hash, only its share of the work counts.",
  model: { network: "reliable", nodes: "byzantine", timing: "synchronous" },
  notClaimed: [
    {
      id: "POW1-always",
      text: "Finality: with any share of the work, the attacker sometimes undoes a confirmed block. With the defaults it does in about one run of 9,000.",
    },
  ],
  labels: byzantineLabels,
  parameters: {
    miners: integer("honest miners, each with one name", 2, 1, 9),
    sybils: integer("names of the attacker", 20, 1, 1_000),
    attackerPercent: integer("the attacker's share of the computing power", 10, 1, 90),
    votes: choice("what earns a ticket in the lottery", ["work", "identity"]),
    confirmations: integer("depth at which a block is confirmed", 6, 1, 30),
    blocks: integer("confirmed blocks after which mining ends", 4, 2, 50),
    forges: toggle("the attacker publishes only blocks without work", false),
  },
  setup: ({ miners, sybils, attackerPercent, votes, confirmations, blocks, forges }, _model, rules) => {
    const attackerShare = votes === "work" ? attackerPercent / 100 : sybils / (sybils + miners);
    const honestShare = (1 - attackerShare) / miners;
    const heightMax = blocks + confirmations - 1;
    const optionsOf = (identities: readonly string[], share: number) => ({
      ...rules,
      identities,
      tryMs: blockMs / difficulty / share,
      confirmations,
      heightMax,
    });
    const names = Array.from({ length: sybils }, (_, at) => `sybil ${at + 1}`);
    const processes = [
      ...Array.from({ length: miners }, (_, node) => ({
        ...numbered(node),
        stack: stack(longestChain(optionsOf([`p${node}`], honestShare)), { links: network() }),
      })),
      { name: "attacker", stack: stack(doubleSpender(optionsOf(names, attackerShare), forges), { links: network() }) },
    ];
    return {
      processes,
      workload: (draw) => {
        const genesis = draw.below("genesis", 1_000_000);
        return processes.map((_, node) => ({ node, calls: [{ request: "mine", args: [genesis] }] }));
      },
      roundOf: null,
      properties: [commonPrefix(), chainGrowth(miners, blocks)],
      f: 1,
      // The attacker may only replay messages. Other random lies would spoil its own attack, or give it tries that cost
      // no time.
      faults: { candidates: [miners], behaviours: ["replay"], crashes: 0 },
      patienceMs: Math.ceil((10 * heightMax * blockMs) / (1 - attackerShare)),
    };
  },
  counterexamples: [
    { change: "a Sybil attack: each name has a vote", parameters: { votes: "identity" }, violates: "POW1" },
    { change: "the attacker does most of the work", parameters: { attackerPercent: 60 }, violates: "POW1" },
    { change: "miners rely on the newest block", parameters: { confirmations: 1 }, violates: "POW1" },
  ],
});
