/* The eight assumptions as a scoreboard, which the lesson fills in one by one. */
import { type Mark, type Picture, withSketch } from "../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";

/** Each assumption with its remedy, in the order of the course. The lesson on latency has refuted the first two. */
const remedies = {
  "Latency is zero": "batch requests",
  "The network is homogeneous": "agree on a format",
  "The network is reliable": "ack and retransmit",
  "Transport costs nothing": "cache",
  "Bandwidth is infinite": "use back-pressure",
  "The topology doesn't change": "look it up again",
  "There is one administrator": "check the version",
  "The network is secure": "authenticate (TLS)",
} as const;

export type Belief = keyof typeof remedies;

const beliefs = Object.keys(remedies) as readonly Belief[];

const looks = {
  open: { tone: "lane", note: "" },
  tested: { tone: "blue", note: "Is it true?" },
  refuted: { tone: "bad", note: "✘ false" },
  mended: { tone: "good", note: "" },
} as const;

const tileOf = (belief: Belief, at: number, standing: keyof typeof looks): readonly Mark[] => {
  const x = at % 2 === 0 ? 84 : 256;
  const y = 17 + 36 * Math.floor(at / 2);
  const { tone, note } = looks[standing];
  const isFalse = standing === "refuted" || standing === "mended";
  const text = standing === "mended" ? `false, so ${remedies[belief]}` : note;
  return [
    { kind: "box", x, y, width: 166, height: 32, tone },
    { kind: "text", x, y: text === "" ? y : y - 7, text: belief, size: 10.5, isBold: !isFalse },
    ...(text === "" ? [] : [{ kind: "text", x, y: y + 7, text, size: 10, isBold: true, tone } as const]),
  ];
};

/** A lost message refutes a liveness property long before the checker can say so. */
const hasFailed = ({ atFault, events }: Snapshot): boolean =>
  atFault.size > 0 || events.some(({ kind }) => kind === "drop");

/** The picture of a run that tests one assumption, with the scoreboard. */
export const withBeliefs = (picture: Picture, tested: Belief, known?: "refuted" | "mended"): Picture =>
  withSketch(picture, (snapshot) => {
    const position = beliefs.indexOf(tested);
    const now = known ?? (hasFailed(snapshot) ? "refuted" : "tested");
    return {
      title: "What Ann's code assumes",
      words: `${position} of the eight assumptions have proved false before. “${tested}” ${now === "tested" ? "is being tested" : "is false"}${now === "mended" ? `, so ${remedies[tested]}` : ""}.`,
      height: 143,
      marks: beliefs.flatMap((belief, at) =>
        tileOf(belief, at, at < position ? "mended" : at > position ? "open" : now),
      ),
    };
  });
