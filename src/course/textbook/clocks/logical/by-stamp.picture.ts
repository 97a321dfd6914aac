/* The events, placed by their stamps instead of real time. A clock is right if every arrow points forward. */
import { type Mark, type Sketch, sketchWidth } from "../../../../tools/lesson-engine/index.ts";
import { hueOf, type Snapshot } from "../../../../tools/simulator/index.ts";
import { computationOf, namesOf } from "./causal-paths.setup.ts";
import { type Stamped, stampedOf } from "./stamped-events.setup.ts";

/** How stamps are laid out along an axis. */
export interface StampAxis<Stamp> {
  readonly title: string;
  readonly lanes: readonly string[];
  /** The axis covers at least this range. */
  readonly from: number;
  readonly to: number;
  numberOf(stamp: Stamp): number;
  tickText(number: number): string;
  /** A label for an event that fits into a dot. Default: its name, such as B2. */
  shorten?(event: Stamped<Stamp>): string;
}

const left = 58;
const right = sketchWidth - 16;
const radius = 10;
const eventsMax = 14;
const ticksMax = 9;

const rowOf = (node: number): number => 16 + 44 * node;

const axisY = rowOf(2) + 26;

type Spot = readonly [x: number, y: number];

/** From rim to rim. Nothing if the two dots touch. */
const arrowBetween = ([fromX, fromY]: Spot, [x, y]: Spot, isForward: boolean): readonly Mark[] => {
  const length = Math.sqrt((x - fromX) * (x - fromX) + (y - fromY) * (y - fromY));
  if (length < 2 * radius + 6) return [];
  const along = (distance: number): Spot => [
    fromX + ((x - fromX) * distance) / length,
    fromY + ((y - fromY) * distance) / length,
  ];
  const points = [along(radius), along(length - radius - 3)];
  return [{ kind: "line", points, end: "arrow", tone: isForward ? "plain" : "bad", width: isForward ? 1.5 : 3 }];
};

export const byStampSketch = <Stamp>(axis: StampAxis<Stamp>, { events }: Snapshot): Omit<Sketch, "kind"> => {
  const all = computationOf(events);
  const stamped = stampedOf<Stamp>(events);
  const shown = all.slice(-eventsMax);
  const names = namesOf(all).map((name, at) => axis.shorten?.(stamped[at]!) ?? name);
  const numbers = stamped.map(({ stamp }) => axis.numberOf(stamp));
  const range = shown.map(({ number }) => numbers[number]!);
  const from = Math.floor(Math.min(...range, all.length > eventsMax ? Number.POSITIVE_INFINITY : axis.from));
  const to = Math.ceil(Math.max(...range, from + axis.to - axis.from));
  const xOf = (number: number): number => left + ((right - left) * (number - from)) / (to - from);
  const spotOf = (event: number): Spot => [xOf(numbers[event]!), rowOf(all[event]!.node)];
  const step = Math.ceil((to - from + 1) / ticksMax);
  const ticks = Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, at) => from + at * step);
  const causes = shown.flatMap(({ number, before }) =>
    before
      .filter((cause) => cause >= shown[0]!.number)
      .map((cause) => ({ cause, effect: number, isForward: numbers[cause]! < numbers[number]! })),
  );
  const wrong = causes.filter(({ isForward }) => !isForward);
  const dots = shown.flatMap(({ number, node }): readonly Mark[] => {
    const [x, y] = spotOf(number);
    const size = 2 * radius;
    const tone = wrong.some(({ effect }) => effect === number) ? "bad" : hueOf(node + 1);
    const isCovered = shown.some(
      (one) => one.number > number && one.node === node && Math.abs(spotOf(one.number)[0] - x) < 14,
    );
    const name: Mark = { kind: "text", x, y, text: names[number]!, size: 9.5, isBold: true, tone };
    return [{ kind: "box", x, y, width: size, height: size, radius, tone }, ...(isCovered ? [] : [name])];
  });
  return {
    title: axis.title,
    words:
      wrong.map(({ cause, effect }) => `${names[effect]} is not after its cause ${names[cause]}.`).join(" ") ||
      "Every event comes after its causes.",
    height: axisY + 8,
    marks: [
      ...ticks.flatMap((tick): readonly Mark[] => [
        { kind: "line", points: [2, axisY - 9].map((y) => [xOf(tick), y]), width: 0.7, tone: "lane" },
        { kind: "text", x: xOf(tick), y: axisY, text: axis.tickText(tick), size: 11, tone: "plain" },
      ]),
      ...axis.lanes.map((text, node): Mark => {
        return { kind: "text", x: 2, y: rowOf(node), text, anchor: "start", isBold: true, tone: hueOf(node + 1) };
      }),
      ...causes.flatMap(({ cause, effect, isForward }) => arrowBetween(spotOf(cause), spotOf(effect), isForward)),
      ...dots,
    ],
  };
};
