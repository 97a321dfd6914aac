import { expect, it } from "vitest";
import { checkTrace } from "../../src/course/textbook/trace-properties.ts";
import { type SystemModel, type TraceEvent, traceFormat, traceVersion } from "../../src/model/index.ts";
import type { AnyProperty } from "../../src/tools/checkers/index.ts";

const argumentOf = (text: string): unknown => (/^[[{\d-]|^(?:null|true|false)$/.test(text) ? JSON.parse(text) : text);

const eventOf = (step: string, id: number): TraceEvent => {
  const [, node, aheadMs = 0, sign, name, args] = /^(\d)([+-]\d+)?([!<]?)(\w+)(?::(.*))?$/.exec(step)!;
  const common = { id, node: Number(node), at: 10 * id, wall: 10 * id + Number(aheadMs) };
  if (sign === "") return { ...common, kind: name as "boot" | "crash" | "recover" };
  return {
    ...common,
    kind: sign === "!" ? "call" : "answer",
    name: name!,
    data: args?.split(";").map(argumentOf) ?? [],
  };
};

/**
 * The violations in a fair run of three processes, each as `ID: clause`. In the run, `0!send:1;a` is the request
 * send(1, "a") at process 0, `1<deliver:0;a` is an indication, and `1boot`, `1crash` and `1recover` are what they say.
 * Events are 10 ms apart. In `1+50boot`, the time of day of process 1 is 50 ms ahead.
 */
const violationsIn = (run: string, properties: readonly AnyProperty[], model: SystemModel): readonly string[] => {
  const nodes = [0, 1, 2].map((id) => ({ id, name: String(id) }));
  const header = { format: traceFormat, version: traceVersion, scenario: "written", seed: 0, code: "0" } as const;
  const trace = { header: { ...header, model, parameters: {}, nodes }, events: run.split(" ").map(eventOf) };
  return checkTrace(trace, properties, { isFair: true }).flatMap(({ property, clause }) =>
    clause === undefined ? [] : `${property}: ${clause}`,
  );
};

/** A run, and the start of its only violation, if it has one. */
export type WrittenRuns = readonly (readonly [run: string, violation?: string])[];

/** Declares a test for each run. */
export const testRuns = (runs: WrittenRuns, properties: readonly AnyProperty[], model: SystemModel): void =>
  it.each(runs.map(([run, start]) => [run, start] as const))("judges %s", (run, start) => {
    const found = violationsIn(run, properties, model);
    expect(found.map((text) => text.slice(0, start?.length))).toEqual(start === undefined ? [] : [start]);
  });
