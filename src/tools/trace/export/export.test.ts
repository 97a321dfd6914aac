import { describe, expect, it } from "vitest";
import { TraceBuilder } from "../../../../test/support/trace-builder.ts";
import { TraceError } from "../file/trace-error.ts";
import { EXPORT_EVENTS_MAX, exportTrace } from "./export.ts";
import { type ExportFormat, exportFormats } from "./export-formats.ts";
import { exportJson } from "./export-json.ts";
import { exportMermaid } from "./export-mermaid.ts";
import { exportPerfetto } from "./export-perfetto.ts";
import { exportShiviz } from "./export-shiviz.ts";
import { exportSvg } from "./export-svg.ts";
import { exportText } from "./export-text.ts";

const build = new TraceBuilder(["a", "b"]);
build.deliver(build.send(0, 1, "m"));

describe("exportTrace", () => {
  it("calls the exporter of the given format", () => {
    const trace = build.trace();
    const exporters = [exportJson, exportShiviz, exportMermaid, exportPerfetto, exportSvg, exportText];
    expect(exportFormats.map((format) => exportTrace(trace, format))).toEqual(exporters.map((by) => by(trace)));
  });

  it.each(["svg", "text", "shiviz", "perfetto"] as const)("writes a small run with each mark as %s", async (format) => {
    const run = new TraceBuilder(["a", "b"]);
    run.add("call", 0, { name: "put", data: [1] });
    run.drop(run.send(0, 1, "lost"));
    const send = run.send(0, 1, "m", { cause: run.add("timer", 0, { name: "retry" }) });
    run.deliver(send);
    const answer = run.add("answer", 1, { name: "done", data: [2], cause: run.deliver(send) });
    run.send(1, 0, "late");
    for (const kind of ["crash", "recover"] as const) run.add(kind, 0);
    const trace = run.trace({
      violation: { property: "P1", kind: "safety", clause: "b is done too early", events: [answer] },
    });
    const text = exportTrace(trace, format, { all: true });
    await expect(text).toMatchFileSnapshot(`test-support/${format}.golden.txt`);
  });

  it.each(["pdf", "toString", ""])("rejects the format %j and lists the valid ones", (format) => {
    expect(() => exportTrace(build.trace(), format as ExportFormat)).toThrow(TraceError);
    expect(() => exportTrace(build.trace(), format as ExportFormat)).toThrow(
      `expected one of json, shiviz, mermaid, perfetto, svg, text as a format, found "${format}"`,
    );
  });

  it("rejects a trace with more than EXPORT_EVENTS_MAX events", () => {
    const { header } = build.trace();
    const events = Array.from({ length: EXPORT_EVENTS_MAX + 1 }, () => build.events[0]!);
    expect(() => exportTrace({ header, events }, "json")).toThrow(
      /1000001 events, but an export allows at most 1000000/,
    );
  });
});
