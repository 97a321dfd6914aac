import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { until } from "../../../../test/support/until.ts";
import { PromiseGuard } from "./promise-guard.ts";

it("handles the promises of a call and of its callbacks, and no others", async () => {
  const errors = new Set<unknown>();
  const guard = new PromiseGuard((error) => errors.add(error));
  const work = async (): Promise<void> => {
    await sleep(1);
    await null;
    void Promise.reject("in a callback");
    throw "at the end";
  };
  guard.during(() => void work());
  expect(guard.isActive).toBe(true);
  await Promise.reject("of the application").catch(() => undefined);
  await until(() => !guard.isActive);
  expect(errors).toEqual(new Set(["in a callback", "at the end"]));
});
