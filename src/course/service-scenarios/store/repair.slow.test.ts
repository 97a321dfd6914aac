import { expect, it } from "vitest";
import { unreachedMarks } from "../../../../test/conformance/suite.ts";
import { marksOf } from "../../../model/index.ts";
import { searchedSource } from "../../../tools/simulator/harsh/harsh-source.ts";
import { prepare, runOnce } from "../../../tools/simulator/index.ts";
import { serviceScenarios } from "./scenarios.ts";

it("service/repair reaches the marks of Raft for damaged files", () => {
  const repair = serviceScenarios.find(({ id }) => id === "service/repair")!;
  const marks = prepare(repair).setup.processes.flatMap(({ stack }) => marksOf(stack));
  const others = marks.filter((mark) => !/damaged files|files are damaged/.test(mark));
  expect(new Set(marks).size - new Set(others).size).toBe(3);
  expect(unreachedMarks([repair], others)).toEqual([]);
});

// In this run, a log loses its last write, and then refers to files that were removed since.
it("no second disk is damaged while a replica still repairs the files that its log lost", () => {
  const repair = prepare(serviceScenarios.find(({ id }) => id === "service/repair")!);
  expect(runOnce(repair, searchedSource(50_146), { cover: "outside" }).violations).toEqual([]);
});
