import {
  type Ban,
  calls,
  type Deed,
  type Goal,
  type Playground,
  together,
} from "../../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../../tools/simulator/index.ts";
import { flpScenario } from "./flp.scenario.ts";
import { ballotsOf, chosenValues, hasChosen } from "./paxos.picture.ts";
import { ballotRequests, ringRun, startsBallot, waitsForDecision } from "./ring.playground.ts";
import { A, B, majority, withSeparateRoles } from "./separate-roles.setup.ts";

const byHand = "when you say";
const fixed = "every 40 ms";
const doubling = "after 40, 80, 160, … ms";
const timeoutMs = 40;
const refusalsWanted = 4;
const lastBallot = 9;

const noCrashes: Ban = { verbs: ["crash"], reason: "This adversary needs no crash. Use timing alone." };
const handsOff: Ban = {
  verbs: ["crash", "cut off", "deliver", "delay", "hold", "time out"],
  reason: "For this goal, you may only set the message delay.",
};

/** The number of ballots that got their promises, and then failed in phase 2. */
const spoiled = (snapshot: Snapshot): number =>
  ballotsOf(snapshot).filter(({ refusedAccept }) => refusedAccept.size >= majority).length;

const outlasts = (snapshot: Snapshot): boolean => {
  const ballots = ballotsOf(snapshot);
  return !ballots.some(hasChosen) && ballots.some(({ ballot }) => ballot >= lastBallot);
};

const unlessChosen = (snapshot: Snapshot, advice: string, otherwise: string): string =>
  chosenValues(snapshot).length > 0 ? `A value is chosen, and that is final. ${advice}` : otherwise;

const delayAdvice = (snapshot: Snapshot): string =>
  ballotsOf(snapshot).length > 1 ? "" : "Set the delay, and press Play.";

const interrupts = (at: string, says: string): readonly Deed[] => [
  { kind: "wait", until: 15 },
  { ...startsBallot(at), says },
];

const goals: readonly Goal[] = [
  {
    id: "bivalent",
    title: "Turn the outcome",
    text: "A's accept(1, cat) is about to reach the acceptors. Get dog chosen instead, without a crash.",
    hint: "Touch the three accept requests, and hold each of them back. Then let B start a ballot.",
    moral:
      "The state was still bivalent: it could lead to cat or to dog. You changed no proposal and lost no message. Timing alone picked the result.",
    opening: [startsBallot(A), { kind: "wait", until: 23 }],
    bans: [noCrashes],
    coach: (snapshot) =>
      chosenValues(snapshot).includes("cat")
        ? "Now cat is chosen. Reset, and hold the requests before they arrive."
        : "",
    reached: (snapshot) => chosenValues(snapshot).includes("dog"),
    solution: {
      deeds: [
        { kind: "hold", message: "accept(", isForAll: true, says: "The adversary holds back A's accept requests." },
        { ...startsBallot(B), says: "To B, A might have crashed. B goes ahead." },
        waitsForDecision,
      ],
    },
  },
  {
    id: "duel",
    title: "Keep them duelling",
    text: `Spoil ${refusalsWanted} ballots at the last moment: each gets its promises, but a majority refuses its accept request. No value may be chosen.`,
    hint: "Start A, and press Play. While A's promises travel back, start B. While B's promises travel back, start A again. Pause whenever you like.",
    moral:
      "Each accept request arrived after a higher prepare. No process crashed and no message was lost, and you could repeat this forever. FLP says that without a bound on delays, every deterministic consensus algorithm has a run that never decides.",
    bans: [noCrashes],
    coach: (snapshot) =>
      unlessChosen(
        snapshot,
        "Undo, and start the rival's ballot sooner.",
        ballotsOf(snapshot).length === 0
          ? "Start a ballot of A, and be ready to start one of B."
          : `Spoiled so far: ${spoiled(snapshot)} of ${refusalsWanted}.`,
      ),
    reached: (snapshot) => spoiled(snapshot) >= refusalsWanted && chosenValues(snapshot).length === 0,
    solution: {
      deeds: [
        { ...startsBallot(A), says: "A starts ballot 1." },
        ...interrupts(B, "B starts now, so prepare(2) arrives just before accept(1, cat)."),
        ...interrupts(A, "A does the same to B with ballot 3."),
        ...interrupts(B, "And B does it to A again."),
        ...interrupts(A, "Nothing has changed but the ballot numbers."),
      ],
    },
  },
  {
    id: "livelock",
    title: "A duel by itself",
    text: `Now each proposer retries every 40 ms, and B starts 20 ms after A. Set the message delay so that ballot ${lastBallot} starts before any value is chosen.`,
    hint: "A proposer sends its accept request two delays after its prepare. Its rival sends a higher prepare after 20 ms.",
    moral:
      "This is a livelock, and it needed no clever adversary. A network that is slower than the fixed timeout allows for is enough: each ballot is overtaken before it can finish.",
    settings: { retries: fixed, delayMs: 5 },
    unlocks: ["delayMs"],
    bans: [handsOff],
    coach: (snapshot) => unlessChosen(snapshot, "Try a longer delay.", delayAdvice(snapshot)),
    reached: outlasts,
    solution: {
      settings: { delayMs: 15 },
      deeds: [{ kind: "wait", until: 1, says: "With 15 ms, the promises take 30 ms, and the rival starts after 20." }],
    },
  },
  {
    id: "back-off",
    title: "Beat the back-off",
    text: `Now the proposers double their timeout after each attempt. Again, set the delay so that ballot ${lastBallot} starts before any value is chosen.`,
    hint: "The timeouts grow without limit. Does your slider?",
    moral:
      "Your delays have a bound, so the timeouts outgrow them, and one ballot gets the time to finish. That is partial synchrony. It does not contradict FLP, whose adversary can always choose a longer delay.",
    settings: { retries: doubling },
    unlocks: ["delayMs"],
    bans: [handsOff],
    coach: (snapshot) => unlessChosen(snapshot, "Would any other delay do better?", delayAdvice(snapshot)),
    reached: outlasts,
    isImpossible: true,
    solution: {
      settings: { delayMs: 30 },
      deeds: [
        { ...waitsForDecision, says: "The longest delay spoils the first ballots. But the timeouts keep growing." },
      ],
    },
  },
];

export const flpPlayground: Playground = {
  caption:
    "You are the adversary of real Paxos. These links lose nothing, but you choose when each message arrives and when a proposer times out. You can put off the decision, but you cannot make the proposers disagree.",
  settings: [
    { kind: "choice", name: "retries", text: "Proposers retry", options: [byHand, fixed, doubling] },
    { kind: "slider", name: "delayMs", text: "Message delay", min: 5, max: 30, step: 5, initial: 10, unit: "ms" },
  ],
  run: ({ retries, delayMs }) => ({
    ...ringRun(Number(delayMs)),
    scenario: withSeparateRoles(flpScenario, {
      notifiesAll: true,
      isManual: retries === byHand,
      lateMs: timeoutMs / 2,
      changes: { patience: (_baseMs, attempt) => timeoutMs * (retries === doubling ? 1 << Math.min(attempt, 20) : 1) },
    }),
    properties: [
      { id: "C1", name: "Termination: every proposer decides" },
      { id: "C4", name: "Agreement: all decide the same value" },
    ],
    ...(retries === byHand
      ? { requests: ballotRequests, msPerSecond: 5 }
      : {
          timers: [{ name: "proposer.retry", text: "Time out now" }],
          msPerSecond: 12,
          opening: [{ kind: "move", move: together(calls(A, "propose", "cat"), calls(B, "propose", "dog")) }],
        }),
  }),
  goals,
};
