import { equal, type TraceEvent } from "../../../model/index.ts";
import { microseconds, type Snapshot } from "../../simulator/index.ts";
import type { Arrow, Band, Cut, Figure, Point } from "../frame.ts";
import { type LaneLabel, processOf, roleOf } from "../label-events.ts";
import { sceneryOf } from "../place.ts";
import type { Clip, Flight, Line } from "./clip.ts";
import type { LiveRun } from "./live-run.ts";
import { hasArrow, type LiveFlight } from "./traffic.ts";

type Open<Range> = Omit<Range, "toRow"> & { toRow: number | undefined };

/** How much of the past a clip has. */
const pastRows = 16;
const pastLines = 8;
/** Where time is drawn to scale, a longer gap is shortened to this. */
const gapRowsMax = 8;
/** Folded heartbeats never end. Without this limit, one step of an idle system would use up all events of the run. */
const foldedPerStepMax = 60;

/** Whether a label continues a sentence after a name, as "times out" does. */
const isPredicate = (label: string): boolean => /^[a-z]+[^s]s(?: |$)/.test(label);

/** Reads the events of a live run as they happen, and keeps what a picture of it needs. */
export class Chronicle {
  readonly lines: Line[] = [];
  readonly moments: { readonly atUs: number; readonly row: number }[] = [];
  readonly #run: LiveRun;
  /** The events that have been read. A picture gets this array itself, because copies would take quadratic time. */
  readonly #before: TraceEvent[] = [];
  /** Roles are needed at every instant, and a search of all events would take quadratic time. */
  readonly #faults: TraceEvent[] = [];
  readonly #points: (Omit<Point, "isAtFault"> & { readonly events: readonly number[] })[] = [];
  readonly #rows = new Map<LiveFlight, { sent: number; end?: number }>();
  readonly #bands: Open<Band>[] = [];
  readonly #cuts: Open<Cut>[] = [];
  #timerUsMax = 1;
  /** The folded messages that have ended since the last moment. */
  #folded = 0;
  #arrival: { readonly line: Line; readonly flight: LiveFlight } | undefined;

  constructor(run: LiveRun) {
    this.#run = run;
  }

