// A *pick* selects tests: `{ file, pattern }`. The pattern is the source of a regular expression for the full names of
// tests, in which a space joins a test to its `describe`. A pick without a pattern selects the whole file.

export const wholeFiles = (files) => files.map((file) => ({ file }));

export const escaped = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

const anyOf = (names) => `(?:${names.map(escaped).join("|")})$`;

/** The pattern for the tests with exactly these names. */
export const only = (names) => `^${anyOf(names)}`;

/** The pattern for the tests that none of these patterns selects. */
export const except = (patterns) => `^(?![^]*(?:${patterns.join("|")}))`;

export const allBut = (names) => except([only(names)]);

/** A pattern for Vitest, whose full names join a test to its `describe` with " > ". */
export const forVitest = (pattern) => new RegExp(pattern.replaceAll(" ", " (?:> )?"));

/** One pick for each file, in the order of the first ones. */
export function merged(picks) {
  const patterns = new Map();
  for (const { file, pattern } of picks) patterns.getOrInsert(file, []).push(pattern);
  return [...patterns].map(([file, all]) => (all.includes(undefined) ? { file } : { file, pattern: all.join("|") }));
}
