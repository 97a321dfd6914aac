import { expect, it } from "vitest";
import { ClientRefusals } from "./client-refusals.ts";

it("counts every refusal, but reports a burst with one reason only once", () => {
  const reported: string[] = [];
  const refusals = new ClientRefusals(({ message }) => reported.push(message));
  for (const why of ["expired", "expired", "revoked", "expired"]) refusals.add(new Error(why));
  expect([refusals.count, reported]).toEqual([4, ["expired", "revoked"]]);
});
