import { type AnyProperty, properties } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Draw,
  integer,
  type Script,
  type Setup,
  scenario,
  toggle,
} from "../../../tools/simulator/index.ts";
import { deadCoordinator } from "./dead-coordinator.story.ts";
import { commitLabels } from "./labels.setup.ts";
import { abortValidity, commitAgreement, commitTermination, commitValidity, nonBlocking } from "./properties.ts";
import { twoPhaseCommitViews } from "./two-phase-commit.views.ts";
import { type CoordinatorRules, twoPhaseCoordinator } from "./two-phase-coordinator.ts";
import { type ParticipantRules, twoPhaseParticipant } from "./two-phase-participant.ts";

/** The client at the coordinator commits one transaction after the other. Each participant votes, mostly yes. */
export const transactionsOf =
  (participants: readonly number[], transactions: number, noOneIn: number) =>
  (draw: Draw): readonly Script[] => [
    {
      node: 0,
      resumes: true,
      calls: Array.from({ length: transactions }, (_, at) => ({
        request: "commit",
        args: [at + 1],
        afterMs: 5,
        until: ["decide"],
      })),
    },
    ...participants.map((node) => ({
      node,
      resumes: true,
      calls: Array.from({ length: transactions }, (_, at) => ({
        request: "vote",
        args: [at + 1, noOneIn > 0 && draw.below("vote", noOneIn) === noOneIn - 1 ? "no" : "yes"],
        until: ["decide"],
      })),
    })),
  ];

const processesOf = (
  participants: readonly number[],
  cooperative: boolean,
  doubtMs: number,
  rules: Partial<CoordinatorRules & ParticipantRules>,
): Setup["processes"] => [
  { name: "coordinator", stack: twoPhaseCoordinator({ rules }) },
  ...participants.map((node) => ({
    name: `participant ${node}`,
    stack: twoPhaseParticipant({ coordinator: 0, cooperative, doubtMs, rules }),
  })),
];

const propertiesOf = (participants: readonly number[], asksForNonBlocking: boolean): readonly AnyProperty[] =>
  properties(
    commitAgreement("AC1"),
    commitValidity("AC2", participants),
    abortValidity("AC3"),
    commitTermination("AC4"),
    ...(asksForNonBlocking ? [nonBlocking("NBAC1")] : []),
  );

const parameters = {
  participants: integer("participants", 2, 1, 9),
  transactions: integer("transactions", 2, 1, 100),
  noOneIn: integer("one vote in so many is a no; 0 for none", 6, 0, 100),
  crashes: integer("crashes", 2, 0, 20),
  doubtMs: integer("milliseconds between two questions of a participant in doubt", 50, 1, 100_000),
  nonBlocking: toggle("ask also for what two-phase commit does not claim: termination while others are down", false),
  coordinatorStopsAtMs: integer("time at which the coordinator crashes, 0 for a time that is drawn", 0, 0, 10_000),
} as const;

const about =
  "A participant that has voted yes may neither commit nor abort until it learns the outcome. If the coordinator is down, the participant is in doubt and keeps its locks. Participants always agree, but they finish only once every process is up again. If the coordinator stays down forever, the participants in doubt block. Set nonBlocking=true to check for that: it adds the property that they decide anyway, which two-phase commit violates.";

const scenarioOf = (id: string, title: string, cooperative: boolean): AnyScenario =>
  scenario({
    id,
    title,
    about,
    model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
    notClaimed: [
      {
        id: "NBAC1",
        text: "Non-blocking: every correct process that took part eventually decides, whichever others are down. Instead, a participant that voted yes and cannot learn the outcome stays in doubt.",
      },
    ],
    labels: commitLabels,
    views: twoPhaseCommitViews,
    parameters,
    setup: (values, { nodes }, rules: Partial<CoordinatorRules & ParticipantRules>) => {
      const participants = Array.from({ length: values.participants }, (_, at) => at + 1);
      const stopsAtMs = values.coordinatorStopsAtMs;
      const stops = nodes === "crash-stop";
      return {
        processes: processesOf(participants, cooperative, values.doubtMs, rules),
        workload: transactionsOf(participants, values.transactions, values.noOneIn),
        properties: propertiesOf(participants, values.nonBlocking),
        // If nodes never recover, the interesting crash is that of the coordinator.
        faults: stopsAtMs > 0 ? { crashes: 0 } : stops ? { crashes: 1, candidates: [0] } : { crashes: values.crashes },
        plan: stopsAtMs > 0 ? [{ kind: "crash", at: stopsAtMs, node: 0 }] : [],
        // Blocking only occurs if a process never recovers.
        f: stops || values.nonBlocking ? 1 : 0,
        windowMs: 500,
        patienceMs: 5_000,
      };
    },
    stateSearches: [
      { parameters: { transactions: 1, noOneIn: 0 }, crashes: 0, timeouts: 2, carries: "multiset" },
      { parameters: { transactions: 1, noOneIn: 2 }, crashes: 1, timeouts: 1, carries: "multiset" },
      { parameters: { participants: 1, transactions: 1, noOneIn: 2 }, crashes: 1, sync: "at once", liveness: true },
    ],
    ...(cooperative ? {} : { tellingRun: deadCoordinator }),
    counterexamples: [
      {
        change: "non-blocking, which is not claimed: a process crashes and never recovers",
        parameters: { nonBlocking: true },
        violates: "NBAC1",
      },
      {
        change:
          "non-blocking, which is not claimed: the coordinator crashes for good, and a participant stays in doubt",
        model: { nodes: "crash-stop" },
        parameters: { nonBlocking: true, transactions: 1, noOneIn: 0, doubtMs: 4_000 },
        violates: "NBAC1",
        eventsMax: 12,
      },
      {
        name: "vote-not-logged",
        change: "the vote is kept in memory only: a participant that recovers has forgotten it",
        rules: { logsVote: () => false },
        violates: "AC1",
        eventsMax: 12,
      },
    ],
  });

export const twoPhaseCommitScenario: AnyScenario = scenarioOf(
  "commit/two-phase",
  "Two-phase commit: what happens when the coordinator dies",
  false,
);

export const cooperativeTerminationScenario: AnyScenario = scenarioOf(
  "commit/cooperative-termination",
  "Two-phase commit: ask the other participants for the outcome",
  true,
);
