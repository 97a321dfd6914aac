import { inspect } from "node:util";
import { current, running } from "../process/simulated-process.ts";
import { builtin, returnTimeKey } from "./node-internals.ts";
import { patch, patchAll, patchProperty, refuse, refusing } from "./patch.ts";

const readingUs = 1;

/** Only a process's own clock advances while it blocks, so other hosts see its effects too early by up to this time. */
const blockedMsMax = 100;

const block = (us: number, how: string): number => {
  const { loop } = running();
  const nowUs = loop.spend(us);
  if (loop.aheadUs > blockedMsMax * 1_000)
    refuse(`${how} for more than ${blockedMsMax} ms`, "await a timer, or stall the host with faults: { pauses: 1 }");
  return nowUs;
};

const monotonicUs = (): number => block(readingUs, "a busy wait on the clock");
const wallMs = (): number => Math.floor((monotonicUs() + running().machine.wallOffsetUs()) / 1_000);
/** The time of `performance.now`. */
export const uptimeMs = (): number => (monotonicUs() - running().startedAtUs) / 1_000;

const simulateDate = (): void => {
  const RealDate = Date;
  function SimulatedDate(...args: unknown[]): unknown {
    const given = current.process !== null && (args.length === 0 || new.target === undefined) ? [wallMs()] : args;
    return new.target === undefined
      ? String(Reflect.construct(RealDate, given))
      : Reflect.construct(RealDate, given, new.target);
  }
  patch(RealDate, "now", wallMs);
  Object.defineProperties(SimulatedDate, Object.getOwnPropertyDescriptors(RealDate));
  RealDate.prototype.constructor = SimulatedDate;
  globalThis.Date = SimulatedDate as DateConstructor;
};

/** Without an argument, a formatter reads the clock. */
const simulateFormatters = (): void => {
  const { prototype } = Intl.DateTimeFormat;
  const orNow = (date: unknown): unknown => (date === undefined && current.process !== null ? wallMs() : date);
  const boundFormat = Object.getOwnPropertyDescriptor(prototype, "format")!.get!;
  Object.defineProperty(prototype, "format", {
    configurable: true,
    get() {
      const format = boundFormat.call(this);
      return (date: unknown) => format(orNow(date));
    },
  });
  const formatToParts = patch(prototype, "formatToParts", function (date) {
    return formatToParts.call(this, orNow(date));
  });
};

interface TemporalValue {
  readonly [method: string]: (zone?: unknown) => TemporalValue;
}

/** The part of `Temporal` that reads the clock, in the builds of Node that have it. */
const simulateTemporal = (): void => {
  const temporal = Reflect.get(globalThis, "Temporal");
  if (temporal === undefined) return;
  const instant = (): TemporalValue => temporal.Instant.fromEpochMilliseconds(wallMs());
  const zoned = (zone: unknown): TemporalValue => instant()["toZonedDateTimeISO"]!(zone ?? temporal.Now.timeZoneId());
  patchAll(temporal.Now, {
    instant,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone) => zoned(zone)["toPlainDateTime"]!(),
    plainDateISO: (zone) => zoned(zone)["toPlainDate"]!(),
    plainTimeISO: (zone) => zoned(zone)["toPlainTime"]!(),
  });
};

const hrtime = ([seconds, nanoseconds]: readonly [number, number] = [0, 0]): [number, number] => {
  const passed = monotonicUs() * 1_000 - seconds * 1e9 - nanoseconds;
  return [Math.floor(passed / 1e9), passed % 1e9];
};

const simulateFileTimes = (): void => {
  const buffer = builtin<{ File: typeof File }>("buffer");
  const withTime = (options?: { readonly lastModified?: number }) =>
    current.process === null || options?.lastModified !== undefined ? options : { ...options, lastModified: wallMs() };
  const simulated = new Proxy(buffer.File, {
    construct: (real, args, target) =>
      Reflect.construct(real, args.length < 2 ? args : [args[0], args[1], withTime(args[2])], target),
  });
  simulated.prototype.constructor = simulated;
  buffer.File = simulated;
  globalThis.File = simulated;
};

/** Node creates events where no patch reaches, so an event's time is that of its first reading. */
const simulateEventTimes = (): void => {
  const times = new WeakMap<object, number>();
  patchProperty(Event.prototype, "timeStamp", function () {
    return times.getOrInsertComputed(this, () => uptimeMs());
  });
  const show = patch(Event.prototype, inspect.custom, function (...args) {
    return show.apply(this, args).replace(/(?<=timeStamp: \D*(?:33m)?)\d+\.\d+/, this.timeStamp);
  });
};

/** `readline` compares the real clock with the time of a carriage return, to tell whether a line feed belongs to it. */
const simulateLineEnds = (): void => {
  const { prototype } = builtin<typeof import("node:readline")>("readline").Interface;
  const key = returnTimeKey();
  const times = new WeakMap<object, number>();
  const nowMs = (): number => (current.process === null ? Date.now() : monotonicUs() / 1_000);
  Object.defineProperty(Object.getPrototypeOf(prototype), key, {
    get() {
      if (!times.has(this)) return 0;
      return nowMs() - times.get(this)! <= this.crlfDelay ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY;
    },
    set(realMs: number) {
      if (realMs === 0) times.delete(this);
      else times.set(this, nowMs());
    },
  });
};

/** No other thread can end the wait, so it is a sleep that blocks the process. */
const blockingWait = (
  array: Int32Array,
  index: number,
  value: number,
  timeoutMs = Number.POSITIVE_INFINITY,
): string => {
  if (array[index] !== value) return "not-equal";
  if (!Number.isFinite(timeoutMs)) refuse("Atomics.wait without a timeout");
  block(Math.ceil(timeoutMs * 1_000), "Atomics.wait");
  return "timed-out";
};

export const simulateClocks = (): void => {
  simulateDate();
  simulateFormatters();
  simulateTemporal();
  simulateFileTimes();
  simulateEventTimes();
  simulateLineEnds();
  patch(process.hrtime, "bigint", () => BigInt(monotonicUs()) * 1_000n);
  patchAll(process, { hrtime, uptime: () => uptimeMs() / 1_000 });
  patchAll(Atomics, { wait: blockingWait, waitAsync: refusing("Atomics.waitAsync") });
};
