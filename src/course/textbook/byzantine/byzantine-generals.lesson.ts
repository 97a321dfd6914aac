import type { NodeId } from "../../../model/index.ts";
import {
  allArrive,
  calls,
  decides,
  fires,
  type Game,
  injects,
  type Lesson,
  type LessonProperty,
  type LessonRun,
  type Move,
  performLesson,
  together,
} from "../../../tools/lesson-engine/index.ts";
import type { Snapshot, StateView, TableView } from "../../../tools/simulator/index.ts";
import { generalsPicture, votesFace, votesView } from "./byzantine-generals.picture.ts";
import { byzantineGeneralsPlayground } from "./byzantine-generals.playground.ts";
import { commander, orders, waysOf } from "./council.setup.ts";
import { oralMessagesScenario } from "./oral-messages.scenario.ts";

type Order = (typeof orders)[number];

const [ann, bob, cem] = [1, 2, 3];
const sameOrder: LessonProperty = {
  id: "IC1",
  name: "All loyal lieutenants do the same",
  holds: "The loyal lieutenants all do the same.",
  violated: "One loyal lieutenant attacks, and another retreats.",
};

const betrays = (node: NodeId): Move => injects({ kind: "byzantine", node, behaviour: "arbitrary" });

/** What a traitor says to each receiver, in the order of their ids. */
const says = (traitor: NodeId, generals: number, ...words: readonly Order[]): Move => {
  const way = waysOf(generals, 1).findIndex((path) => path.at(-1) === traitor);
  // Choice 0 keeps the message, and choice 1 drops it. The further choices are the entries of the scenario's
  // vocabulary.
  const choiceOf = (word: Order): number => 2 + way * orders.length + orders.indexOf(word);
  return decides(...words.map((word, count) => ({ name: "lie", which: traitor, count, value: choiceOf(word) })));
};

const command = [calls("g1", "order", "attack"), allArrive()];
const timers = (generals: number): readonly Move[] =>
  ["g2", "g3", "g4"].slice(0, generals - 1).map((name) => fires(name, "roundEnds"));
const roundEnds = (generals: number): Move => together(...timers(generals));
const reports = (generals: number): readonly Move[] => [...timers(generals), allArrive()];

const lyingCommander: LessonRun = {
  action: "Break it: the commander lies",
  condition: "3 generals, 1 traitor",
  property: sameOrder,
  steps: [
    {
      part: "break",
      title: "Case 1: the commander is the traitor",
      caption:
        "The commander gives two different orders, [to Ann: attack] and [to Bob: retreat]. This is called equivocation. Bob honestly reports [he said retreat]. Each lieutenant has a tie and [retreats], so they still act as one. Remember what Ann has received.",
      moves: [betrays(commander), says(commander, 3, "attack", "retreat"), ...command, ...reports(3), roundEnds(3)],
      handler: "majority",
      verdict: "holds",
    },
  ],
};

/** Once Ann has decided, shows her column of this run beside her column of the run of case 1. */
const bothCases = (snapshot: Snapshot): readonly StateView[] => {
  const now = votesView(snapshot);
  if (!snapshot.events.some(({ kind }) => kind === "answer")) return [now];
  const { frames } = performLesson({ ...byzantineGeneralsLesson, number: 0, runs: [lyingCommander] }, () => ({}));
  const earlier = frames[0]!.views[0] as TableView;
  const rows = now.rows.map(({ name, cells }) => ({
    name,
    cells: [earlier.rows.find((row) => row.name === name)!.cells[0]!, ...cells],
  }));
  const traitors = {
    name: "traitor (hidden)",
    cells: ["commander", "Bob"].map((text) => ({ text, tone: "bad" as const })),
  };
  return [
    {
      kind: "table",
      title: "Ann receives the same in both cases",
      columns: ["case 1", "case 2"],
      rows: [...rows, traitors],
    },
  ];
};

const three: readonly LessonRun[] = [
  {
    steps: [
      {
        part: "watch",
        title: "Loyal generals must act as one",
        caption:
          "The commander orders his lieutenants, Ann and Bob, to [attack]. But any general may be a traitor, who can send anything: a Byzantine fault. The loyal lieutenants must all do the same. If the commander is loyal, they must also obey him.",
        moves: command,
        handler: "order",
      },
      {
        part: "watch",
        title: "The lieutenants compare what they heard",
        caption:
          "The system is synchronous, so the generals can work in rounds. In round 2, each lieutenant reports the order [^attack] to the other: [he said attack]. Each then follows the majority, and retreats on a tie. Here the count is 2 : 0, so each [attacks].",
        moves: [...reports(3), roundEnds(3)],
        handler: "majority",
        verdict: "holds",
      },
    ],
  },
  lyingCommander,
  {
    action: "Next: a lieutenant lies",
    picture: { ...generalsPicture(3), main: "state", views: bothCases },
    condition: "3 generals, 1 traitor",
    steps: [
      {
        part: "break",
        title: "Case 2: Bob is the traitor",
        caption: "Now the commander is loyal, and orders both to [attack]. Bob tells Ann: [he said retreat (lie)].",
        moves: [betrays(bob), says(bob, 3, "retreat"), ...command, ...reports(3)],
        handler: "report",
        question: {
          text: "Can Ann tell this case from case 1, where the commander lied?",
          options: [
            {
              text: "Yes",
              reply: "Only we see who lies. In both cases she receives “attack”, then “he said retreat”.",
            },
            { text: "No", reply: "She has received exactly the same two messages.", isRight: true },
          ],
        },
      },
      {
        part: "why",
        title: "With three generals, Ann can't tell who lies",
        caption:
          "As in case 1, Ann has [^attack] and [^he said retreat (lie)]. So she [retreats] again, this time against a loyal commander. If lieutenants always obeyed the commander instead, Ann and Bob would act differently in case 1. With three generals, no rule gets every case right.",
        moves: [roundEnds(3)],
        handler: "majority",
        verdict: "violated",
      },
    ],
  },
];

