import { expect, it } from "vitest";
import { storyPath } from "../../../model/index.ts";
import { symbolOf, symbols } from "./local-events.ts";

it.each([
  [0, "exit"],
  [1, "crash"],
])("a program that ends with code %i is drawn as %s", (exitCode, symbol) =>
  expect(symbols[symbolOf({ id: 1, at: 0, kind: "crash", node: 1, path: storyPath, data: { exitCode } })]).toBe(symbol),
);
