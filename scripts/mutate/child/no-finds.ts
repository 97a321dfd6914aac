// Tests that can fail with a mutant that does no harm.

const titles: readonly RegExp[] = [
  // The conformance suite repeats the default runs, and searches for known bugs and coverage marks.
  /^mutants > |> (holds in .* × |breaks \S+: |injects every declared fault|keeps no hidden state)|^reaches every mark/,
  // These expect a known bug to show.
  /detects a |violate[sd]|livelocks|is not linearizable|is stale if|loses a command|but not live|as.published/,
  /two leaders are elected|two conflicting entries|is overwritten if|and then overwritten|without pre-votes/,
];

/** Stories pin one run to its choices, as a transcript does. */
const files = /\.story\.test\.js$/;

/** Whether a test is left out. `title` joins those of its suites with " > ". */
export const isLeftOut = (file: string, title: string): boolean =>
  files.test(file) || titles.some((pattern) => pattern.test(title));

/** The first line of a file in a stack trace. Vitest appends a query to the file's name. */
export const lineIn = (stack: string, file: string): number =>
  Number(/^[^:]*:(\d+)/.exec(stack.split(file)[1] ?? "")?.[1]);

const goals = /\bmarks\b|\bexercised\b|\bdistinct\b|\.hash\)\.toBe\(["\d]|(?<!not)\.toBe\("violated"\)/;

/** A test that runs once with the correct rules and once with a broken one, as in `commitWith({ rule: () => true })`. */
const brokenRule = /With\(.*\{ \w+: \(/;

/** Whether a failed assertion is only about reaching a goal or a known bug, the size of a search, or a golden hash. */
export const isAboutGoal = (assertion: string): boolean => goals.test(assertion) || brokenRule.test(assertion);
