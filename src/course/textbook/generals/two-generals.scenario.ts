import { type Bound, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, type Fault, integer, type Setup, scenario } from "../../../tools/simulator/index.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import type { AnyFiniteProtocol } from "./finite-protocol.ts";
import {
  alternatingMessengers,
  countInWindow,
  labelledMessengers,
  oneMessengerEach,
  repeatUntilTimeout,
} from "./finite-protocols.ts";
import { type Campaign, general } from "./general.ts";
import { generalsViews } from "./generals.views.ts";
import { lostAcknowledgement } from "./lost-acknowledgement.story.ts";
import { attackIfNobodyIsCaught, attackTogether, everyGeneralDecides } from "./properties.ts";

/** Milliseconds per round, longer than any message delay. */
const roundMsUsual = 20;
const roundsMax = 40;

type GeneralsBug = "round-shorter-than-way";

/** Captures every messenger from the given round on. */
const capturing = (fromRound: number, roundMs: number): readonly Fault[] => {
  const at = Math.max(0, fromRound * roundMs - 1);
  return [{ kind: "partition", at, until: (roundsMax + 1) * roundMs, form: "full", left: [0], right: [1] }];
};

/** Two generals who follow a finite protocol. From the round `capturedFrom` on, if given, no messenger arrives. */
const generals = (
  protocol: AnyFiniteProtocol,
  isLossy: boolean,
  capturedFrom: number,
  slowdown: number,
  bug?: GeneralsBug,
): Setup => {
  const roundMs = roundMsUsual * slowdown;
  const timeoutMs = bug === "round-shorter-than-way" ? roundMs / 4 : roundMs;
  const camp: Bound<Campaign> = stack(general(protocol, { roundMs: timeoutMs }), { messengers: network() });
  return {
    processes: [
      { name: "general 1", stack: camp },
      { name: "general 2", stack: camp },
    ],
    workload: () => [],
    f: 0,
    properties: isLossy
      ? properties(attackTogether, everyGeneralDecides)
      : properties(attackTogether, attackIfNobodyIsCaught, everyGeneralDecides),
    plan: isLossy && capturedFrom < protocol.rounds ? capturing(capturedFrom, roundMs) : [],
    windowMs: roundMs * (protocol.rounds + 1),
    patienceMs: roundMs,
    dials: { delayMsMin: 10, delayMsMax: 10, duplication: 0 },
  };
};

/** A scenario of two generals who follow a custom protocol. */
export const twoGeneralsOf = (id: string, protocol: AnyFiniteProtocol): AnyScenario =>
  scenario({
    id,
    title: `Two generals: ${protocol.name}`,
    model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
    parameters: {
      capturedFrom: integer("first round whose messengers are all caught (fair-loss)", roundsMax, 0, roundsMax),
    },
    setup: ({ capturedFrom }, { network: links }, _rules, settings) =>
      generals(protocol, links !== "reliable", capturedFrom, slowdownOf(settings)),
    counterexamples: [
      {
        change: "messengers may be caught",
        model: { network: "fair-loss" },
        violates: "TG1",
        parameters: { loss: 0.3 },
      },
    ],
  });

/** The built-in protocol of a name. */
export const protocolOf = (name: string, messengers: number): AnyFiniteProtocol => {
  const half = Math.ceil(messengers / 2);
  switch (name) {
    case "one messenger each":
      return oneMessengerEach;
    case "labelled messengers":
      return labelledMessengers(messengers);
    case "repetition until a timeout":
      return repeatUntilTimeout(Math.max(2, messengers));
    case "counting in a window":
      return countInWindow(half, Math.max(1, messengers - half), Math.max(1, half - 1));
    default:
      return alternatingMessengers(messengers);
  }
};

/** The names of the built-in protocols. */
export const generalsProtocols: readonly [string, ...string[]] = [
  "messengers in turn",
  "one messenger each",
  "labelled messengers",
  "repetition until a timeout",
  "counting in a window",
];

export const twoGeneralsScenario: AnyScenario = scenario({
  id: "generals/two",
  title: "Two generals: no protocol can agree over a lossy link",
  about:
    "Two armies must attack together, but their messengers may be caught. In any run of a finite protocol, the sender of the last messenger cannot know whether it arrived. So the protocol must work without that messenger, then without the one before, and so on until no messenger is left.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: {
    protocol: choice("what the generals agreed on", generalsProtocols),
    messengers: integer("messengers (or rounds)", 4, 1, roundsMax),
    capturedFrom: integer("first round whose messengers are all caught (fair-loss)", roundsMax, 0, roundsMax),
  },
  setup: (
    { protocol, messengers, capturedFrom },
    { network: links },
    { bug }: { readonly bug?: GeneralsBug },
    settings,
  ) => generals(protocolOf(protocol, messengers), links !== "reliable", capturedFrom, slowdownOf(settings), bug),
  views: generalsViews,
  tellingRun: lostAcknowledgement,
  counterexamples: generalsProtocols.map((protocol) => ({
    change: `messengers may be caught: ${protocol}`,
    model: { network: "fair-loss" as const },
    parameters: { protocol, messengers: 2, loss: 0.5 },
    violates: "TG1",
    eventsMax: 6,
  })),
});
