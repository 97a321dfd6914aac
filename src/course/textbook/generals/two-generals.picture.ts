import type { LessonRun, Picture } from "../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, TableView } from "../../../tools/simulator/index.ts";
import { alternatingMessengers } from "./finite-protocols.ts";
import type { Messenger } from "./general.ts";
import { decisionCell, generalsViews } from "./generals.views.ts";
import { play } from "./last-messenger.ts";

const pictureOf = (textOf: (round: number, sender: number) => string): Picture => ({
  legend: "Each arrow is a messenger. “ack” is short for acknowledgement: “your messenger has arrived”.",
  message: ({ data, node = 0 }) => ({
    text: textOf((data as Messenger).round, node),
    tone: node % 2 === 0 ? "blue" : "teal",
  }),
  event: ({ kind, name }) => (kind === "answer" ? decisionCell(name === "attack") : null),
});

/** Draws an order and the acknowledgements that follow it. */
export const inTurnPicture: Picture = pictureOf(
  (round) => ["attack at dawn", "ack", "ack of ack", "3rd ack"][round] ?? `${round}th ack`,
);

/** Draws generals who repeat their messages. */
export const repeatingPicture: Picture = pictureOf((_round, sender) => (sender === 0 ? "attack at dawn" : "ack"));

export const decisionsOf = ({ events }: Snapshot): Snapshot["events"] => events.filter(({ kind }) => kind === "answer");

export const attackersOf = (snapshot: Snapshot): readonly number[] =>
  decisionsOf(snapshot).flatMap(({ name, node }) => (name === "attack" ? node! : []));

const city = { lane: 1, name: "enemy city" };

/** Draws the armies on either side of the city. The city is not a process. */
export const battlefield: Pick<LessonRun, "picture" | "ring"> = {
  picture: {
    ...inTurnPicture,
    lanes: ["general 1", city.name, "general 2"],
    processes: [0, 2, 1],
    legend: `All land between the armies is the enemy's. ${inTurnPicture.legend}`,
    role: (lane, snapshot) => {
      const attackers = attackersOf(snapshot);
      if (decisionsOf(snapshot).length < 2) return null;
      if (lane === city.lane)
        return attackers.length === 2 ? { text: "captured", tone: "good" } : { text: "holds out" };
      return attackers.length === 1 && attackers[0] === lane / 2 ? { text: "defeated", tone: "bad" } : null;
    },
  },
  ring: {
    clients: [city.name],
    face: (lane) =>
      lane === city.lane
        ? { text: "♜♜♜", tone: "pink" }
        : { text: "♞♞♞", detail: `army ${lane / 2 + 1}`, tone: lane === 0 ? "blue" : "teal" },
  },
};

const twins = { processes: [2, 3, 0, 1], lanes: ["A: gen. 1", "A: gen. 2", "B: gen. 1", "B: gen. 2"] };

/** Draws two runs of a plan side by side, and marks the general who sends the last messenger. */
export const twinPicture = (sender: number): Picture => ({
  ...inTurnPicture,
  ...twins,
  legend: "Run A is on the left, and run B on the right. The general with the amber lanes sees the same in both.",
  role: (lane) => (lane % 2 === sender ? { text: "sends last", tone: "amber" } : null),
  views: (snapshot) => [
    {
      kind: "table",
      title: `General ${sender + 1} can't tell the runs apart`,
      columns: ["run A", "run B"],
      rows: (generalsViews(snapshot)[0] as TableView).rows.map(({ name, cells }) => ({
        name,
        cells: [cells[sender + 2]!, cells[sender]!],
      })),
    },
  ],
});

/** The runs of the proof: each has one messenger less than the one above it. */
const chainOf = (messengers: number, columns: readonly string[]): TableView => ({
  kind: "table",
  title: "This plan, if fewer and fewer arrive",
  columns,
  rows: Array.from({ length: messengers + 1 }, (_, caught) => {
    const arriving = messengers - caught;
    const { attack } = play(alternatingMessengers(messengers), ({ round }) => round >= arriving);
    const cells = attack.map(
      (attacks, general): Cell =>
        attacks && !attack[1 - general] ? { text: "attacks alone", tone: "bad" } : decisionCell(attacks),
    );
    return { name: arriving === 1 ? "1 arrives" : `${arriving} arrive`, cells };
  }),
});

/** Draws one run of the proof beside the outcomes of all of them. */
export const proofPicture = (messengers: number): Picture => ({
  ...inTurnPicture,
  main: "state",
  views: ({ names }) => [chainOf(messengers, names)],
});
