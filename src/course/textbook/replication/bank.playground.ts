import { type Bound, network, stack } from "../../../model/index.ts";
import {
  calls,
  type Deed,
  type Goal,
  type Picture,
  type Playground,
  type PlaygroundRun,
} from "../../../tools/lesson-engine/index.ts";
import { type AnyScenario, numbered, type Snapshot } from "../../../tools/simulator/index.ts";
import { type Broadcast, fifoBroadcast, sequencerBroadcast } from "../broadcast/index.ts";
import { direct } from "../broadcast/ordered/causal.playground.ts";
import { type AccountCommand, account } from "./account.setup.ts";
import { deposit, interest, sameOrder, sequencerPicture, threeBranchesPicture } from "./bank.picture.ts";
import { bankScenario } from "./bank.scenario.ts";
import { commandLabel, dollarsText } from "./bank.views.ts";
import { replicatedStateMachine } from "./replicated-state-machine.ts";

const london = 0;
const paris = 1;
const rome = 2;
const nodes = [paris, london, rome];
const total = "total order, by a sequencer";
const fifo = "FIFO order only";

const broadcastOf = (isTotal: boolean, waits: boolean): Bound<Broadcast<AccountCommand>> =>
  isTotal
    ? stack(sequencerBroadcast<AccountCommand>({ sequencer: london, rules: waits ? {} : { isNext: () => true } }), {
        links: network(),
        reliable: direct(),
      })
    : stack(fifoBroadcast<AccountCommand>(), { reliable: direct() });

const scenarioOf = (isTotal: boolean, waits: boolean): AnyScenario => ({
  ...bankScenario,
  setup: (...settings) => {
    const replica = stack(replicatedStateMachine(account), { broadcast: broadcastOf(isTotal, waits) });
    return {
      ...bankScenario.setup(...settings),
      processes: nodes.map((_, node) => ({ ...numbered(node), stack: replica })),
    };
  },
});

const balanceAt = ({ state }: Snapshot, node: number): number => state<{ readonly data: number }>(node, "").data;

const commandsOf = ({ events }: Snapshot, kind: string, name: string, node?: number): readonly AccountCommand[] =>
  events
    .filter((one) => one.kind === kind && one.name === name && one.node === (node ?? one.node))
    .map(({ data }) => (data as [AccountCommand])[0]);

/** Many events can be in view at once, and a phone has room only for short labels. */
const shortened = (picture: Picture): Picture => ({
  ...picture,
  event: (...events) => {
    const label = picture.event!(...events);
    if (label === null) return null;
    const { text, detail, ...rest } = label;
    return { ...rest, text: detail?.replace("=", "has") ?? text };
  },
});

const runOf = (isTotal: boolean, waits: boolean): PlaygroundRun => ({
  scenario: scenarioOf(isTotal, waits),
  parameters: { n: 3, order: "sequencer", anybody: true },
  picture: {
    ...shortened(isTotal ? sequencerPicture : threeBranchesPicture),
    legend: "+$500 is a deposit, and +10% is interest. All three branches keep a replica of the account.",
  },
  properties: [sameOrder, { id: "RSM2", name: "Every command of a running branch is applied" }],
  requests: [
    { text: "Deposit in Paris", at: "Paris", move: calls("p1", "execute", deposit) },
    { text: "Interest in Rome", at: "Rome", move: calls("p2", "execute", interest) },
  ],
  bans: [{ verbs: ["drop"], reason: "In this lesson, a message that was sent always arrives." }],
  delayMs: () => 7,
  msPerSecond: 3.5,
  face: (lane, snapshot) => ({ text: dollarsText(balanceAt(snapshot, nodes[lane]!)) }),
  strip: (lane, snapshot) =>
    commandsOf(snapshot, "answer", "applied", nodes[lane]).map((command) => ({
      text: command.kind === "deposit" ? "+$" : "+%",
      tone: commandLabel(command).tone,
    })),
});

const noCrashes = [{ verbs: ["crash"], reason: "In this goal, all branches keep running." }] as const;

const both = (says: string): readonly Deed[] => [
  { kind: "request", at: "Paris", says },
  { kind: "request", at: "Rome" },
];

const overtakes: readonly Deed[] = [
  ...both("Both branches send a command to London."),
  { kind: "hold", message: "#1", to: "Rome", says: "#1 is slow on its way to Rome, so #2 gets there first." },
];

