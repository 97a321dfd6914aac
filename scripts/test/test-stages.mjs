// The stages that run tests.
import { availableParallelism } from "node:os";
import { corePicks } from "./core.mjs";
import { saveCosts, storedCosts } from "./costs.mjs";
import { firstSeedOf, rotationNumber, roundOf, slicesOf } from "./rotation.mjs";
import { oneWorkerEach, runTests } from "./run-tests.mjs";
import { isFast, needsAllCores, needsLargeTools, testFiles } from "./test-files.mjs";

async function runMeasured(name, selection) {
  const result = await runTests(selection);
  saveCosts(name, result.ended);
  return result;
}

/** A stage whose searches begin at the seed of the rotation number. `picksOf` receives that number. */
export const seededStage = (name, picksOf) => ({
  name,
  run: async () => {
    const number = rotationNumber();
    const seed = firstSeedOf(number);
    console.log(`rotation number ${number}: first seed ${seed}`);
    const result = await runMeasured(name, { picks: picksOf(number), variables: { QUORATE_FIRST_SEED: `${seed}` } });
    const variables = `${process.env.QUORATE_CAMPAIGN === "1" ? "QUORATE_CAMPAIGN=1 " : ""}QUORATE_FIRST_SEED=${seed}`;
    const repeat = result.ok ? [] : [`To repeat a file: ${variables} npx vitest run FILE`];
    return { ...result, summary: [...result.summary, ...repeat] };
  },
});

export const fastStage = {
  name: "tests",
  run: () =>
    runMeasured("tests", {
      picks: corePicks().filter(({ file }) => isFast(file)),
      // Three lanes already keep this many cores busy.
      ...(availableParallelism() <= 3 && oneWorkerEach),
    }),
};

const restOfCore = () => corePicks().filter(({ file }) => !isFast(file));

export const coreStage = seededStage("core", restOfCore);

/** Fast files rotate too, because `npm test` always gives them the same seeds. */
export function rotatingFiles() {
  const whole = corePicks().filter(({ file, pattern }) => pattern === undefined && !isFast(file));
  const fits = (test) => !needsLargeTools(test) && !needsAllCores(test);
  return testFiles().filter((test) => fits(test) && !whole.some(({ file }) => file === test));
}

function slicePicks(number) {
  const slices = slicesOf(rotatingFiles(), storedCosts(), roundOf(number));
  const at = (number - 1) % slices.length;
  console.log(`slice ${at + 1} of ${slices.length}: ${Math.round(slices[at].seconds)} s of stored costs`);
  return slices[at].picks;
}

export const sliceStage = seededStage("slice", slicePicks);

/** A slice alone leaves the CPUs idle while its last tests wait for their processes. Beside the core, it does not. */
export const coreAndSliceStage = seededStage("core-and-slice", (number) => [...restOfCore(), ...slicePicks(number)]);
