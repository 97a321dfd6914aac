import { describe, expect, it } from "vitest";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";
import { isQuery } from "../formats/function-names.ts";
import { type RecordedHistory, readHistory, readHistoryFiles } from "../formats/recorded-history.ts";
import { guessModel } from "../models/guess-model.ts";
import { historyModels } from "../models/history-models.ts";
import { type EventLine, recordedEvents, simulatedObjects } from "../test-support/recorded-events.ts";
import { checkRecorded } from "./check-recorded.ts";
import type { ObjectConsistency } from "./object-checkers.ts";

type Line = Omit<Partial<EventLine>, "process"> & { readonly process: unknown };

const seeds = runsOf(12, 2_000);

const jsonLines = (lines: readonly Line[]): string => lines.map((line) => `${JSON.stringify(line)}\n`).join("");

const verdictOf = (history: RecordedHistory, model: string, consistency: ObjectConsistency): string =>
  checkRecorded(history, historyModels.find(({ name }) => name === model)!, { consistency }).verdict;

const hasUpdate = (lines: readonly Line[]): boolean => lines.some(({ f = "" }) => !isQuery(f) && f !== "contains");

/** Combines the verdicts of several objects. One without updates says nothing about the updates of the others. */
const combined = (parts: readonly (readonly Line[])[], model: string): string => {
  const verdicts = parts.map((part) => verdictOf(readHistory(jsonLines(part)), model, "linearizable"));
  if (verdicts.includes("violated")) return "violated";
  const telling = parts.some(hasUpdate) ? verdicts.filter((_, at) => hasUpdate(parts[at]!)) : verdicts;
  return telling.includes("holds") ? "holds" : "unknown";
};

/** Splits a history by key, and removes the keys. */
const splitByKey = (lines: readonly EventLine[]): readonly (readonly Line[])[] =>
  [...new Set(lines.map(({ key }) => key))].map((wanted) =>
    lines.filter(({ key }) => key === wanted).map(({ key, ...line }) => line),
  );

describe("generated histories of several objects", () => {
  it.each(simulatedObjects)("$model: a keyed history has the combined verdict of its keys", (object) => {
    const counts = { holds: 0, violated: 0 };
    for (const seed of fixedAndFreshSeeds(seeds, 0)) {
      const lines = recordedEvents(object, seed);
      const { model } = object;
      const expected = combined(splitByKey(lines), model);
      const pairs = lines.map(({ key, value, ...line }) => ({ ...line, value: [key, value] }));
      for (const text of [jsonLines(lines), jsonLines(pairs)]) {
        expect(verdictOf(readHistory(text), model, "linearizable"), `seed ${seed}`).toBe(expected);
      }
      counts[expected as "holds"]++;
    }
    expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(0);
  });

  it.each(simulatedObjects)("$model: a single key does not change the sequential consistency verdict", (object) => {
    for (const seed of fixedAndFreshSeeds(seeds, 0)) {
      const lines = recordedEvents(object, seed).filter(({ key }) => key === "a");
      const [alone] = splitByKey(lines);
      if (alone === undefined) continue;
      const expected = verdictOf(readHistory(jsonLines(alone)), object.model, "sequential");
      expect(verdictOf(readHistory(jsonLines(lines)), object.model, "sequential"), `seed ${seed}`).toBe(expected);
    }
  });

  it.each(["set", "counter"])("%s: intervals are checked per key", (model) => {
    const object = simulatedObjects.find((one) => one.model === model)!;
    for (const seed of fixedAndFreshSeeds(seeds, 0)) {
      const lines = recordedEvents(object, seed);
      const parts = splitByKey(lines).map((part) => verdictOf(readHistory(jsonLines(part)), model, "interval"));
      const isViolated = verdictOf(readHistory(jsonLines(lines)), model, "interval") === "violated";
      expect(isViolated, `seed ${seed}`).toBe(parts.includes("violated"));
    }
  });
});

/** EDN in which functions and types are keywords. */
const edn = (value: unknown): string => {
  if (value === null) return "nil";
  if (Array.isArray(value)) return `[${value.map(edn).join(" ")}]`;
  if (typeof value !== "object") return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, part]) => `:${name} ${edn(part)}`);
  return `{${fields.join(", ")}}`;
};
const ednLine = ({ type, f, ...line }: EventLine): string => `{:type :${type}, :f :${f}, ${edn(line).slice(1)}`;

/** Converts events to one record per operation. Indeterminate operations have no end. */
const operationsOf = (lines: readonly EventLine[]): readonly object[] =>
  lines.flatMap(({ process: client, type, f, key, value, time }, at) => {
    if (type !== "invoke") return [];
    const completion = lines.slice(at + 1).find((line) => line.process === client);
    const record = { client, op: f, key, input: value, start: time };
    return completion?.type === "ok" ? { ...record, output: completion.value, end: completion.time } : record;
  });

/** Gives a client a new process number after each `info`, as Jepsen does. */
const renumbered = (lines: readonly EventLine[]): readonly EventLine[] => {
  const numbers = new Map<number, number>();
  return lines.map((line) => {
    const number = numbers.get(line.process) ?? line.process;
    if (line.type === "info") numbers.set(line.process, number + 3);
    return { ...line, process: number };
  });
};

describe("generated histories in other formats", () => {
  it.each(simulatedObjects)("$model: every format gives the same verdict as JSON Lines", (object) => {
    for (const seed of fixedAndFreshSeeds(seeds, 0)) {
      const lines = recordedEvents(object, seed);
      const crashing = renumbered(lines);
      const named = lines.map((line) => ({ ...line, process: `web-${line.process}` }));
      const clients = [0, 1, 2].map((client) => lines.filter(({ process }) => process === client));
      const forms: { readonly [name: string]: () => RecordedHistory } = {
        named: () => readHistory(jsonLines(named)),
        array: () => readHistory(JSON.stringify(crashing)),
        edn: () => readHistory(crashing.map(ednLine).join("\n")),
        log: () =>
          readHistory(
            crashing
              .map(({ process, type, f, key, value }) => `${process}\t:${type}\t:${f}\t${edn([key, value])}`)
              .join("\n"),
          ),
        operations: () =>
          readHistory(
            operationsOf(lines)
              .map((one) => JSON.stringify(one))
              .join("\n"),
          ),
        files: () =>
          readHistoryFiles(clients.map((part, at) => ({ name: `client-${at}.jsonl`, text: jsonLines(part) }))),
        "files one after the other": () => readHistory(clients.map(jsonLines).join("")),
      };
      const reference = readHistory(jsonLines(lines));
      const expected = verdictOf(reference, object.model, "linearizable");
      for (const [name, read] of Object.entries(forms)) {
        const history = read();
        expect(guessModel(history), `seed ${seed}, ${name}`).toBe(guessModel(reference));
        expect(verdictOf(history, object.model, "linearizable"), `seed ${seed}, ${name}`).toBe(expected);
      }
    }
  });
});
