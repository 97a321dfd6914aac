// In a cluster, retries and the other replicas make up for most of what one process fails to do, until a liar takes
// that slack away. So each process is also checked alone, after every step, against what it must and must not do.
import { expect, it } from "vitest";
import { checkClient } from "../../../../test/support/pbft-model/client.ts";
import { checkReplica } from "../../../../test/support/pbft-model/run.ts";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";

const rules = 71;
const seeds = runsOf(150, 2_000);

it.each([0, 1])("a replica keeps its rules, whatever it receives (seeds of group %i)", (group) => {
  const exercised = new Set<string>();
  for (const seed of fixedAndFreshSeeds(seeds)) checkReplica(group * seeds + seed, 400, exercised);
  expect(exercised.size, "every rule has applied").toBe(rules);
});

it("a client sends and returns what its model does, whatever the replicas answer", () => {
  let exercised = 0;
  for (const seed of fixedAndFreshSeeds(runsOf(40, 1_000))) exercised += checkClient(seed, 300);
  expect(exercised, "operations that ended").toBeGreaterThan(100);
});
