import type { Picture } from "../../../tools/lesson-engine/index.ts";
import { type Cell, hueOf, type Snapshot } from "../../../tools/simulator/index.ts";

const sites = ["West", "East"];

const scoreCell = (score: number): Cell => ({ text: `score ${score}`, tone: hueOf(score + 1) });

export const copyAt = (node: number, { state }: Snapshot): number => state<{ readonly value: number }>(node, "").value;

export const isBobWaiting = ({ state }: Snapshot): boolean => state<{ readonly isReading: boolean }>(1, "").isReading;

/** The scores that Bob's reads have returned. */
export const scoresRead = ({ events }: Snapshot): readonly number[] =>
  events.flatMap(({ name, data }) => (name === "readReturn" ? (data as [number]) : []));

const bobCell = (snapshot: Snapshot): Cell => {
  const last = scoresRead(snapshot).at(-1);
  if (isBobWaiting(snapshot)) return { text: "Bob waits", tone: "amber" };
  return last === undefined ? { text: "–" } : { ...scoreCell(last), text: `Bob got ${last}` };
};

/** Draws the register as the score of a match: Alice writes it at West, and Bob reads it at East. */
export const capPicture: Picture = {
  lanes: sites,
  legend: "West and East are two replicas of a score, which starts at 0. Alice writes at West, and Bob reads at East.",
  message: ({ data }) => {
    const { value } = data as { readonly value?: number };
    return value === undefined ? { text: "score?", tone: "amber" } : { tone: "plain", ...scoreCell(value) };
  },
  event: ({ kind, name, data }) => {
    if (kind === "timer") return { text: "timeout", tone: "amber" };
    if (kind !== "call" && kind !== "answer") return null;
    const [score = 0] = data as readonly number[];
    if (name === "read") return { text: "Bob reads", tone: "amber" };
    if (name === "writeReturn") return null;
    return { text: `${name === "write" ? "Alice writes" : "Bob gets"} ${score}`, tone: hueOf(score + 1) };
  },
  role: (lane, snapshot) => (lane === 1 && isBobWaiting(snapshot) ? { text: "Bob waits", tone: "amber" } : null),
  views: (snapshot) => {
    const written = copyAt(0, snapshot);
    const alice: Cell = written === 0 ? { text: "–" } : { ...scoreCell(written), text: `Alice wrote ${written}` };
    const rows = [
      { name: "copy", cells: sites.map((_, node) => scoreCell(copyAt(node, snapshot))) },
      { name: "client", cells: [alice, bobCell(snapshot)] },
    ];
    return [{ kind: "table", title: "The two replicas", columns: sites, rows }];
  },
};
