import { markupOf, type Shape, shape } from "../../../trace/svg/markup.ts";
import { truncate } from "../../../trace/text/text-line.ts";
import { clientOf, type ToldOperation } from "../recorded-verdict.ts";

/** The content of a timeline figure. */
export interface IntervalFigure {
  /** In the order of invocation. */
  readonly operations: readonly ToldOperation[];
  /** The position of each operation in an order, keyed by its index in `operations`. */
  readonly numbers: ReadonlyMap<number, number>;
  /** Whether to draw linearization points. */
  readonly hasPoints: boolean;
  /** The indices of the highlighted operations. Default: all. */
  readonly highlighted?: ReadonlySet<number>;
  readonly misfit?: number;
  /** The indices in `operations` at which the figure shows a gap, because earlier operations were left out. */
  readonly breaks?: ReadonlySet<number>;
}

const laneHeight = 40;
const barHeight = 12;
const marginLeft = 96;
const marginTop = 14;
const characterWidth = 7.3;
const columnWide = 52;
const columnNarrow = 27;
/** Figures with at most this many operations get wider columns, as far as the page allows. */
const wideMax = 24;
const pageWidth = 1_120;

/**
 * Gives each invocation and response its own column. On a true time axis, one long pause would hide everything else.
 */
const columns = (operations: readonly ToldOperation[]): ReadonlyMap<number, number> => {
  const events = new Set<number>();
  for (const { invokeEvent, returnEvent } of operations) {
    events.add(invokeEvent);
    if (returnEvent !== undefined) events.add(returnEvent);
  }
  return new Map([...events].sort((a, b) => a - b).map((event, at) => [event, at]));
};

/**
 * Chooses where to draw each linearization point. It goes just after the operation's invocation, or after the
 * invocation of a predecessor in the order if that is later.
 */
const linearizationPoints = (
  { operations, numbers }: IntervalFigure,
  columnOf: ReadonlyMap<number, number>,
): ReadonlyMap<number, number> => {
  const found = new Map<number, number>();
  const inOrder = [...numbers].sort(([, a], [, b]) => a - b);
  let column = -1;
  let group: number[] = [];
  const close = (): void => {
    for (const [at, operation] of group.entries()) found.set(operation, column + (at + 1) / (group.length + 1));
    group = [];
  };
  for (const [operation] of inOrder) {
    const call = columnOf.get(operations[operation]!.invokeEvent) as number;
    if (call > column) {
      close();
      column = call;
    }
    group.push(operation);
  }
  close();
  return found;
};

class Drawing {
  readonly #figure: IntervalFigure;
  readonly #columnOf: ReadonlyMap<number, number>;
  readonly #points: ReadonlyMap<number, number>;
  readonly #lanes: ReadonlyMap<number, number>;
  readonly #columnWidth: number;
  readonly #width: number;

