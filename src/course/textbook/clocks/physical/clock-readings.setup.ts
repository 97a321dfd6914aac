import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import type { Fault } from "../../../../tools/simulator/index.ts";
import { driftMs } from "./clock-estimate.ts";
import { leapSecondMs } from "./leap-smear.ts";

/** A number with at most this many decimals, and a typographic minus. */
export const numberText = (value: number, decimals = 1): string =>
  `${Number(value.toFixed(decimals))}`.replace("-", "−");

/** A reading of a time-of-day clock, such as `08:20:00.100`. */
export const timeOfDayText = (wallMs: number): string => {
  const digits = (unitMs: number, count: number): string =>
    `${Math.floor(Math.round(wallMs) / unitMs) % count}`.padStart(`${count - 1}`.length, "0");
  return `${digits(3_600_000, 24)}:${digits(60_000, 60)}:${digits(1_000, 60)}.${digits(1, 1_000)}`;
};

/**
 * The reading of a process's time-of-day clock at any time, even between its events. It is computed from the first
 * reading and the injected faults, and ignores any drift that the run's settings give the clock from the start.
 */
export const wallClockAt = (events: readonly TraceEvent[], node: NodeId, atMs: number): number => {
  const boot = events.find((event) => event.kind === "boot" && event.node === node)!;
  let wallMs = boot.wall! + atMs - boot.at;
  let partsPerMillion = 0;
  for (const { name, data, at } of events) {
    const fault = data as Fault;
    if (name === "leap-second begin") wallMs -= leapSecondMs;
    if (!name?.endsWith(" begin") || !("node" in fault) || fault.node !== node) continue;
    if (fault.kind === "clock-step") wallMs += fault.byMs;
    if (fault.kind !== "clock-drift") continue;
    wallMs += driftMs(fault.partsPerMillion - partsPerMillion, atMs - at);
    partsPerMillion = fault.partsPerMillion;
  }
  return wallMs;
};
