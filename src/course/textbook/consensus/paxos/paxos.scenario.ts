import { erase, type NodeId, type SystemModel, typed } from "../../../../model/index.ts";
import type { AnyProperty } from "../../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Draw,
  type Goal,
  integer,
  numbered,
  type Script,
  type Setup,
  scenario,
} from "../../../../tools/simulator/index.ts";
import { withFourProcesses } from "../../four-processes.setup.ts";
import { withInvariants } from "../invariants/with-invariants.setup.ts";
import { paxosLabels } from "../labels.setup.ts";
import { consensusProperties, consensusSafety } from "../properties.ts";
import { type Acceptor, acceptor } from "./acceptor.ts";
import type { Vote } from "./ballot.ts";
import { paxosInvariants } from "./invariants/paxos.properties.ts";
import { forgetsAtRestart, type PaxosChanges } from "./known-bugs.ts";
import { paxos } from "./paxos.ts";

/** The first `proposers` processes each propose a distinct value at a random time, and wait for the decision. */
export const proposals =
  (proposers: number, withinMs: number) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: proposers }, (_, node) => ({
      node,
      calls: [{ request: "propose", args: [`v${node}`], afterMs: draw.pause("pause", withinMs), until: ["decide"] }],
    }));

const parameters = {
  n: integer("processes, each proposer, acceptor and learner", 3, 1, 9),
  proposers: integer("processes that propose", 3, 1, 9),
  f: integer("processes that may stop for good", 1, 0, 4),
  retryMs: integer("milliseconds of a proposer's first timeout", 40, 1, 10_000),
  attempts: integer("times that a proposer asks before it gives up", 1_000, 1, 1_000),
};

interface Values {
  readonly n: number;
  readonly proposers: number;
  readonly f: number;
  readonly retryMs: number;
  readonly attempts: number;
  readonly learners?: number;
}

/** Intermediate goals for a staged search: a run in which a forgetful acceptor lets two values be decided. */
const goalsOf = (n: number): readonly Goal[] => {
  const nodes: readonly NodeId[] = Array.from({ length: n }, (_, node) => node);
  type Look = Parameters<Goal["reached"]>[0];
  /** The vote that a majority has accepted, as a learner sees it. */
  const chosenIn = (look: Look): Vote<string> | undefined => {
    for (const node of nodes) {
      const learner = look.state(node, "learner") as { readonly votes: readonly (Vote<string> | null)[] } | undefined;
      for (const vote of learner?.votes ?? [])
        if (vote !== null && 2 * learner!.votes.filter((each) => each?.ballot === vote.ballot).length > n) return vote;
    }
    return undefined;
  };
  const isAskedFor = (look: Look, isIt: (vote: Vote<string>) => boolean): boolean =>
    nodes.some((node) => {
      const proposer = look.state(node, "proposer") as
        | { readonly phase: string; readonly vote: Vote<string> | null }
        | undefined;
      return proposer?.phase === "asks" && proposer.vote !== null && isIt(proposer.vote);
    });
  const holders = (look: Look): number =>
    nodes.filter((node) => (look.record(node, "acceptor", "accepted") ?? null) !== null).length;
  const askedFor = (look: Look): readonly string[] =>
    nodes.flatMap((node) => {
      const proposer = look.state(node, "proposer") as { readonly vote: Vote<string> | null } | undefined;
      return proposer == null || proposer.vote === null ? [] : [proposer.vote.value];
    });
  return [
    {
      id: "rivals",
      text: "two proposers have asked for two values",
      reached: (look) => new Set(askedFor(look)).size > 1,
    },
    { id: "chosen", text: "a process knows which value was chosen", reached: (look) => chosenIn(look) !== undefined },
    {
      id: "forgotten",
      text: "a value was chosen, and no majority remembers that it accepted one",
      reached: (look) => chosenIn(look) !== undefined && 2 * holders(look) <= n,
    },
    {
      id: "contradicted",
      text: "a proposer asks for another value than the one that was chosen, in a higher ballot",
      reached: (look) => {
        const chosen = chosenIn(look);
        return (
          chosen !== undefined &&
          isAskedFor(look, ({ ballot, value }) => ballot > chosen.ballot && value !== chosen.value)
        );
      },
    },
  ];
};

