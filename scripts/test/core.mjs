// The core: the tests that run for every change. These are the fast tests, and those that test/features.mjs names.
import { features } from "../../test/features.mjs";
import { escaped, wholeFiles } from "./picks.mjs";
import { isFast, testFiles } from "./test-files.mjs";

/** `"FILE"` or `"FILE: WORDS"`. The words select each test whose name contains them. */
function pickOf(feature, text) {
  const [, file, words] = /^([^:]+)(?:: (.+))?$/s.exec(text);
  const missing = `test/features.mjs names a test that does not exist, for "${feature}": ${words ?? file}`;
  return { file, missing, ...(words !== undefined && { pattern: escaped(words) }) };
}

/** Each pick has the message for the case that it selects no test. */
const featurePicks = () =>
  Object.entries(features).flatMap(([feature, { works, refuses }]) =>
    [works, refuses].flat().map((text) => pickOf(feature, text)),
  );

export const corePicks = () => [...wholeFiles(testFiles().filter(isFast)), ...featurePicks()];
