import { choice, integer } from "../../../tools/simulator/index.ts";
import { disagreement, lastMessengerChain, resultOf } from "../../textbook/generals/index.ts";
import { generalsProtocols, protocolOf } from "../../textbook/generals/two-generals.scenario.ts";
import { type Measurement, measurement } from "./measurement.ts";

const compared = [
  { name: "in turn", mark: "t", protocol: "messengers in turn" },
  { name: "counting", mark: "c", protocol: "counting in a window" },
  { name: "repetition", mark: "r", protocol: "repetition until a timeout" },
  { name: "labelled", mark: "*", protocol: "labelled messengers" },
] as const;

/** `quorate measure two-generals`. */
export const messengersCurve: Measurement = measurement({
  name: "two-generals",
  title: "Two generals: the risk of attacking alone, by number of messengers",
  parameters: {
    messengers: integer("most messengers (or rounds)", 10, 1, 14),
    loss: { type: "number", text: "probability that a messenger is caught", default: 0.3, min: 0, max: 1 },
  },
  measure: ({ messengers, loss }) => [
    {
      title: "Probability that one general attacks alone",
      columns: [
        { name: "n" },
        ...compared.map(({ name, mark }) => ({ name, mark, format: "probability" as const })),
        { name: "loss^n", format: "probability" },
      ],
      rows: Array.from({ length: messengers }, (_, at) => at + 1).map((n) => [
        n,
        ...compared.map(({ protocol }) => disagreement(protocolOf(protocol, n), loss)),
        loss ** n,
      ]),
      scale: "logarithmic",
      note: "Exact: the protocols of generals/two ran with every combination of caught messengers. Counting and repetition take n rounds, but at least two. With n labelled messengers the risk is loss^n, which never reaches zero on a lossy link. Messengers in turn lower the risk only because mostly neither general attacks.",
    },
  ],
});

/** `quorate measure last-messenger`. */
export const lastMessenger: Measurement = measurement({
  name: "last-messenger",
  title: "Two generals: remove the last messenger until the protocol breaks",
  parameters: {
    protocol: choice("what the generals agreed on", generalsProtocols),
    messengers: integer("messengers (or rounds)", 4, 1, 40),
  },
  measure: ({ protocol, messengers }) => [
    {
      title: "Each run loses the last messenger of the run above it",
      columns: ["arrived", "last one from", "general 1", "general 2", "result"].map((name) => ({ name })),
      rows: lastMessengerChain(protocolOf(protocol, messengers)).map((play) => [
        play.arrived.length,
        play.arrived.length === 0 ? "-" : `general ${play.arrived.at(-1)!.from + 1}`,
        ...play.attack.map((attacks) => (attacks ? "attacks" : "stays")),
        resultOf(play),
      ]),
      note: "The sender of the last messenger cannot tell a run from the next one, so he decides the same in both. At most one decision changes per row, and in some row a general attacks alone.",
    },
  ],
});
