import { calls, type Deed, type Goal, type Playground, together } from "../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";
import { balanceOf, banks, decisionOf, phaseOf, twoPhaseCommitPicture } from "./two-phase-commit.picture.ts";
import { cooperativeTerminationScenario, twoPhaseCommitScenario } from "./two-phase-commit.scenario.ts";

const coordinator = "coordinator";
const A = "bank A";
const B = "bank B";
const onlyCoordinator = "only the coordinator";
const alsoBank = "the other bank too";

/** The known bugs are listed under the plain scenario, and change the cooperative one in the same way. */
const cooperative = { ...twoPhaseCommitScenario, setup: cooperativeTerminationScenario.setup };

const hasBegun = ({ events }: Snapshot): boolean => events.some(({ kind }) => kind === "call");
const phasesOf = (snapshot: Snapshot) => banks.map((node) => phaseOf(node, snapshot));
const isSplit = (snapshot: Snapshot): boolean => phasesOf(snapshot).toSorted().join() === "abort,commit";
const inDoubt = (snapshot: Snapshot): number =>
  banks.filter((node) => snapshot.isUp(node) && phaseOf(node, snapshot) === "ready").length;
const wasAskedInVain = ({ events }: Snapshot): boolean =>
  events.some(({ kind, data }) => kind === "deliver" && Object(data).kind === "undecided");

const whyNoTransfer = (snapshot: Snapshot): string => {
  if (hasBegun(snapshot)) return "There is one transfer in each run. Reset it for another.";
  return banks.every((node) => snapshot.isUp(node)) ? "" : "A bank is down. Restart it first.";
};

const coach = (snapshot: Snapshot): string => {
  if (!hasBegun(snapshot)) return "Start with “Transfer $100”. Touch a process to crash it, or to fire its timeout.";
  const [first, second] = phasesOf(snapshot);
  return first === second && (first === "commit" || first === "abort")
    ? "Both banks have reached the same outcome. Undo, or reset."
    : "";
};

const coachAsking = (snapshot: Snapshot): string => {
  if (inDoubt(snapshot) < 2 || wasAskedInVain(snapshot)) return coach(snapshot);
  if (snapshot.isUp(0)) return "Both banks are in doubt. Crash the coordinator before its decision reaches one.";
  const asked = snapshot.events.findLast(({ kind, data }) => kind === "send" && Object(data).kind === "ask");
  if (asked === undefined) return "Now touch a bank, and fire its timeout.";
  return asked.peer === 0 ? "The coordinator can't answer. Fire the same bank's timeout again." : "";
};

const transfer: Deed = { kind: "request", says: "Both banks lock their accounts, and vote yes." };
const onlyAKnows: readonly Deed[] = [
  transfer,
  { kind: "wait", until: "decides commit" },
  { kind: "drop", message: "commit", to: B, says: "The coordinator decides commit, but only bank A receives that." },
  { kind: "wait", until: "commits" },
];
const crashesUndecided: readonly Deed[] = [
  transfer,
  { kind: "wait", until: (snapshot) => inDoubt(snapshot) === 2 },
  { kind: "crash", at: coordinator, says: "The coordinator crashes before it has counted the votes." },
];
const timesOut = (says: string): Deed => ({ kind: "time out", at: B, says });

