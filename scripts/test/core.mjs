// The core: the tests that run for every change. These are the fast tests, those that test/features.mjs names, and
// the cheap tests of all other files.
import { features } from "../../test/features.mjs";
import { otherSecondsOf, storedCosts } from "./costs.mjs";
import { allBut, escaped, wholeFiles } from "./picks.mjs";
import { isFast, testFiles } from "./test-files.mjs";

/** If the cheap tests of a file take longer, with its setup, they repeat one check many times. Then they rotate. */
const cheapSecondsMax = 20;

/** `"FILE"` or `"FILE: WORDS"`. The words select each test whose name contains them. */
function pickOf(feature, text) {
  const [, file, words] = /^([^:]+)(?:: (.+))?$/s.exec(text);
  const missing = `test/features.mjs names a test that does not exist, for "${feature}": ${words ?? file}`;
  return { file, missing, ...(words !== undefined && { pattern: escaped(words) }) };
}

/** Each pick has the message for the case that it selects no test. */
export const featurePicks = (names = Object.keys(features)) =>
  names.flatMap((name) => [features[name].works, features[name].refuses].flat().map((text) => pickOf(name, text)));

/** This test is cheap only after the other tests of its file, since it searches for what they have not reached. */
const lastTest = "reaches every mark of the modules of its scenarios";

/** A new test is among these until its cost is stored. */
export const cheapPicks = (costs) =>
  Object.entries(costs)
    .filter(([, cost]) => cost.cheapTests > 0 && otherSecondsOf(cost) <= cheapSecondsMax)
    .map(([file, { tests }]) => ({ file, pattern: allBut([...Object.keys(tests), lastTest]) }));

export const corePicks = () => [
  ...wholeFiles(testFiles().filter(isFast)),
  ...featurePicks(),
  ...cheapPicks(storedCosts()),
];
