/*
 * Hashing every state after every step takes a quarter of a run's time. It decides only one thing in a search: whether
 * the states are plain data. So most runs of a long search hash their states once, at the end. Shrinking and replays
 * always hash every step.
 */
import { hashPlain, PlainDataError } from "../../../model/index.ts";
import { blackBoxesOf } from "../engine/black-box.ts";
import { type RunOptions, runOnce } from "../engine/run.ts";
import type { AfterStep, ProcessContents, RunResult, RunSource } from "../engine/run-input.ts";
import type { Prepared } from "../scenario/prepare.ts";
import { usualRuns } from "./run-sources.ts";

/** It shares no factor with the periods of the kinds of run, so that each kind gets its share. */
const fullyHashedEvery = 17;

/** The hash of a black box shows whether its run repeats. */
const isFullyHashed = ({ setup }: Prepared, at: number): boolean =>
  at < usualRuns || at % fullyHashedEvery === 0 || blackBoxesOf(setup) !== undefined;

const isPlain = (contents: ProcessContents): boolean => {
  try {
    hashPlain(0, contents.volatile());
    return true;
  } catch (thrown) {
    if (thrown instanceof PlainDataError) return false;
    throw thrown;
  }
};

/** Makes run number `at` of a campaign, counted from 0. */
export const campaignRun = (prepared: Prepared, source: RunSource, at: number, options: RunOptions): RunResult => {
  if (options.cover !== undefined || isFullyHashed(prepared, at)) return runOnce(prepared, source, options);
  const processes: ProcessContents[] = [];
  const afterStep: AfterStep = (event, node, contents) => {
    processes[node] = contents;
    options.afterStep?.(event, node, contents);
  };
  const result = runOnce(prepared, source, { ...options, cover: "outside", afterStep });
  // The full hash finds the step that has made the state, and reports it.
  return processes.every(isPlain) ? result : runOnce(prepared, source, options);
};
