import { expect, it } from "vitest";
import { isHealthMethod, methodNames } from "../../../src/service/server/frontends/etcd/schema/methods.ts";
import { guardedKinds } from "../../../src/service/store/auth/permits.ts";
import { firstSeed } from "../../support/scale.ts";
import { rows } from "./rows.ts";
import { runTable } from "./table.ts";

// The types in `rows.ts` demand a row for each operator request, and for each change of and question about users.
it("has a row for each method of etcd, and for each kind of request to the store", () => {
  // The health methods need no login.
  const guarded = methodNames.filter((name) => !isHealthMethod(name));
  expect(new Set(rows.flatMap(({ etcd }) => etcd?.[0] ?? []))).toEqual(new Set(guarded));
  const natives = JSON.stringify(rows.map(({ native }) => native));
  expect(guardedKinds.filter((kind) => !natives.includes(`"kind":"${kind}"`))).toEqual([]);
});

it("permits and refuses a sample of the table of operations, protocols and users", async () => {
  const { faults, permitted, refused } = await runTable((cell) => (cell + firstSeed) % 17 === 1);
  expect(faults).toEqual([]);
  expect(Math.min(permitted, refused)).toBeGreaterThan(40);
});

it("permits and refuses every operation, over every protocol, for every user, at leader and follower", async () => {
  const { faults, permitted, refused } = await runTable(() => true);
  expect(faults).toEqual([]);
  expect(Math.min(permitted, refused)).toBeGreaterThan(1_000);
});