const setup = (
  values: Values,
  model: SystemModel,
  rules: Partial<PaxosChanges>,
  properties: readonly AnyProperty[],
): Setup => {
  const { n, f, retryMs, attempts, learners = n } = values;
  const remembering = rules.acceptorMemory ?? ((module) => module);
  const one = paxos<string>({
    rules,
    retryMs,
    attemptsMax: attempts,
    accepting: typed(remembering(erase(acceptor<string>({ rules, learners })))) as Acceptor<string>,
  });
  return withInvariants(paxosInvariants(), model, {
    processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: one })),
    workload: proposals(Math.min(values.proposers, n), 60),
    properties,
    adversaryIn: "consensus/flp",
    goals: goalsOf(n),
    f,
    faults: { crashes: model.nodes === "crash-recovery" ? 2 : f },
    windowMs: 400,
    patienceMs: 4_000,
  });
};

export const paxosScenario: AnyScenario = scenario({
  id: "consensus/paxos",
  title: "Paxos: agree on one value although processes crash",
  about:
    "Promises keep two ballots from choosing different values. They are on disk, so they survive crashes. Proposers back off for longer each time, so that one of them eventually succeeds.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: paxosLabels,
  parameters,
  setup: (values, model, rules: Partial<PaxosChanges>) => setup(values, model, rules, consensusProperties()),
  // One proposer whose messages all arrive, so it sends each request once.
  stateSearches: [{ parameters: { n: 3, proposers: 1, attempts: 1 }, crashes: 0, carries: "multiset", liveness: true }],
  counterexamples: [
    {
      name: "greater-or-equal",
      change: "an acceptor rejects the ballot that it has promised, comparing “greater or equal” instead of “greater”",
      rules: { mayAccept: (promised, ballot) => ballot > promised },
      violates: "C1",
    },
    {
      name: "own-value",
      change: "phase 2 proposes the proposer's own value, whatever was accepted before",
      rules: { valueToAsk: (_promises, own) => own },
      violates: "C4",
    },
    {
      name: "forgets-promise",
      change: "an acceptor forgets its promise when it restarts",
      rules: { acceptorMemory: forgetsAtRestart },
      violates: "C4",
    },
    {
      name: "duelling-proposers",
      change: "two proposers do not back off for longer each time, and pre-empt each other forever",
      model: { timing: "unknown-bound" },
      parameters: { proposers: 2 },
      rules: { climbs: () => true, patience: (baseMs) => baseMs },
      violates: "C1",
    },
  ],
});

const plainly = { sync: "at once", carries: "multiset", order: "few interruptions first" } as const;

export const paxosSafetyScenario: AnyScenario = scenario({
  id: "consensus/paxos-safety",
  title: "Paxos without timing: it may get stuck but never disagrees",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: paxosLabels,
  parameters: {
    ...parameters,
    learners: integer("number of processes, from the first, that learn what was accepted", 9, 1, 9),
  },
  setup: (values, model, rules: Partial<PaxosChanges>) => setup(values, model, rules, consensusSafety()),
  // Three searches: two ballots and a crash, three ballots, and two ballots with one more timeout.
  stateSearches: [
    {
      parameters: { n: 3, proposers: 2, attempts: 1, learners: 2 },
      crashes: 1,
      timeouts: 2,
      statesMax: 1_000_000,
      ...plainly,
    },
    { parameters: { n: 3, proposers: 2, attempts: 2, learners: 2 }, crashes: 0, timeouts: 3, ...plainly },
  ],
});

/** The safety scenario with four processes. */
export const evenPaxosScenario: AnyScenario = withFourProcesses(paxosSafetyScenario);
