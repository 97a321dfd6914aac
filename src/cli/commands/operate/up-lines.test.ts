import { expect, it } from "vitest";
import { shownLine, type UpPhase } from "./up-lines.ts";

it.each<[UpPhase, string, boolean]>([
  ["starting", "INFO  replica 0: is the leader in term 1", false],
  ["starting", "WARN  replica 0: waiting for replica 1", true],
  ["running", "INFO  replica 0: is the leader in term 2", true],

  ["running", "WARN  replica 1: lost the connection to replica 2: nothing arrived for 6.0 s", true],
  ["stopping", "WARN  replica 1: is no longer the leader of term 2", false],
  ["stopping", "ERROR quorate: cannot write.", true],
])("while %s, `up` shows %j: %s", (phase, rest, isShown) => {
  const line = `2027-01-01T03:06:20.123Z ${rest}`;
  expect(shownLine(line, phase, false)).toBe(isShown ? line : null);
  expect(shownLine(line, phase, true)).toBe(isShown ? `03:06:20Z ${rest.replace("  ", " ")}` : null);
});
