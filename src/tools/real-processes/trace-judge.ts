import type { TraceEvent } from "../../model/index.ts";
import type { PropertyEvent } from "../checkers/index.ts";
import { Recorder } from "../simulator/engine/recorder.ts";
import type { RunInput } from "../simulator/engine/run-input.ts";
import type { Fault } from "../simulator/faults/fault.ts";
import { notingTimeReads } from "./time-readers.ts";

const observedAs: { readonly [kind: string]: PropertyEvent["kind"] } = {
  call: "request",
  answer: "indication",
  request: "request",
  indication: "indication",
  boot: "boot",
  recover: "recover",
  crash: "crash",
};

/** Shows the events of a merged trace to a scenario's properties, as the simulator does with its own. */
export class TraceJudge {
  readonly recorder: Recorder;
  /** The ids of the properties that have read a time. */
  readonly timeReaders: Set<string> = new Set();
  readonly #traitors: ReadonlySet<number>;

  constructor({ setup: { properties, processes }, model, parameters }: RunInput, plan: readonly Fault[]) {
    const site = { nodes: [...processes.keys()], model, parameters };
    const names = processes.map(({ name }) => name);
    const watched = properties.map((property) => notingTimeReads(property, this.timeReaders));
    this.recorder = new Recorder(watched, site, { trace: true, cover: "outside", names });
    this.#traitors = new Set(plan.flatMap((fault) => (fault.kind === "byzantine" ? fault.node : [])));
  }

  add(event: TraceEvent): void {
    const { recorder } = this;
    recorder.number();
    recorder.keep(event);
    const kind = observedAs[event.kind];
    const { id, node = 0, incarnation = 0, at, monotonic = 0, wall = 0, path = "" } = event;
    if (kind === undefined || this.#traitors.has(node)) return;
    const isCall = kind === "request" || kind === "indication";
    const name = isCall ? event.name! : "";
    const args = isCall ? (event.data as readonly unknown[]) : [];
    recorder.observe({ kind, event: id, node, incarnation, at, monotonic, wall, path, name, args });
  }
}
