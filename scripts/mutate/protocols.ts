// The protocols of the lab and the service, which default runs and tests check.
import { profileScenarios, profileTests } from "./baseline.ts";
import { bundleProtocols } from "./bundle.ts";
import type { TestProfile } from "./child/messages.ts";
import { mutantsOf } from "./mutants.ts";
import type { Subject } from "./subject.ts";
import { codeOf, read, targets } from "./targets.ts";
import { type Bench, tryMutant } from "./trial.ts";

const manyMutants = 10;

export const protocolSubject = (cpuSeconds: number): Subject => {
  const texts = new Map<string, string>();
  const mutants = targets.flatMap((target) => {
    const own = new Map(codeOf(target).map((file) => [file, read(file)]));
    if (own.size === 0) throw new Error(`the code of ${target.name} has moved: correct scripts/mutate/targets.ts.`);
    for (const [file, text] of own) texts.set(file, text);
    return mutantsOf(target.name, own);
  });
  return {
    mutants,
    runs: "default runs alone",
    bundle: () => bundleProtocols(texts, mutants),
    async prepare(site, waiting) {
      const names = new Set(waiting.map(({ target }) => target));
      const near = mutants.flatMap(({ target }, index) => (names.has(target) ? [index] : []));
      const profiles = new Map<string, Promise<readonly TestProfile[]>>();
      const testsIn: Bench["testsIn"] = (folder) =>
        profiles.getOrInsertComputed(folder, () => profileTests(site, folder));
      const bench = { ...site, mutants, scenarios: await profileScenarios(site, near), testsIn, cpuSeconds };
      // A long measurement must not fail hours later, at the first survivor of a folder whose tests are broken.
      if (waiting.length >= manyMutants)
        for (const { name, tests } of targets) if (names.has(name)) await testsIn(tests);
      return (mutant) => tryMutant(bench, mutants.indexOf(mutant));
    },
  };
};