/** The reports of the loyal generals share one row, so that the earlier rows with the orders stay in view. */
const reportsOfFour = [roundEnds(3), fires("g4", "roundEnds"), allArrive()];

const withFour = { parameters: { n: 4 }, picture: generalsPicture(4) };

const four: readonly LessonRun[] = [
  {
    ...withFour,
    action: "Fix it: add a fourth general",
    steps: [
      {
        part: "fix",
        title: "With four generals, each lieutenant hears three voices",
        caption:
          "The loyal commander orders [attack]. This time Cem is the traitor, and claims [he said retreat (lie)]. But Ann and Bob also hear from each other: [he said attack].",
        moves: [betrays(cem), says(cem, 4, "retreat", "retreat"), ...command, ...reportsOfFour],
        handler: "report",
        question: {
          text: "What does Ann do?",
          options: [
            { text: "She attacks", reply: "She has heard “attack” twice and “retreat” once.", isRight: true },
            { text: "She retreats", reply: "She retreats on a tie, but 2 : 1 is not a tie." },
          ],
        },
      },
      {
        part: "fix",
        title: "Two honest voices outvote one lie",
        caption:
          "The order [^attack] and the report [^he said attack] outvote [^he said retreat (lie)]. Ann and Bob both count 2 : 1, and each [attacks]. They still don't know who the traitor is, and they don't need to.",
        moves: [roundEnds(4)],
        handler: "majority",
        verdict: "holds",
      },
    ],
  },
  {
    ...withFour,
    action: "Next: the commander lies to three",
    picture: generalsPicture(4, ann),
    property: sameOrder,
    steps: [
      {
        part: "fix",
        title: "Four generals also survive a lying commander",
        caption:
          "Only one order differs: [to Cem: retreat]. Ann counts two votes for attack and one against, and [attacks]. Bob and Cem count the same three votes. In general, f traitors require 3f + 1 generals, unless messages carry signatures and arrive within a known time.",
        moves: [
          betrays(commander),
          says(commander, 4, "attack", "attack", "retreat"),
          ...command,
          roundEnds(4),
          allArrive(),
          roundEnds(4),
        ],
        handler: "majority",
        verdict: "holds",
      },
    ],
  },
];

const optionsOf = (movesOf: (toAnn: Order, toBob: Order) => readonly Move[]) =>
  orders.flatMap((toAnn) =>
    orders.map((toBob) => ({ text: `Ann: ${toAnn}, Bob: ${toBob}`, moves: movesOf(toAnn, toBob) })),
  );

const turns = [
  {
    text: "What does the commander order?",
    options: optionsOf((toAnn, toBob) => [says(commander, 4, toAnn, toBob, "attack"), ...command]),
  },
  {
    text: "Ann and Bob will report honestly. What does Cem claim that the commander said?",
    options: optionsOf((toAnn, toBob) => [says(cem, 4, toAnn, toBob), ...reportsOfFour, roundEnds(4)]),
  },
];

const treason: Game = {
  turn: (_snapshot, chosen) => turns[chosen.length] ?? null,
  goal: "violated",
  won: "One attacks and one retreats. Four generals withstand one traitor; against two it takes 7 generals, and a second round of reports.",
  lost: "Ann and Bob did the same. Look at their columns: which of the three votes can you make differ?",
  solution: ["Ann: attack, Bob: retreat", "Ann: attack, Bob: retreat"],
};

const file = "src/course/textbook/byzantine/oral-messages.ts";

export const byzantineGeneralsLesson: Omit<Lesson, "number"> = {
  id: "byzantine-generals",
  title: "The Byzantine generals problem",
  problem:
    "Every message arrives in time, but some generals are traitors who tell different lies to different people. How many generals does it take for the loyal ones to agree?",
  rule: "Report what you heard to all others, and follow the majority. In a synchronous system, withstanding f traitors takes 3f + 1 generals and f rounds of reports: four can outvote one traitor, and three cannot. Signatures allow fewer generals only if delays have a known bound.",
  keywords: ["Byzantine fault", "traitor", "oral messages", "3f + 1", "interactive consistency", "Byzantine agreement"],
  scenario: oralMessagesScenario,
  parameters: { n: 3 },
  property: {
    id: "IC2",
    name: "Loyal lieutenants obey a loyal commander",
    holds: "Every loyal lieutenant follows the loyal commander's order.",
    violated: "A loyal lieutenant acts against the loyal commander's order.",
  },
  terms: ["Byzantine fault", "equivocation", "synchronous", "signature"],
  playground: byzantineGeneralsPlayground,
  picture: generalsPicture(3),
  ring: { face: votesFace },
  handlers: {
    order: { file, anchor: "order(_s, io, value) {", handles: ({ kind }) => kind === "call" },
    report: { file, anchor: "roundEnds(s, io) {", handles: ({ kind }) => kind === "timer" },
    majority: { file, anchor: "const majority =", handles: ({ kind }) => kind === "answer" },
  },
  runs: [
    ...three,
    ...four,
    {
      ...withFour,
      action: "Play: be the traitor",
      condition: "4 generals, 2 traitors",
      parameters: { n: 4, f: 2, m: 1 },
      property: sameOrder,
      steps: [
        {
          part: "play",
          title: "Be the traitor",
          caption:
            "Alone you can't beat three loyal generals, so you get an accomplice. You speak for both the commander and Cem. Make Ann and Bob do different things.",
          moves: [together(betrays(commander), betrays(cem))],
          game: treason,
        },
      ],
    },
  ],
};