const haveDiverged = (snapshot: Snapshot): boolean => new Set(nodes.map((node) => balanceAt(snapshot, node))).size > 1;

const issuedOf = (snapshot: Snapshot): string =>
  commandsOf(snapshot, "call", "execute")
    .map(({ kind }) => kind)
    .join();

const goals: readonly Goal[] = [
  {
    id: "diverge",
    title: "Two balances",
    text: "The broadcast is only FIFO. Let every message arrive, and still leave the branches with different balances.",
    hint: "Issue the second command while the first is still on its way.",
    moral: "Every replica applied the same commands, but not in the same order, and these two commands do not commute.",
    settings: { order: fifo },
    bans: noCrashes,
    breaks: "RSM1",
    isAtRest: true,
    reached: haveDiverged,
    solution: { deeds: both("Paris and Rome each apply their own command first.") },
  },
  {
    id: "jump-the-queue",
    title: "Jump the queue",
    text: "London is the sequencer. Issue one deposit, and only then one payment of interest. Make all branches end at $1,600, as if the interest had come first.",
    hint: "London numbers the commands in the order in which they reach it.",
    moral:
      "Total order broadcast promises the same order everywhere. It does not promise the order in which the commands were issued.",
    bans: noCrashes,
    coach: (snapshot) => {
      if (!"deposit,interest".startsWith(issuedOf(snapshot)))
        return "Issue just one deposit, and then one payment of interest. Undo, or reset.";
      const isTooLate = commandsOf(snapshot, "answer", "applied")[0]?.kind === "deposit";
      return isTooLate ? "The deposit has got #1, and that is final. Undo, or reset." : "";
    },
    reached: (snapshot) =>
      issuedOf(snapshot) === "deposit,interest" && nodes.every((node) => balanceAt(snapshot, node) === 1_600),
    solution: {
      deeds: [
        ...both("The deposit is issued first, but its message is slow."),
        { kind: "hold", from: "Paris" },
        { kind: "wait", until: "gives" },
        { kind: "release", from: "Paris", says: "So the interest gets #1." },
      ],
    },
  },
  {
    id: "no-waiting",
    title: "Don't wait",
    text: "A rule is off: the commands are numbered, but a replica applies each one as soon as it arrives. Make two replicas apply them in different orders.",
    hint: "Issue both commands, and hold back #1 on its way to one branch.",
    moral: "Numbers alone order nothing. A replica must hold a command back until it has applied all smaller numbers.",
    settings: { waits: false },
    breaks: "RSM1",
    solution: { deeds: overtakes },
  },
  {
    id: "waiting",
    title: "Now they wait",
    text: "Each replica waits for the next number. Again, make two replicas apply the commands in different orders.",
    hint: "Hold messages back, or crash a branch. Can a replica do anything worse than fall behind?",
    moral:
      "Only London hands out numbers, and every replica follows them without gaps. A replica can fall behind, but it can't take another order.",
    breaks: "RSM1",
    isImpossible: true,
    solution: {
      deeds: [
        ...overtakes,
        { kind: "wait", until: "hold back" },
        { kind: "release", says: "Rome holds #2 back until #1 arrives." },
        { kind: "wait", until: "has" },
      ],
    },
  },
  {
    id: "stop-the-bank",
    title: "Stop the bank",
    text: "Crash just one branch, so that a command of a running branch is never applied.",
    hint: "Which branch does every command pass through?",
    moral:
      "The sequencer is a single point of failure. To replace it safely, the others must agree on its successor and on the numbers so far. That problem is consensus.",
    blocks: "RSM2",
    isAtRest: true,
    reached: ({ isUp }) => !isUp(london) && isUp(paris) && isUp(rome),
    solution: {
      deeds: [
        { kind: "crash", at: "London", says: "The sequencer crashes." },
        { kind: "request", at: "Paris", says: "Two replicas still run, but the deposit gets no number." },
      ],
    },
  },
];

export const totalOrderPlayground: Playground = {
  caption:
    "Issue commands in Paris and Rome, and decide when their messages arrive. Try to give the three replicas different balances.",
  view: "diagram",
  settings: [
    { kind: "choice", name: "order", text: "Broadcast", options: [total, fifo] },
    { kind: "rule", name: "waits", text: "A replica waits for the sequencer's next number" },
  ],
  run: ({ order, waits }) => runOf(order === total, waits === true),
  goals,
};
