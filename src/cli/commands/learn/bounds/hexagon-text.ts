import { hexagonRuns } from "../../../../course/textbook/byzantine/hexagon.story.ts";
import { oralMessagesScenario } from "../../../../course/textbook/byzantine/oral-messages.scenario.ts";
import type { NodeId } from "../../../../model/index.ts";
import { type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { markOf } from "../../../../tools/reports/text/verdict-text.ts";
import { runStory, type StoryResult } from "../../../../tools/simulator/index.ts";

/** One of the three runs: the messages that arrived, and the order that each loyal lieutenant obeys. */
interface Run {
  readonly traitor: NodeId;
  readonly messages: readonly { readonly from: NodeId; readonly to: NodeId; readonly order: string }[];
  readonly obeyed: ReadonlyMap<NodeId, string>;
  readonly isBroken: boolean;
}

/** `attack` is drawn as A. */
const letterOf = (order: unknown): string => String(order).charAt(0).toUpperCase();

const runOf = ({ trace, violated }: StoryResult): Run => {
  const traitor = trace.events.find(({ kind }) => kind === "fault")?.node ?? -1;
  const messages = trace.events.flatMap(({ kind, peer, node, data }) =>
    kind === "deliver"
      ? [{ from: peer!, to: node!, order: letterOf((data as { readonly value: unknown }).value) }]
      : [],
  );
  const obeyed = trace.events.flatMap(({ kind, node, data }): [NodeId, string][] =>
    kind === "answer" && node !== traitor ? [[node!, letterOf((data as readonly unknown[])[0])]] : [],
  );
  return { traitor, messages, obeyed: new Map(obeyed), isBroken: violated.length > 0 };
};

const lanes: readonly NodeId[] = [0, 1, 2];
const laneWidth = 6;
const runWidth = 2 * laneWidth + 1;
/** The width of one run's drawing, including the space after it. */
const columnWidth = 20;

const nameOf = (node: NodeId): string => `g${node + 1}`;

/** A message as an arrow with its order: `├──A──▸●`. */
const arrow = ({ from, to, order }: Run["messages"][number], ascii: boolean): string => {
  const [line, right, left, lane, dot, starts, ends, crosses] = ascii ? "-><|o|||" : "─▸◂│●├┤┼";
  const cells = Array.from({ length: runWidth }, (_, at) => (at % laneWidth === 0 ? lane! : " "));
  const first = Math.min(from, to) * laneWidth;
  const last = Math.max(from, to) * laneWidth;
  for (let at = first + 1; at < last; at++) cells[at] = at % laneWidth === 0 ? crosses! : line!;
  cells[from * laneWidth] = from < to ? starts! : ends!;
  cells[to * laneWidth] = dot!;
  cells[to * laneWidth + (from < to ? -1 : 1)] = from < to ? right! : left!;
  cells[from * laneWidth + (from < to ? 3 : -3)] = order;
  return cells.join("");
};

const duties = ["g2 must obey A", "g3 must obey R", "both the same"] as const;

const resultOf = ({ obeyed, isBroken }: Run, at: number, terminal: Terminal): string => {
  const judged = at === 2 ? [...obeyed.keys()] : [at + 1];
  const orders = new Set(judged.map((node) => obeyed.get(node)!));
  const text = `${judged.map(nameOf).join(" and ")} obey${judged.length === 1 ? "s" : ""} ${[...orders].join(" and ")}`;
  // Only the text is padded, since the mark may contain colour codes, which take no space on the screen.
  return `${markOf(isBroken ? "violated" : "holds", terminal)} ${text.padEnd(columnWidth - 2)}`;
};

/** The three runs of the hexagon argument side by side, run with the lab's own protocol. */
export const hexagonText = (terminal: Terminal): string => {
  const { ascii, paint, width } = terminal;
  const runs = hexagonRuns.map((run) => runOf(runStory(oralMessagesScenario, run)));
  const side = (textOf: (run: Run, at: number) => string): string =>
    `  ${runs.map((run, at) => textOf(run, at).padEnd(columnWidth)).join("")}`.trimEnd();
  const broken = runs.flatMap(({ isBroken }, at) => (isBroken ? [at + 1] : []));
  const rows = runs[0]!.messages.map((_, row) => side(({ messages }) => arrow(messages[row]!, ascii)));
  const notes = ["  the order", "", "  “he told me …”", ""];
  return [
    paint("Three generals, one of them a traitor: A is attack, R is retreat", "bold"),
    "",
    side(({ traitor }, at) => `${at + 1}: ${nameOf(traitor)} lies`),
    side(() => lanes.map(nameOf).join("    ")),
    ...rows.map((row, at) => row + notes[at]!),
    "",
    side((_, at) => duties[at]!),
    side((run, at) => resultOf(run, at, terminal)),
    "",
    wrapText(
      `g2 receives the same messages in runs 1 and 3, so it obeys the same order in both. The same is true of g3 in runs 2 and 3. But g2 must obey A in run 1, g3 must obey R in run 2, and they must agree in run 3. No protocol can do all three. The one shown here, OM(1), fails in run ${broken.join(" and ")}.`,
      width,
    ),
    "",
    wrapText(
      "The argument holds for every protocol, because the traitor only imitates a loyal general who got the other order. Its name comes from the proof, which joins two copies of each general into a ring of six (Fischer, Lynch, Merritt 1986).",
      width,
    ),
    "",
  ].join("\n");
};
