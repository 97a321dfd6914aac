/*
 * Exports a trace in Chrome's JSON trace event format, for ui.perfetto.dev and chrome://tracing. Each node becomes a
 * process, each step a slice, and each message a flow arrow. Steps take no virtual time, so the export gives each event
 * one microsecond. That makes steps visible and keeps their events in order.
 */
import type { NodeId, Trace, TraceEvent, TraceKind } from "../../../model/index.ts";
import type { Json } from "../file/plain-json.ts";
import { eventText, oneLine } from "../view/event-text.ts";
import { type TraceView, viewOf } from "../view/trace-view.ts";

const VALUE_LENGTH_MAX = 200;

/** Rounds to whole microseconds, so that simultaneous events at different nodes keep equal timestamps. */
const microseconds = (milliseconds: number): number => Math.round(milliseconds * 1_000);
const STEPS_THREAD = 1;
const DOWN_THREAD = 2;

/** The kinds of event that start a step. A node's other events happen inside a step. */
const stepKinds: ReadonlySet<TraceKind> = new Set([
  "boot",
  "call",
  "deliver",
  "timer",
  "settled",
  "durable",
  "recover",
]);

/** An unfinished step: its triggering event, its start time and its events so far. */
interface Slice {
  readonly event: TraceEvent;
  readonly start: number;
  readonly inside: { readonly event: TraceEvent; readonly at: number }[];
}

const processOf = (node: NodeId): number => node + 1;

/** Builds the export's records from events in trace order. */
class Timeline {
  readonly records: Json[] = [];
  readonly #view: TraceView;
  readonly #currentSteps = new Map<NodeId, Slice>();
  readonly #downSince = new Map<NodeId, number>();
  readonly #sentAt = new Map<number, number>();
  #end = 0;

  constructor(view: TraceView) {
    this.#view = view;
    for (const { id, name } of view.header.nodes) this.#nameProcess(id, oneLine(name));
  }

  add(event: TraceEvent): void {
    const { kind, node } = event;
    this.#end = Math.max(this.#end, microseconds(event.at));
    if (node === undefined || kind === "fault" || kind === "drop" || kind === "crash" || kind === "pause")
      this.#addInstant(event);
    else if (stepKinds.has(kind)) this.#startStep(event, node);
    else this.#addInside(event, node);
    if (kind === "crash" && node !== undefined) this.#downSince.set(node, microseconds(event.at));
    if (kind === "recover" && node !== undefined) this.#endDown(node, microseconds(event.at));
  }

  finish(): void {
    for (const node of [...this.#currentSteps.keys()]) this.#close(node);
    for (const node of [...this.#downSince.keys()]) this.#endDown(node, this.#end);
  }

  #nameProcess(node: NodeId, name: string): void {
    const pid = processOf(node);
    this.records.push(
      { ph: "M", name: "process_name", pid, tid: 0, args: { name } },
      { ph: "M", name: "process_sort_index", pid, tid: 0, args: { sort_index: pid } },
      { ph: "M", name: "thread_name", pid, tid: STEPS_THREAD, args: { name: "steps" } },
      { ph: "M", name: "thread_name", pid, tid: DOWN_THREAD, args: { name: "down" } },
    );
  }

  /** Starts a slice at the event's time, but after the node's previous step and after the event's send. */
  #startStep(event: TraceEvent, node: NodeId): void {
    const sent = this.#sentAt.get(event.cause ?? -1);
    const start = Math.max(microseconds(event.at), this.#close(node), sent === undefined ? 0 : sent + 1);
    this.#currentSteps.set(node, { event, start, inside: [] });
    if (event.kind !== "deliver" || sent === undefined) return;
    this.#addFlow("s", event, this.#view.sendOf(event)?.node ?? node, sent);
    this.#addFlow("f", event, node, start);
  }

  /** Adds an event to the node's current step. If there is none, as in a partial trace, the event starts one. */
  #addInside(event: TraceEvent, node: NodeId): void {
    const slice = this.#currentSteps.get(node);
    if (slice === undefined) this.#startStep(event, node);
    else slice.inside.push({ event, at: slice.start + slice.inside.length + 1 });
    const { start, inside } = slice ?? this.#currentSteps.get(node)!;
    if (event.kind === "send") this.#sentAt.set(event.id, start + inside.length);
  }

  /** Ends a node's current step and returns the earliest start of its next one. */
  #close(node: NodeId): number {
    const slice = this.#currentSteps.get(node);
    if (slice === undefined) return 0;
    const { event, start, inside } = slice;
    const dur = inside.length + 1;
    this.records.push({ ph: "X", ...this.#common(event), tid: STEPS_THREAD, ts: start, dur });
    for (const { event: inner, at } of inside) {
      this.records.push({ ph: "i", s: "t", ...this.#common(inner), tid: STEPS_THREAD, ts: at });
    }
    this.#currentSteps.delete(node);
    this.#end = Math.max(this.#end, start + dur);
    return start + dur;
  }

  #addFlow(ph: "s" | "f", event: TraceEvent, node: NodeId, ts: number): void {
    const end = ph === "f" ? { bp: "e" } : {};
    const place = { pid: processOf(node), tid: STEPS_THREAD, ts };
    this.records.push({ ph, id: event.id, name: "message", cat: "message", ...place, ...end });
  }

  #addInstant(event: TraceEvent): void {
    const scope = event.node === undefined ? "g" : "p";
    const ts = microseconds(event.at);
    this.records.push({ ph: "i", s: scope, ...this.#common(event), tid: STEPS_THREAD, ts });
  }

  #endDown(node: NodeId, at: number): void {
    const ts = this.#downSince.get(node);
    if (ts === undefined) return;
    this.#downSince.delete(node);
    const place = { pid: processOf(node), tid: DOWN_THREAD, ts, dur: Math.max(1, at - ts) };
    this.records.push({ ph: "X", name: "down", cat: "crash", ...place });
  }

  #common(event: TraceEvent): { readonly [field: string]: Json } {
    const { id, kind, node, peer, path, incarnation } = event;
    return {
      name: eventText(event, this.#view, VALUE_LENGTH_MAX),
      cat: kind,
      pid: node === undefined ? 0 : processOf(node),
      args: {
        event: id,
        ...(peer === undefined ? {} : { peer: oneLine(this.#view.nameOf(peer)) }),
        ...(path === undefined ? {} : { path }),
        ...(incarnation === undefined ? {} : { incarnation }),
      },
    };
  }
}

/** Exports a trace for ui.perfetto.dev, with one record per line. Times are microseconds. */
export const exportPerfetto = (trace: Trace): string => {
  const timeline = new Timeline(viewOf(trace));
  for (const event of trace.events) timeline.add(event);
  timeline.finish();
  const { scenario, seed, code } = trace.header;
  const about = { scenario, seed, code, note: "within a step, microseconds show the order of events, not their time" };
  const lines = timeline.records.map((record) => JSON.stringify(record));
  return `{"displayTimeUnit":"ms","otherData":${JSON.stringify(about)},"traceEvents":[\n${lines.join(",\n")}\n]}\n`;
};
