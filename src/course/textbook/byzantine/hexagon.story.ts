import type { NodeId } from "../../../model/index.ts";
import type { TellingRun } from "../../../tools/simulator/index.ts";

/** The numbers by which a traitor's decisions select messages from the vocabulary of three generals. */
const words = { order: { attack: 2, retreat: 3 }, fromG2: { attack: 4 }, fromG3: { retreat: 7 } } as const;

interface Lie {
  readonly traitor: NodeId;
  readonly order: "attack" | "retreat";
  /** What the traitor says, message by message. */
  readonly says: readonly number[];
}

/** All three runs have the same steps, so they can be drawn side by side. */
const hexagonRun = (name: string, title: string, caption: string, { traitor, order, says }: Lie): TellingRun => ({
  name,
  title,
  parameters: { n: 3 },
  scenes: [
    {
      caption,
      steps: [
        { ms: 0, step: "fault", fault: { kind: "byzantine", at: 0, node: traitor, behaviour: "arbitrary" } },
        { ms: 0, step: "call", process: "g1", request: "order", args: [order] },
        { ms: 1, step: "receive", process: "g2", from: "g1" },
        { ms: 1, step: "receive", process: "g3", from: "g1" },
        { ms: 20, step: "timer", process: "g2", timer: "roundEnds", args: [] },
        { ms: 20, step: "timer", process: "g3", timer: "roundEnds", args: [] },
        { ms: 21, step: "receive", process: "g2", from: "g3" },
        { ms: 21, step: "receive", process: "g3", from: "g2" },
        { ms: 40, step: "timer", process: "g2", timer: "roundEnds", args: [] },
        { ms: 40, step: "timer", process: "g3", timer: "roundEnds", args: [] },
      ],
    },
  ],
  decisions: says.map((value, count) => ({ name: "lie", which: traitor, count, value })),
});

/**
 * Why no protocol lets three generals tolerate one traitor. The proof arranges two copies of each general in a ring of
 * six. One copy of the commander orders an attack, and the other a retreat. In each run below, two neighbours in the
 * ring are loyal, and the traitor acts as the other four would.
 *
 * Source: Fischer, Lynch, Merritt 1986, Easy Impossibility Proofs for Distributed Consensus Problems.
 */
export const hexagonRuns: readonly TellingRun[] = [
  hexagonRun("hexagon-1", "Hexagon, run 1: g3 lies", "g1 is loyal and orders attack. So g2 must attack.", {
    traitor: 2,
    order: "attack",
    says: [words.fromG3.retreat],
  }),
  hexagonRun("hexagon-2", "Hexagon, run 2: g2 lies", "g1 is loyal and orders retreat. So g3 must retreat.", {
    traitor: 1,
    order: "retreat",
    says: [words.fromG2.attack],
  }),
  hexagonRun("hexagon-3", "Hexagon, run 3: g1 lies", "g2 and g3 are loyal. So both must obey the same order.", {
    traitor: 0,
    order: "attack",
    says: [words.order.attack, words.order.retreat],
  }),
];
