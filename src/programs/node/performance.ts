import { createHistogram, PerformanceMark, performance } from "node:perf_hooks";
import { perProcess, running } from "../process/simulated-process.ts";
import { uptimeMs } from "./clocks.ts";
import { functionsOf, type NodeFunction, patch, patchAll, patchProperty, refuse, refusing } from "./patch.ts";

interface Entry {
  readonly name: string;
  readonly entryType: string;
  readonly startTime: number;
}

/** A time, or the name of a mark. */
type Moment = number | string;

interface MeasureOptions {
  readonly start?: Moment;
  readonly end?: Moment;
  readonly duration?: number;
  readonly detail?: unknown;
}

const timeline = perProcess(() => ({ entries: [] as Entry[] }));

const matching =
  (type?: string, name?: string) =>
  (entry: Entry): boolean =>
    entry.entryType === (type ?? entry.entryType) && entry.name === (name ?? entry.name);

const entriesOf = (type?: string, name?: string): readonly Entry[] =>
  timeline()
    .entries.filter(matching(type, name))
    .sort((one, other) => one.startTime - other.startTime);

const clear = (type: string, name?: string): void => {
  timeline().entries = timeline().entries.filter((entry) => !matching(type, name)(entry));
};

const keep = (entry: Entry): Entry => {
  timeline().entries.push(entry);
  return entry;
};

const timeOf = (moment: Moment): number => {
  const time = typeof moment === "number" ? moment : timeline().entries.findLast(matching("mark", moment))?.startTime;
  if (time === undefined) throw new DOMException(`The "${moment}" performance mark has not been set`, "SyntaxError");
  return time;
};

const Mark = new Proxy(PerformanceMark as unknown as new (name: string, options?: object) => Entry, {
  construct: (Real, [name, options]) => new Real(name, { ...options, startTime: options?.startTime ?? uptimeMs() }),
});

const measure = (name: string, first: string | MeasureOptions = {}, last?: string): Entry => {
  const {
    start,
    end = last,
    duration,
    detail = null,
  }: MeasureOptions = typeof first === "string" ? { start: first } : first;
  const openEnd = (): number => (start === undefined || duration === undefined ? uptimeMs() : timeOf(start) + duration);
  const endTime = end === undefined ? openEnd() : timeOf(end);
  const startTime = start === undefined ? endTime - (duration ?? endTime) : timeOf(start);
  const fields = { name, entryType: "measure", startTime, duration: endTime - startTime, detail };
  return keep(Object.defineProperty({ ...fields }, "toJSON", { value: () => fields }));
};

/** It has nothing to report, because virtual time has no pauses for the garbage collector. */
class CollectorObserver {
  static readonly supportedEntryTypes: readonly string[] = ["gc"];

  observe({ type, entryTypes = [type] }: { readonly type?: string; readonly entryTypes?: readonly unknown[] }): void {
    for (const wanted of entryTypes) if (wanted !== "gc") refuse(`a PerformanceObserver of the type ${wanted}`);
  }

  disconnect(): void {}
}

const eventLoopUtilization = (): object => ({ idle: uptimeMs(), active: 0, utilization: 0 });

/** The classes that are both globals and exports of `node:perf_hooks`. */
export const performanceClasses: { readonly [name: string]: unknown } = {
  PerformanceMark: Mark,
  PerformanceObserver: CollectorObserver,
};

/** What programs get in place of these exports of `node:perf_hooks`. */
export const performanceFunctions: { readonly [name: string]: NodeFunction } = {
  eventLoopUtilization,
  // The simulated event loop is never late.
  monitorEventLoopDelay: () => Object.assign(createHistogram(), { enable: () => true, disable: () => true }),
};

export const simulatePerformance = (): void => {
  const prototype = Object.getPrototypeOf(performance);
  for (const name of functionsOf(prototype)) patch(prototype, name, refusing(`performance.${name}`));
  patchAll(prototype, {
    now: uptimeMs,
    mark: (name, options) => keep(new Mark(name, options)),
    measure,
    getEntries: () => entriesOf(),
    getEntriesByType: (type) => entriesOf(type),
    getEntriesByName: (name, type) => entriesOf(type, name),
    clearMarks: (name) => clear("mark", name),
    clearMeasures: (name) => clear("measure", name),
    markResourceTiming: () => undefined,
    eventLoopUtilization,
  });
  patchProperty(prototype, "timeOrigin", () => (running().startedAtUs + running().machine.wallOffsetUs()) / 1_000);
  patchProperty(prototype, "nodeTiming", refusing("performance.nodeTiming"));
  patch(Object.getPrototypeOf(createHistogram()), "recordDelta", refusing("histogram.recordDelta"));
};
