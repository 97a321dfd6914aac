import { describe, expect, it } from "vitest";
import { processNames, withNames } from "./process-names.ts";

const names = ["id1", "id2", "id3"];

describe("withNames", () => {
  it("in a message with placeholders, replaces only the placeholders", () => {
    expect(withNames(`${processNames(0, 1, 2)} hear of no leader`, names)).toBe("id1, id2, id3 hear of no leader");
    expect(withNames(`process 2 and ${processNames(0)}`, names)).toBe("process 2 and id1");
  });

  it("replaces `process N` in a message without placeholders", () => {
    expect(withNames("process 0 waits for process 2", names)).toBe("process id1 waits for process id3");
  });

  it("replaces nothing in a list of numbers, or if a number is not a process id", () => {
    for (const clause of ["process 0, 1, 2 hears of no leader", "process 3 and process 2 are both elected"])
      expect(withNames(clause, names)).toBe(clause);
  });
});
