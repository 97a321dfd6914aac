import type { Picture } from "../../lesson/index.ts";
import type { Cell, TableView } from "../../simulate/index.ts";
import { alternatingMessengers } from "./finite-protocols.ts";
import type { Messenger } from "./general.ts";
import { decisionCell } from "./generals.views.ts";
import { play } from "./last-messenger.ts";

const pictureOf = (textOf: (round: number, sender: number) => string): Picture => ({
  legend: "Each arrow is a messenger. “ack” is short for acknowledgement: “your messenger has arrived”.",
  message: ({ data, node = 0 }) => ({
    text: textOf((data as Messenger).round, node),
    tone: node === 0 ? "blue" : "teal",
  }),
  event: ({ kind, name }) => (kind === "answer" ? decisionCell(name === "attack") : null),
});

/** Draws an order and the acknowledgements that follow it. */
export const inTurnPicture: Picture = pictureOf(
  (round) => ["attack at dawn", "ack", "ack of ack", "3rd ack"][round] ?? `${round}th ack`,
);

/** Draws generals who repeat their messages. */
export const repeatingPicture: Picture = pictureOf((_round, sender) => (sender === 0 ? "attack at dawn" : "ack"));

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
  views: ({ names }) => [chainOf(messengers, names)],
});
