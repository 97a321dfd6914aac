import { describe, expect, it } from "vitest";
import { TraceBuilder } from "../../../../test/support/trace-builder.ts";
import { exportSvg } from "../export/export-svg.ts";
import { readTrace, writeTrace } from "../file/trace-file.ts";
import { summaryOf } from "./run-summary.ts";
import { focusOn, withViolation } from "./violation-focus.ts";

const build = new TraceBuilder(["p0", "p1", "p2"]);
const call = build.add("call", 0, { name: "propose", data: ["a"] });
const answer = build.add("answer", 1, { name: "decide", data: ["<b>"], cause: build.deliver(build.send(0, 1, "a")) });
build.deliver(build.send(2, 0, "unrelated"));

describe("the summary of a run with a violation", () => {
  const clause = `process p1 decides "<b>", which process p0 did not propose in event ${call}`;
  const saved = withViolation(build.trace(), { property: "C2", kind: "safety", clause, events: [answer] });

  it("the title is the escaped violation text, even after a round trip through a file", () => {
    const picture = exportSvg(readTrace(writeTrace(saved)));
    const sentence = "Process p1 decides &quot;&lt;b&gt;&quot;, which process p0 did not propose in event 0.";
    expect(picture).toContain(`<title>${sentence}</title>`);
    expect(picture).toContain("C2 is violated · built-by-hand, seed 1");
  });

  it("marks the events that the violation mentions, and shows only their causal past", () => {
    const { trace, marked } = summaryOf(saved);
    expect([...marked].sort()).toEqual([call, answer]);
    expect(trace.events.map(({ data }) => data)).not.toContain("unrelated");
    expect(exportSvg(saved, { all: true })).toContain("unrelated");
  });

  it("adds a note at the start of an infinite cycle, and marks no event", () => {
    const { trace, marked } = focusOn(build.trace(), { clause: "", events: [answer], loop: answer });
    expect(marked.size).toBe(0);
    const at = trace.events.findIndex(({ id }) => id === answer);
    expect(trace.events[at - 1]!.name).toBe("from here on the run repeats forever:");
  });
});

describe("the summary of a run without a violation", () => {
  it("if a run is too long, its summary shows only the events that led to the first responses", () => {
    const long = new TraceBuilder(["p0", "p1"]);
    for (let round = 0; round < 60; round++) {
      const request = "x".repeat(round + 1);
      long.deliver(long.send(0, 1, request));
      long.add("answer", 1, { name: `got${request}`, data: [] });
    }
    const { trace, title, subtitle } = summaryOf(long.trace());
    expect([title, subtitle]).toEqual(["built-by-hand, seed 1", "events that led to the first 15 of 60 responses"]);
    expect(trace.events.filter(({ kind }) => kind === "answer")).toHaveLength(15);
  });

  it("a summary too wide for a slide is split into strips, each with the lane names", () => {
    const long = new TraceBuilder(["p0", "p1"]);
    for (const [round, letter] of [..."abcdefghijklmnopqrstuvwxyzABCD"].entries())
      long.deliver(long.send(round % 2, 1 - (round % 2), letter));
    const picture = exportSvg(long.trace());
    const names = picture.match(/>p1<\/text>/g)!;
    expect(names.length).toBeGreaterThan(1);
    expect(Number(/ width="(\d+)"/.exec(picture)![1])).toBeLessThan(2_000);
    expect(Number(/ width="(\d+)"/.exec(exportSvg(long.trace(), { all: true }))![1])).toBeGreaterThan(2_000);
  });
});