  constructor(figure: IntervalFigure) {
    this.#figure = figure;
    this.#columnOf = columns(figure.operations);
    this.#points = figure.hasPoints ? linearizationPoints(figure, this.#columnOf) : new Map();
    const processes = [...new Set(figure.operations.map(({ process }) => process))].sort((a, b) => a - b);
    this.#lanes = new Map(processes.map((process, at) => [process, at]));
    const textWidth = Math.max(...figure.operations.slice(-3).map(({ text }) => Math.min(text.length, 60)));
    const fitting = (pageWidth - marginLeft - textWidth * characterWidth) / (this.#columnOf.size + 1);
    this.#columnWidth =
      figure.operations.length <= wideMax ? Math.max(columnNarrow, Math.min(columnWide, fitting)) : columnNarrow;
    this.#width = marginLeft + (this.#columnOf.size + 1) * this.#columnWidth + textWidth * characterWidth;
  }

  svg(): string {
    const { operations } = this.#figure;
    const height = marginTop + this.#lanes.size * laneHeight + 6;
    const lanes = [...this.#lanes].flatMap(([process, at]) => this.#lane(process, at));
    const bars = operations.map((operation, at) => this.#bar(operation, at));
    const gaps = this.#gaps(height);
    const about = { role: "img", "aria-label": `${operations.length} operations as intervals` };
    const svg = shape("svg", { ...about, width: Math.round(this.#width), height }, ...lanes, ...gaps, ...bars);
    return markupOf(shape("div", { class: "figure", tabindex: 0 }, svg));
  }

  #x(column: number): number {
    return Math.round((marginLeft + column * this.#columnWidth) * 10) / 10;
  }

  #lane(process: number, at: number): readonly Shape[] {
    const y = marginTop + at * laneHeight + laneHeight - barHeight / 2 - 4;
    const name = clientOf(this.#figure.operations.find((operation) => operation.process === process) ?? { process });
    return [
      shape("line", { class: "lane", x1: marginLeft - 8, x2: Math.round(this.#width), y1: y, y2: y }),
      shape("text", { class: "faint", x: 8, y: y + 4 }, `process ${name}`),
    ];
  }

  /** Draws a dashed line wherever operations were omitted. */
  #gaps(height: number): readonly Shape[] {
    return [...(this.#figure.breaks ?? [])].map((at) => {
      const x = this.#x((this.#columnOf.get(this.#figure.operations[at]!.invokeEvent) as number) - 0.5);
      return shape("line", { class: "gap", x1: x, x2: x, y1: 4, y2: height });
    });
  }

  #bar(operation: ToldOperation, at: number): Shape {
    const { highlighted, misfit, numbers } = this.#figure;
    const y = marginTop + (this.#lanes.get(operation.process) as number) * laneHeight + laneHeight - barHeight - 4;
    const start = this.#columnOf.get(operation.invokeEvent) as number;
    const isIndeterminate = operation.returnEvent === undefined;
    const end = isIndeterminate ? this.#columnOf.size : (this.#columnOf.get(operation.returnEvent as number) as number);
    const x = this.#x(start);
    const width = Math.max(8, this.#x(end) - x);
    const isMisfit = at === misfit;
    const className = isMisfit ? "bad" : highlighted === undefined || highlighted.has(at) ? "bar" : "other";
    const number = numbers.get(at);
    const bar = isIndeterminate
      ? shape("path", { class: className, d: `M${x} ${y}h${width}l6 ${barHeight / 2}l-6 ${barHeight / 2}h-${width}z` })
      : shape("rect", { class: className, x, y, width, height: barHeight, rx: 2 });
    const label = `${number === undefined ? "" : `${number} `}${operation.text}`;
    const shown = truncate(`${isMisfit ? "✘ " : ""}${label}`, this.#labelLength(operation, start));
    const ink = isMisfit ? { class: "badtext" } : className === "other" ? { class: "faint" } : {};
    const moment = this.#points.get(at);
    const point =
      moment === undefined ? "" : shape("circle", { class: "point", cx: this.#x(moment), cy: y + barHeight / 2, r: 4 });
    const title = shape("title", {}, `${label}, line ${operation.line}${isIndeterminate ? ", no response" : ""}`);
    const anchor = isMisfit && highlighted !== undefined ? { id: "misfit" } : {};
    return shape("g", anchor, title, bar, point, shape("text", { x, y: y - 4, ...ink }, shown));
  }

  /** The number of label characters that fit before the process's next operation. */
  #labelLength({ process, invokeEvent }: ToldOperation, start: number): number {
    let next = this.#columnOf.size + 8;
    for (const other of this.#figure.operations) {
      if (other.process !== process || other.invokeEvent <= invokeEvent) continue;
      next = Math.min(next, this.#columnOf.get(other.invokeEvent) as number);
    }
    return Math.max(3, Math.min(60, Math.floor(((next - start) * this.#columnWidth - 4) / characterWidth)));
  }
}

/** Draws operations as intervals in SVG, with one lane per process. */
export const intervalFigure = (figure: IntervalFigure): string =>
  figure.operations.length === 0 ? "" : new Drawing(figure).svg();