const goals: readonly Goal[] = [
  {
    id: "block",
    title: "Block a bank",
    text: "Start the transfer. Crash the coordinator at a moment that leaves a running bank in doubt, with no message on its way.",
    hint: "A bank is in doubt from its yes until the outcome arrives. Crash the coordinator while the votes travel.",
    moral:
      "With its yes, the bank gave up the right to decide alone. Its account stays locked until the coordinator is back: one crash stops a machine that is healthy.",
    blocks: "NBAC1",
    reached: (snapshot) => !snapshot.isUp(0) && inDoubt(snapshot) > 0,
    isAtRest: true,
    coach,
    solution: { deeds: crashesUndecided },
  },
  {
    id: "block-both",
    title: "Block both banks",
    text: "A bank in doubt asks the coordinator at one timeout, and the other bank at the next. Leave both in doubt with the coordinator down, and make one answer the other with “don't know”.",
    hint: "Crash the coordinator while both votes travel. Then fire a bank's timeout twice: it asks the coordinator first, and the other bank next.",
    moral:
      "Even a bank that knows that both voted yes can't decide. The coordinator may have saved a commit, or it may have timed out and aborted.",
    settings: { asks: alsoBank },
    blocks: "NBAC1",
    reached: (snapshot) => !snapshot.isUp(0) && inDoubt(snapshot) === 2 && wasAskedInVain(snapshot),
    coach: coachAsking,
    solution: {
      deeds: [
        ...crashesUndecided,
        timesOut("Bank B asks the coordinator, in vain."),
        { kind: "wait", until: 15 },
        timesOut("Then it asks bank A, which is in doubt too."),
      ],
    },
  },
  {
    id: "impatient",
    title: "An impatient bank",
    text: "A rule is off: a bank in doubt aborts when its timeout fires. Make one bank commit and the other abort.",
    hint: "Let the coordinator decide commit. Drop its message to one bank, then touch that bank and fire its timeout.",
    moral:
      "Only half of the transfer happened, so the total is off by $100. A timeout can't tell a bank whether the others have committed.",
    settings: { waits: false },
    breaks: "AC1",
    reached: isSplit,
    coach,
    solution: { deeds: [...onlyAKnows, timesOut("Bank B stops waiting, and aborts. $100 are gone.")] },
  },
  {
    id: "forgetful",
    title: "A forgetful bank",
    text: "A rule is off: the banks keep their votes only in memory. Make one bank commit and the other abort.",
    hint: "A bank that restarts and finds no yes on its disk aborts. When is that a mistake?",
    moral:
      "The coordinator counted a yes that the bank forgot in its crash. A vote is a promise, so it must be on disk before it is sent.",
    settings: { logs: false },
    breaks: "AC1",
    reached: isSplit,
    coach,
    solution: {
      deeds: [
        ...onlyAKnows,
        { kind: "crash", at: B, says: "Bank B crashes. It restarts, finds no vote on its disk, and aborts." },
        { kind: "restart", at: B },
      ],
    },
  },
  {
    id: "atomic",
    title: "With all rules on",
    text: "All rules are on. Use any crashes, losses and timeouts to make one bank commit and the other abort.",
    hint: "A commit needs both votes. After its yes, what can make a bank abort?",
    moral:
      "A commit needs a yes from both banks. After its yes, a bank accepts only the coordinator's outcome, even across a restart, and that outcome never changes. You can make the banks wait, but you can't make them disagree.",
    unlocks: ["asks", "vote"],
    breaks: "AC1",
    isImpossible: true,
    coach,
    solution: {
      deeds: [
        ...onlyAKnows,
        { kind: "crash", at: B, says: "Bank B crashes and restarts, but its yes is on disk." },
        { kind: "restart", at: B },
        timesOut("When its timeout fires, it only asks for the outcome."),
        { kind: "wait", until: "commits" },
      ],
    },
  },
];

export const twoPhaseCommitPlayground: Playground = {
  caption:
    "Transfer $100 from bank A to bank B, and watch the balances. Drop messages and crash machines. Timeouts fire only when you touch a process and say so.",
  view: "diagram",
  settings: [
    { kind: "choice", name: "vote", text: "Bank B votes", options: ["yes", "no"] },
    { kind: "choice", name: "asks", text: "A bank in doubt asks", options: [onlyCoordinator, alsoBank] },
    { kind: "rule", name: "waits", text: "After a yes, never abort alone", bug: "aborts-after-yes" },
    { kind: "rule", name: "logs", text: "Save the vote on disk", bug: "vote-not-logged" },
  ],
  run: ({ vote, asks }) => ({
    scenario: asks === alsoBank ? cooperative : twoPhaseCommitScenario,
    picture: twoPhaseCommitPicture,
    requests: [
      {
        text: "Transfer $100",
        at: coordinator,
        move: together(
          calls("participant 1", "vote", 1, "yes"),
          calls("participant 2", "vote", 1, vote),
          calls(coordinator, "commit", 1),
        ),
        whyNot: whyNoTransfer,
      },
    ],
    timers: [
      { name: "each[1].resend", text: "Send again", at: [coordinator], isManual: true },
      { name: "each[1].giveUp", text: "Stop waiting for votes", at: [coordinator], isManual: true },
      { name: "each[1].wait", text: "Stop waiting for prepare", at: [A, B], isManual: true },
      { name: "each[1].doubt", text: "Time out in doubt", at: [A, B], isManual: true },
    ],
    face: (lane, snapshot) => (lane === 0 ? decisionOf(snapshot) : balanceOf(lane, snapshot)),
  }),
  goals,
};
