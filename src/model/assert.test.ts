import { describe, expect, it } from "vitest";
import { AssertionError, assert } from "./assert.ts";

describe("assert", () => {
  it("does nothing if the condition holds, and narrows the type", () => {
    const value: string | undefined = ["term"][0];
    assert(value !== undefined, "there is a term");
    expect(value.length).toBe(4);
  });

  it("throws an AssertionError with the message and a code if the condition fails", () => {
    expect(() => assert(0, "terms only grow")).toThrow(AssertionError);
    expect(() => assert(undefined, "terms only grow")).toThrow(
      expect.objectContaining({ name: "AssertionError", code: "ASSERTION", message: "terms only grow" }),
    );
  });
});
