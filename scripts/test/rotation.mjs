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
/** A *round* runs each slice once. Don't raise this: if the slices grow beyond `sliceSecondsMax`, make tests cheaper. */
export const slicesPerRound = 25;
export const sliceSecondsMax = 600;
/** A single test that takes longer runs only in the campaign. */
const testSecondsMax = 300;
/** A file that takes longer rotates in pieces of about this cost. */
const pieceSecondsMax = 120;
/** Of a file with more pieces, each round takes only a sample. The next round takes the next ones. */
const piecesPerRoundMax = 2;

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
const costOf = (tests) => sum(tests.map(([, seconds]) => seconds));

/** Groups consecutive tests into pieces. */
function groupsOf(tests) {
  const groups = [];
  for (const test of tests.filter(([, seconds]) => seconds <= testSecondsMax)) {
    if (groups.length === 0 || costOf([...groups.at(-1), test]) > pieceSecondsMax) groups.push([]);
    groups.at(-1).push(test);
  }
  return groups;
}

function sampleOf(groups, round) {
  const count = Math.min(groups.length, piecesPerRoundMax);
  return Array.from({ length: count }, (_, at) => groups[(round * count + at) % groups.length]);
}

/**
 * The picks of a file in a round, each with its cost. The last one selects all tests that have no stored cost of their
 * own, so new and renamed tests rotate too.
 */
function piecesOf(file, { seconds, setupSeconds = 0, tests: costs = {} }, round) {
  if (seconds <= pieceSecondsMax) return [{ file, seconds }];
  const tests = Object.entries(costs);
  const sample = sampleOf(groupsOf(tests), round);
  return [
    ...sample.map((group) => ({ file, pattern: only(namesOf(group)), seconds: setupSeconds + costOf(group) })),
    { file, pattern: allBut(namesOf(tests)), seconds: Math.max(0, otherSecondsOf({ seconds, tests: costs })) },
  ];
}

/** Without a stored cost, the guess is high, so that a slice does not take much longer than planned. */
export const costOfFile = (file, costs) => costs[file] ?? { seconds: isFast(file) ? 3 : testSecondsMax };

/** The place of a piece in the order. It ignores the costs, and mixes the kinds of tests. */
const placeOf = (file, at) => createHash("sha256").update(`${file} ${at}`).digest("hex");

/**
 * Cuts the pieces of a round, in a fixed order, into slices. A new test or cost only shifts the cuts a little. If it
 * dealt out all pieces anew, some would by chance not run for months.
 */
export function slicesOf(files, costs, round) {
  const pieces = files
    .flatMap((file) => piecesOf(file, costOfFile(file, costs), round).map((piece, at) => [placeOf(file, at), piece]))
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, piece]) => piece);
  const totalSeconds = sum(pieces.map(({ seconds }) => seconds));
  const slices = Array.from({ length: slicesPerRound }, () => ({ seconds: 0, picks: [] }));
  let startSeconds = 0;
  for (const { seconds, ...pick } of pieces) {
    const middle = (startSeconds + seconds / 2) / totalSeconds;
    const slice = slices[Math.min(slicesPerRound - 1, Math.floor(middle * slicesPerRound))];
    slice.seconds += seconds;
    slice.picks.push(pick);
    startSeconds += seconds;
  }
  return slices;
}

export const roundOf = (number) => Math.floor((number - 1) / slicesPerRound);