  /** Reads the new events, routes the messages among them, and returns the events. */
  read(): readonly TraceEvent[] {
    const { arena, events, labeller, traffic } = this.#run;
    if (this.#before.length < this.#run.pastEvents) this.#skipPast();
    const fresh = events.slice(this.#before.length);
    for (const [at, event] of fresh.entries()) {
      const message = event.kind === "send" ? labeller.message(event, this.#before) : null;
      if (message !== null) traffic.sent(event, message).detail = arena.run.details?.(event, this.#run.snapshot) ?? "";
      if (event.kind === "deliver" || event.kind === "drop") this.#end(event);
      const label = labeller.event(event, this.#before, fresh.slice(at + 1, at + 100));
      if (label !== null && !arena.isFolded(event)) this.#addPoints(label, event, fresh);
      this.#keep(event);
    }
    traffic.route();
    for (const flight of traffic.open) if (hasArrow(flight)) this.#rowsOf(flight);
    return fresh;
  }

  #keep(event: TraceEvent): void {
    this.#before.push(event);
    if (event.kind === "crash" || event.kind === "fault") this.#faults.push(event);
  }

  /** The picture begins where the student takes a run over, with its roles and its partition. */
  #skipPast(): void {
    const { events, pastEvents, snapshot } = this.#run;
    for (const event of events.slice(0, pastEvents)) this.#keep(event);
    this.#row();
    this.close(snapshot);
  }

  /** Tells what the student did. */
  tell(text: string): void {
    this.lines.push({ kind: "action", atUs: this.#run.agenda.now, text });
  }

  /** Notes the roles, the partition and the timeouts after an instant. */
  close(snapshot: Snapshot): void {
    const { arena, cutOff } = this.#run;
    const drawn = (arena.run.timers ?? []).flatMap(({ name, isManual }) => (isManual ? [] : name));
    for (const { name, setAtMs, dueAtMs } of drawn.length === 0 ? [] : snapshot.timers)
      if (drawn.includes(name)) this.#timerUsMax = Math.max(this.#timerUsMax, (dueAtMs - setAtMs) * microseconds);
    const isCut = (lane: number): boolean => cutOff.includes(processOf(arena.picture, lane));
    const rowOfChange = (): number => (this.#run.agenda.now === 0 ? -1 : this.#row());
    for (const lane of arena.board.lanes.keys()) {
      const role = roleOf(arena.picture, lane, snapshot, this.#faults);
      const band = this.#bands.findLast((one) => one.lane === lane && one.toRow === undefined);
      if (!equal([band?.text, band?.tone], [role?.text, role?.tone])) {
        if (band !== undefined) band.toRow = rowOfChange();
        if (role !== null) this.#bands.push({ ...role, lane, fromRow: rowOfChange(), toRow: undefined });
      }
      const cut = this.#cuts.find((one) => one.afterLane === lane && one.toRow === undefined);
      const hasWall = lane + 1 < arena.board.lanes.length && isCut(lane) !== isCut(lane + 1);
      if (cut !== undefined && !hasWall) cut.toRow = this.#row();
      if (cut === undefined && hasWall) this.#cuts.push({ afterLane: lane, fromRow: this.#row(), toRow: undefined });
    }
  }

  /** What a clip from this time on shows of the run. */
  since(fromUs: number): Omit<Clip, "board" | "fromUs" | "untilUs" | "beats" | "judgement" | "isAtRest" | "limit"> {
    const { arena, traffic, snapshot, agenda } = this.#run;
    const firstRow = (this.moments.findLast(({ atUs }) => atUs <= fromUs)?.row ?? 0) - pastRows;
    const moments = this.moments.filter(({ row }) => row >= firstRow);
    const flights = traffic.flights.filter((one) =>
      one.isFolded ? (one.end?.atUs ?? fromUs) >= fromUs : (this.#rows.get(one)?.end ?? firstRow) >= firstRow,
    );
    const arrows = flights.flatMap((flight) => (hasArrow(flight) ? this.#arrowOf(flight) : []));
    const lastRow = this.#rowAt(agenda.now, 0);
    const isRecent = ({ toRow = firstRow }: Open<Cut> | Open<Band>): boolean => toRow >= firstRow;
    const { time } = arena.picture;
    const figure: Figure = {
      lanes: arena.board.lanes,
      scenery: sceneryOf(arena.picture, arena.board.lanes),
      rows: Math.max(lastRow, ...arrows.map(({ endRow }) => endRow)) + 1,
      firstRow: Math.max(0, firstRow),
      arrows,
      points: this.#points
        .filter(({ row }) => row >= firstRow)
        .map(({ events, ...point }) => ({ ...point, isAtFault: events.some((id) => snapshot.atFault.has(id)) })),
      summaries: [],
      bands: this.#bands.filter(isRecent),
      cuts: this.#cuts.filter(isRecent),
      times:
        time === undefined
          ? []
          : moments.map(({ row, atUs }) => ({ row, text: time(Math.round(atUs / microseconds)) })),
    };
    const firstLine = this.lines.findLastIndex(({ atUs }) => atUs <= fromUs) - pastLines;
    const plain = ({ id, from, to, text, tone, isReply, path, end }: LiveFlight): Flight => ({
      id,
      from,
      to,
      text,
      tone,
      isReply,
      path,
      end,
    });
    const links = new Set(traffic.flights.map(({ from, to }) => `${Math.min(from, to)} ${Math.max(from, to)}`));
    return {
      figure,
      moments,
      earlierRows: this.moments.slice(0, this.moments.length - moments.length).map(({ row }) => row),
      links: [...links],
      lastRow,
      timerUsMax: this.#timerUsMax,
      flights: flights.map(plain),
      flightCount: traffic.flights.length,
      lines: this.lines.slice(Math.max(0, firstLine)),
    };
  }

  /** A message in transit ends in the row in which it is expected. */
  #arrowOf(flight: LiveFlight): Arrow {
    const { id, from, to, text, tone, end, pending } = flight;
    const { sent: sentRow, end: endRow } = this.#rowsOf(flight);
    const dueUs = pending?.dueUs ?? Number.POSITIVE_INFINITY;
    const sooner = this.#run.traffic.open.filter(
      (one) => !one.isFolded && one.pending !== undefined && one.pending.dueUs < dueUs,
    );
    const expected = Math.max(sentRow + 0.5, this.#rowAt(dueUs, 1 + Math.min(sooner.length, gapRowsMax)));
    const sentUs = Math.round(flight.send.at * microseconds);
    const marks = { id: `${id}`, from, to, text, tone, sentUs, sentRow, isCurrent: true };
    return { ...marks, fate: end?.fate ?? "in transit", endRow: endRow ?? expected };
  }

  /** The row of a time: as the student has drawn it, or to scale, or else `rows` after the last moment. */
  #rowAt(atUs: number, rows: number): number {
    const drawn = this.#run.arena.drawnRows.slice(this.moments.length, this.moments.length + rows);
    if (drawn.length > 0) return drawn.at(-1)! + (rows - drawn.length);
    const last = this.moments.at(-1) ?? { atUs: 0, row: rows > 0 ? -1 : 0 };
    const { msPerRow } = this.#run.arena.picture;
    if (msPerRow === undefined || this.moments.length === 0) return last.row + rows;
    // Actions follow each other within an instant, and still need room for their labels.
    return last.row + Math.max(0.4 * rows, Math.min(gapRowsMax, (atUs - last.atUs) / microseconds / msPerRow));
  }

  /** The row of the present instant, which thereby becomes a visible moment. */
  #row(): number {
    const { now } = this.#run.agenda;
    if (this.moments.at(-1)?.atUs !== now) this.moments.push({ atUs: now, row: this.#rowAt(now, 1) });
    this.#folded = 0;
    return this.moments.at(-1)!.row;
  }

  #rowsOf(flight: LiveFlight): { sent: number; end?: number } {
    return this.#rows.getOrInsertComputed(flight, () => ({ sent: this.#row() }));
  }

  #end({ kind, cause, name }: TraceEvent): void {
    const { traffic, arena, agenda } = this.#run;
    const flight = traffic.ended(cause!, kind === "deliver" ? "delivered" : "lost");
    if (flight === undefined) return;
    if (flight.isFolded) return this.#endFolded();
    const rows = this.#rowsOf(flight);
    rows.end = rows.sent === this.#row() ? rows.sent + 0.8 : this.#row();
    if (name === "lost" && this.lines.at(-1)?.kind === "action" && this.lines.at(-1)!.atUs === agenda.now) return;
    const from = arena.board.lanes[flight.from];
    const to = arena.board.lanes[flight.to];
    const lost = name === "node is down" ? `finds ${to} down` : `to ${to} is lost`;
    const text = kind === "deliver" ? `${to} receives “${flight.text}” from ${from}.` : `“${flight.text}” ${lost}.`;
    this.lines.push({ kind: "message", atUs: agenda.now, text });
    if (kind === "deliver") this.#arrival = { line: this.lines.at(-1)!, flight };
  }

  #endFolded(): void {
    this.#folded++;
    if (this.#folded < foldedPerStepMax) return;
    this.#row();
    this.lines.push({ kind: "message", atUs: this.#run.agenda.now, text: "Only the supplied modules are active." });
  }

  #addPoints({ beside = [], ...main }: LaneLabel, { node }: TraceEvent, fresh: readonly TraceEvent[]): void {
    const { arena, agenda } = this.#run;
    const events = fresh.flatMap((one) => (one.node === node ? one.id : []));
    for (const { lane = main.lane, ...label } of [main, ...beside])
      this.#points.push({
        ...label,
        id: `event ${this.#points.length}`,
        lane,
        row: this.#row(),
        isCurrent: true,
        events,
      });
    // A label that names the message, such as "receive m2", tells its arrival too.
    const { line, flight } = this.#arrival ?? {};
    const isRetold = line === this.lines.at(-1) && line?.atUs === agenda.now && flight!.to === main.lane;
    if (isRetold && ` ${main.text} `.includes(` ${flight!.text} `)) this.lines.pop();
    const text = `${arena.board.lanes[main.lane]}${isPredicate(main.text) ? "" : ":"} ${main.text}${main.detail === undefined ? "" : ` (${main.detail})`}.`;
    this.lines.push({
      kind: "event",
      atUs: agenda.now,
      text,
      bubble: { lane: main.lane, text: main.text, tone: main.tone },
    });
  }
}
