import { expect, it } from "vitest";
import { unreachedMarks } from "../../../../test/conformance/suite.ts";
import { marksOf } from "../../../model/index.ts";
import { prepare } from "../../../tools/simulator/index.ts";
import { serviceScenarios } from "./scenarios.ts";

it("service/repair reaches the marks of Raft for damaged files", () => {
  const repair = serviceScenarios.find(({ id }) => id === "service/repair")!;
  const marks = prepare(repair).setup.processes.flatMap(({ stack }) => marksOf(stack));
  const others = marks.filter((mark) => !/damaged files|files are damaged/.test(mark));
  expect(new Set(marks).size - new Set(others).size).toBe(3);
  expect(unreachedMarks([repair], others)).toEqual([]);
});
