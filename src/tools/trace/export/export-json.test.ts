import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readTrace } from "../file/trace-file.ts";
import { exportJson } from "./export-json.ts";

const text = readFileSync(new URL("../../../../test/corpus/traces/v1-every-kind.jsonl", import.meta.url), "utf8");

describe("a trace as one JSON document", () => {
  it("a JSON export contains the same records as the trace file", () => {
    const [header, ...events] = text.trimEnd().split("\n");
    const document = JSON.parse(exportJson(readTrace(text))) as { header: unknown; events: unknown[] };
    expect(document).toEqual({ header: JSON.parse(header!), events: events.map((line) => JSON.parse(line)) });
  });

  it("a JSON export is rejected by readTrace with a specific error", () => {
    const refusal = /^line 1: this is an export for other programs, not a trace; give the file it was exported from$/;
    expect(() => readTrace(exportJson(readTrace(text)))).toThrow(refusal);
    expect(() => readTrace(exportJson(readTrace(text)).replaceAll("\n", ""))).toThrow(refusal);
  });
});
