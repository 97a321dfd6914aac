import { expect, it } from "vitest";
import { isLimitReason, timeReason } from "./deadline.ts";

it.each([
  [timeReason("2 transactions"), true],
  ["memory limit of 1024 bytes exceeded while checking 3 operations", true],
  ["limit of 10 steps exceeded", true],
  ["work limit of 20 exceeded while checking 3 operations", true],
  ["never exercised: no update is known to have taken effect", false],
])("%s names a limit: %s", (reason, isLimit) => expect(isLimitReason(reason)).toBe(isLimit));
