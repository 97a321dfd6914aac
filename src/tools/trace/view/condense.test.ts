import { describe, expect, it } from "vitest";
import { TraceBuilder } from "../../../../test/support/trace-builder.ts";
import { drawDiagram } from "../text/diagram.ts";
import { condense } from "./condense.ts";

/** A call at b, then `count` heartbeats from a to b, each triggered by a timeout. */
const beating = (count: number): TraceBuilder => {
  const build = new TraceBuilder(["a", "b"]);
  build.add("call", 1, { name: "read", data: [] });
  for (let beat = 0; beat < count; beat++) {
    const cause = build.add("timer", 0, { name: "beat", data: [] });
    build.deliver(build.send(0, 1, { kind: "heartbeat", count: beat }, { cause }));
  }
  return build;
};

describe("a condensed run", () => {
  it("collapses repetitions into one line, but keeps the last events before a marked event", () => {
    const build = beating(30);
    const fault = build.add("answer", 1, { name: "readReturn", data: ["old"] });
    expect(`\n${drawDiagram(build.trace(), { brief: true, marked: new Set([fault]) })}`).toMatchInlineSnapshot(`
      "
        #  ms      a         b
        1   1      │         »     request read()
        2   2      ◇         │     timeout beat
        3   3      ├────────▸●     heartbeat(0)
            4      ┊         ┊     repeated: 26 × timeout beat, 26 × heartbeat
        4  56      ◇         │     timeout beat
        5  57      ├────────▸●     heartbeat(27)
        6  58      ◇         │     timeout beat
        7  59      ├────────▸●     heartbeat(28)
        8  60      ◇         │     timeout beat
        9  61      ├────────▸●     heartbeat(29)
      !    62      │         «     indication readReturn("old")
      "
    `);
  });

  it("omits self-messages and timeouts without effect, and counts them", () => {
    const build = new TraceBuilder(["a", "b"]);
    for (let round = 0; round < 8; round++) {
      build.deliver(build.send(0, 0, `own ${"x".repeat(round)}`));
      build.deliver(build.send(0, 1, `other ${"x".repeat(round)}`));
    }
    build.add("timer", 1, { name: "idle", data: [] });
    const { trace, omitted } = condense(build.trace());
    expect(omitted).toBe("not shown: 8 messages of a process to itself, 1 timeout without effect");
    expect(trace.events.map(({ node, peer }) => node === peer)).toEqual(new Array(16).fill(false));
  });

  it("shows a late message among repetitions of its kind", () => {
    const build = new TraceBuilder(["a", "b"]);
    const late = build.send(0, 1, { kind: "ask", n: 1 });
    for (let retry = 0; retry < 40; retry++) {
      build.deliver(build.send(0, 1, { kind: "ask", n: 2 }));
      if (retry === 20) build.deliver(late);
    }
    expect(drawDiagram(build.trace(), { brief: true })).toMatch(
      /repeated: 20 × ask\n.*● +ask\(1\)\n.*repeated: 19 × ask\n/,
    );
  });

  it("leaves a short run unchanged", () => {
    const trace = beating(5).trace();
    expect(condense(trace).trace.events).toEqual(trace.events);
  });

  it("shows a marked event even if it is among the rows beyond rowsMax", () => {
    const build = new TraceBuilder(["a"]);
    const calls = Array.from({ length: 50 }, (_, at) =>
      build.add("call", 0, { name: `call${"x".repeat(at)}`, data: [] }),
    );
    const drawn = drawDiagram(build.trace(), { marked: new Set([calls[25]!]), rowsMax: 6, rowsLast: 3 });
    expect(drawn.match(/^!26 /gm)).toHaveLength(1);
    expect(drawn.match(/and 2[12] more rows/g)).toEqual(["and 22 more rows", "and 21 more rows"]);
  });
});
