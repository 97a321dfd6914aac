import { describe, expect, it } from "vitest";
import type { Verdict } from "../checkers/index.ts";
import { decidingVerdict } from "./cell.ts";

const violated = (property: string, events: number): Verdict => ({
  property,
  kind: "safety",
  text: "",
  verdict: "violated",
  strength: { by: "counterexample", events },
  exercised: 1,
});

describe("the verdict that decides a cell", () => {
  it("if several properties are violated, the cell shows the shortest violation", () => {
    const verdicts = [violated("A", 9), violated("B", 4), violated("C", 6)];
    expect(decidingVerdict(verdicts, "violated")?.property).toBe("B");
  });

  it("the cell shows a handler's exception only if no property is violated", () => {
    expect(decidingVerdict([violated("protocol", 1), violated("A", 9)], "violated")?.property).toBe("A");
    expect(decidingVerdict([violated("A", 9), violated("protocol", 1)], "violated")?.property).toBe("A");
    expect(decidingVerdict([violated("protocol", 1)], "violated")?.property).toBe("protocol");
  });

  it("the verdict chosen to explain a cell has the same outcome as the cell", () => {
    const open: Verdict = { ...violated("A", 0), verdict: "unknown", strength: { by: "seeds", runs: 5 } };
    expect(decidingVerdict([open, { ...open, property: "B", verdict: "holds" }], "unknown")?.property).toBe("A");
    expect(decidingVerdict([{ ...open, verdict: "holds" }], "violated")).toBeUndefined();
  });
});
