import type { EventId, TraceEvent } from "../model/index.ts";
import type { Arrow, Figure, Point } from "./frame.ts";
import type { Picture } from "./lesson.ts";
import type { Move } from "./moves.ts";
import type { ScriptedRun } from "./run-script.ts";

type Sent = Omit<Arrow, "endRow" | "fate">;

/** Collects the marks of a figure, row by row. */
class FigureBuilder {
  readonly arrows: Arrow[] = [];
  readonly points: Point[] = [];
  readonly summaries: { row: number; text: string }[] = [];
  /** A message stays here after its delivery, because it may arrive again. */
  readonly #sent = new Map<EventId, Sent>();
  readonly #inTransit = new Set<EventId>();
  readonly #picture: Picture;
  readonly #run: ScriptedRun;
  rows = 0;

  constructor(picture: Picture, run: ScriptedRun) {
    this.#picture = picture;
    this.#run = run;
  }

  addInputs(events: readonly TraceEvent[], isCurrent: boolean): void {
    const { atFault, events: all } = this.#run.snapshot;
    // A fan of arrows needs the height of two rows for its labels.
    const sentRows = events.flatMap(({ kind, cause }) =>
      kind === "deliver" ? (this.#sent.get(cause!)?.sentRow ?? []) : [],
    );
    const row = Math.max(this.rows, sentRows.length > 1 ? Math.max(...sentRows) + 2 : 0);
    for (const event of events) {
      if (event.kind === "send" && this.#send(event, row, isCurrent)) this.#inTransit.add(event.id);
      if (event.kind === "deliver") this.#end(event.cause!, row, "delivered", isCurrent);
      const label = this.#picture.event(event, all.slice(0, all.indexOf(event)));
      if (label === null) continue;
      const isAtFault = events.some(({ id, node }) => node === event.node && atFault.has(id));
      this.points.push({ ...label, lane: label.lane ?? event.node!, row, isCurrent, isAtFault });
      this.#use(row);
    }
  }

  addLosses(sends: readonly EventId[], isCurrent: boolean): void {
    for (const id of sends.filter((one) => this.#inTransit.has(one)))
      this.#end(id, this.#sent.get(id)!.sentRow + 1, "lost", isCurrent);
  }

  /** A message that is sent in a summary is drawn only if it arrives after it. */
  addSummary(text: string, events: readonly TraceEvent[], lost: readonly EventId[]): void {
    const row = this.rows++;
    for (const event of events) {
      if (event.kind === "send") this.#send(event, row, false);
      if (event.kind === "deliver") this.#inTransit.delete(event.cause!);
    }
    for (const id of lost) this.#inTransit.delete(id);
    this.summaries.push({ row, text });
  }

  /** A message that is on its way reaches down to the present. */
  endPending(): void {
    const last = this.rows - 1;
    for (const id of this.#inTransit) {
      const { sentRow, isCurrent } = this.#sent.get(id)!;
      this.#end(id, Math.max(last + Number(!isCurrent), sentRow + 2), "in transit", isCurrent);
    }
  }

  #use(row: number): void {
    this.rows = Math.max(this.rows, row + 1);
  }

  /** Returns whether the message is drawn. */
  #send(event: TraceEvent, sentRow: number, isCurrent: boolean): boolean {
    const label = this.#picture.message(event);
    if (label === null) return false;
    const { text, tone, from = event.node!, to = event.peer! } = label;
    this.#sent.set(event.id, { text, tone, from, to, sentRow, isCurrent });
    this.#use(sentRow);
    return true;
  }

  #end(send: EventId, endRow: number, fate: Arrow["fate"], isCurrent: boolean): void {
    const sent = this.#sent.get(send);
    if (sent === undefined) return;
    this.#inTransit.delete(send);
    this.arrows.push({ ...sent, endRow, fate, isCurrent });
    this.#use(endRow);
  }
}

/** Gives each move that is drawn a row. The moves from `firstMove` on are the current step. */
export const layOutFigure = (
  picture: Picture,
  run: ScriptedRun,
  moves: readonly Move[],
  firstMove: number,
): Omit<Figure, "lanes"> => {
  const builder = new FigureBuilder(picture, run);
  let firstRow: number | undefined;
  for (const [index, move] of moves.entries()) {
    if (index === firstMove) firstRow = builder.rows;
    const { events, lost } = run.effects[index]!;
    if (move.kind === "summary") builder.addSummary(move.text, events, lost);
    else if (move.kind === "loss") builder.addLosses(lost, index >= firstMove);
    else builder.addInputs(events, index >= firstMove);
  }
  builder.endPending();
  const { rows, arrows, points, summaries } = builder;
  return { rows, firstRow: Math.min(firstRow ?? rows, rows - 1), arrows, points, summaries };
};
