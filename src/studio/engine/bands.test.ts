import { expect, it } from "vitest";
import { TraceBuilder } from "../../../test/support/trace-builder.ts";
import { viewOf } from "../../tools/trace/index.ts";
import { faultBandsOf, sendsAcrossPartitions } from "../../tools/trace/scene/bands.ts";
import { faultsIn } from "./fault-counts.ts";

it.each([
  ["full", [0], [1, 2], "cut off from b, c", [1, 2]],
  ["one-way", [0], [1, 2], "cannot send to b, c", [1]],
  ["one-way", [1, 2], [0], "cannot receive from b, c", [2]],
])("a %s partition of %j and %j says that a %s", (form, left, right, text, held) => {
  const build = new TraceBuilder(["a", "b", "c"]);
  const partition = (edge: string) =>
    build.add("fault", undefined, { name: `partition ${edge}`, data: { form, left, right } });
  partition("begin");
  for (const [from, to] of ["01", "10", "12"]) build.send(Number(from), Number(to), "m");
  partition("end");
  build.send(0, 1, "m");
  const view = viewOf(build.trace());
  expect(faultBandsOf(view, (id) => 10 * id, 99)).toEqual([{ kind: "cut off", node: 0, text, from: 0, until: 40 }]);
  expect([...sendsAcrossPartitions(view)]).toEqual(held);
});

it("counts the faults of a run, and draws a crash until the restart or the end", () => {
  const build = new TraceBuilder(["a", "b"]);
  for (const kind of ["crash", "recover", "crash"] as const) build.add(kind, 1);
  const send = build.send(1, 0, "m");
  for (let copy = 0; copy < 4; copy++) build.deliver(send);
  build.drop(build.send(0, 1, "m"));
  expect(faultsIn(build.trace())).toEqual(["2 crashes", "1 restart", "3 duplicates", "1 lost message"]);
  const bands = faultBandsOf(viewOf(build.trace()), (id) => 10 * id, 99);
  expect(bands.map(({ kind, node, from, until }) => `${kind} ${node} ${from}-${until}`)).toEqual([
    "down 1 0-10",
    "down 1 20-99",
  ]);
});
