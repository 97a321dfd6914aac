import { expect, it } from "vitest";
import { tracePropertyNames } from "../../../../course/textbook/trace-properties.ts";
import { checkableTraceProperties } from "./checkable.ts";

it("the command offers every property that the textbook can check in a trace", () =>
  expect(checkableTraceProperties).toEqual(tracePropertyNames));
