import { expect, it } from "vitest";
import { TraceBuilder } from "../../test/support/trace-builder.ts";
import { drawViolation } from "./draw-violation.ts";

it("a diagram says that it leaves out earlier indications, which the property may have seen", () => {
  const build = new TraceBuilder(["ann", "bob"]);
  const [first, second] = [0, 1, 0].map((node) => build.add("answer", node, { name: "enter", data: [] })) as [
    number,
    number,
  ];
  const draw = (...slice: readonly number[]): string =>
    drawViolation(build.trace(), new Set(slice), [second], { width: 80, colour: false, ascii: false }, 60);
  expect(draw(second)).toContain("not shown: 1 earlier request or indication outside");
  expect(draw(first, second)).not.toContain("not shown");
});
