import { expect, it } from "vitest";
import { keyValueMachine, type Retention } from "./index.ts";

it("the store accepts only a retention that is off or has valid bounds", () => {
  for (const retention of ["off", { ms: 1 }, { revisions: 5, bytes: 9 }] as const) keyValueMachine({ retention });
  for (const retention of ["1h", 5, null, {}, { ms: 0 }, { ms: 1.5 }, { minutes: 10 }, { ms: 1, size: 1 }])
    expect(() => keyValueMachine({ retention: retention as Retention })).toThrow(/retention.*"off", or an object/);
});
