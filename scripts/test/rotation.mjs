// Divides the tests into slices of about equal cost. One number chooses the slice that `.ci/run` adds to the core, and the
// first seed of the searches that must hold.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { refuse, root } from "../build/setup.mjs";
import { otherSecondsOf } from "./costs.mjs";
import { allBut, only } from "./picks.mjs";
import { isFast } from "./test-files.mjs";

const numberMax = 1_000_000;
/** With this distance between the first seeds of two numbers, every seed fits into 31 bits. */
const seedsPerNumber = 2_000;
export const sliceSeconds = 300;
/** A single test that takes longer runs only in the campaign. */
const testSecondsMax = 300;
/** A file that takes longer rotates in pieces of about this cost. */
const pieceSecondsMax = 120;

export function rotationNumber() {
  const variable = process.env.QUORATE_ROTATION;
  const text = variable ?? readFileSync(join(root, ".ci", "rotation"), "utf8").trim();
  if (/^[1-9]\d*$/.test(text) && Number(text) <= numberMax) return Number(text);
  const place = variable === undefined ? ".ci/rotation" : "QUORATE_ROTATION";
  return refuse(64, `${place} must be a whole number from 1 to ${numberMax}, but it is "${text}".`);
}

export const firstSeedOf = (number) => number * seedsPerNumber + 1;

const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
const namesOf = (tests) => tests.map(([name]) => name);

/**
 * The picks of a file, each with its cost. The last one selects all tests that have no stored cost of their own, so
 * new and renamed tests rotate too.
 */
function piecesOf(file, { seconds, setupSeconds = 0, tests: costs = {} }) {
  const tests = Object.entries(costs);
  if (seconds <= pieceSecondsMax) return [{ file, seconds }];
  const costOf = (group) => sum(group.map(([, cost]) => cost));
  const groups = [];
  for (const test of tests.filter(([, cost]) => cost <= testSecondsMax)) {
    if (groups.length === 0 || costOf([...groups.at(-1), test]) > pieceSecondsMax) groups.push([]);
    groups.at(-1).push(test);
  }
  return [
    ...groups.map((group) => ({ file, pattern: only(namesOf(group)), seconds: setupSeconds + costOf(group) })),
    { file, pattern: allBut(namesOf(tests)), seconds: Math.max(0, otherSecondsOf({ seconds, tests: costs })) },
  ];
}

/** Without a stored cost, the guess is high, so that a slice does not take much longer than planned. */
export const costOfFile = (file, costs) => costs[file] ?? { seconds: isFast(file) ? 3 : testSecondsMax };

/** The place of a piece in the order. It ignores the costs, and mixes the kinds of tests. */
const placeOf = (file, at) => createHash("sha256").update(`${file} ${at}`).digest("hex");

/**
 * Cuts the pieces, in a fixed order, into slices. A new test or cost only shifts the cuts a little. If it dealt out all
 * pieces anew, some would by chance not run for months.
 */
export function slicesOf(files, costs) {
  const pieces = files
    .flatMap((file) => piecesOf(file, costOfFile(file, costs)).map((piece, at) => [placeOf(file, at), piece]))
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, piece]) => piece);
  const totalSeconds = sum(pieces.map(({ seconds }) => seconds));
  const count = Math.max(1, Math.ceil(totalSeconds / sliceSeconds));
  const slices = Array.from({ length: count }, () => ({ seconds: 0, picks: [] }));
  let startSeconds = 0;
  for (const { seconds, ...pick } of pieces) {
    const slice = slices[Math.min(count - 1, Math.floor((count * (startSeconds + seconds / 2)) / totalSeconds))];
    slice.seconds += seconds;
    slice.picks.push(pick);
    startSeconds += seconds;
  }
  return slices;
}
