import type { EventId, TraceEvent } from "../model/index.ts";
import type { Arrow, Figure, Point } from "./frame.ts";
import type { Picture } from "./lesson.ts";
import type { Move } from "./moves.ts";

/** A run up to the end of one step. */
export interface RunSoFar {
  readonly lanes: readonly string[];
  readonly moves: readonly Move[];
  /** The index of the step's first move. */
  readonly firstMove: number;
  readonly events: readonly TraceEvent[];
  readonly eventsByMove: readonly (readonly TraceEvent[])[];
  /** The sends whose messages arrive in this step or any other of the run. */
  readonly arriving: ReadonlySet<EventId>;
  readonly atFault: ReadonlySet<EventId>;
}

/** Collects the marks of a figure, row by row. */
class FigureBuilder {
  readonly arrows: Arrow[] = [];
  readonly points: Point[] = [];
  readonly summaries: { row: number; text: string }[] = [];
  readonly #inTransit = new Map<EventId, Omit<Arrow, "endRow" | "fate">>();
  readonly #picture: Picture;
  readonly #run: RunSoFar;
  rows = 0;

  constructor(picture: Picture, run: RunSoFar) {
    this.#picture = picture;
    this.#run = run;
  }

  addInputs(events: readonly TraceEvent[], isCurrent: boolean): void {
    // A fan of arrows needs the height of two rows for its labels.
    const sentRows = events.flatMap(({ kind, cause }) =>
      kind === "deliver" ? (this.#inTransit.get(cause!)?.sentRow ?? []) : [],
    );
    const row = Math.max(this.rows, sentRows.length > 1 ? Math.max(...sentRows) + 2 : 0);
    const isAtFault = events.some(({ id }) => this.#run.atFault.has(id));
    for (const event of events) {
      if (event.kind === "send") this.#send(event, row, isCurrent);
      if (event.kind === "deliver") this.#end(event.cause!, row, "delivered", isCurrent);
      const label = this.#picture.event(event, this.#run.events.slice(0, this.#run.events.indexOf(event)));
      if (label === null) continue;
      this.points.push({ ...label, lane: label.lane ?? event.node!, row, isCurrent, isAtFault });
      this.#use(row);
    }
    for (const { id } of events) if (!this.#run.arriving.has(id)) this.#end(id, row + 1, "lost", isCurrent);
  }

  addSummary(text: string, events: readonly TraceEvent[]): void {
    for (const { kind, cause } of events) if (kind === "deliver") this.#inTransit.delete(cause!);
    this.summaries.push({ row: this.rows++, text });
  }

  endPending(): void {
    for (const [id, { sentRow, isCurrent }] of this.#inTransit)
      this.#end(id, sentRow + (isCurrent ? 2 : 1), "in transit", isCurrent);
  }

  #use(row: number): void {
    this.rows = Math.max(this.rows, row + 1);
  }

  #send(event: TraceEvent, sentRow: number, isCurrent: boolean): void {
    const label = this.#picture.message(event);
    if (label === null) return;
    const { text, tone, from = event.node!, to = event.peer! } = label;
    this.#inTransit.set(event.id, { text, tone, from, to, sentRow, isCurrent });
    this.#use(sentRow);
  }

  #end(send: EventId, endRow: number, fate: Arrow["fate"], isCurrent: boolean): void {
    const sent = this.#inTransit.get(send);
    if (sent === undefined) return;
    this.#inTransit.delete(send);
    this.arrows.push({ ...sent, endRow, fate, isCurrent });
    this.#use(endRow);
  }
}

/** Gives each move that is drawn a row. A message that does not arrive ends just below its send. */
export const layOutFigure = (picture: Picture, run: RunSoFar): Figure => {
  const builder = new FigureBuilder(picture, run);
  let firstRow: number | undefined;
  for (const [index, move] of run.moves.entries()) {
    if (index === run.firstMove) firstRow = builder.rows;
    const events = run.eventsByMove[index]!;
    if (move.kind === "summary") builder.addSummary(move.text, events);
    else builder.addInputs(events, index >= run.firstMove);
  }
  builder.endPending();
  const { rows, arrows, points, summaries } = builder;
  return { lanes: run.lanes, rows, firstRow: firstRow ?? rows - 1, arrows, points, summaries };
};
