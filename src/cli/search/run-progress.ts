// What `run` and `replay` say on stderr while they work.

import { counted, grouped } from "../../model/text/numbers.ts";
import { violationTitle } from "../../tools/reports/text/property-title.ts";
import {
  phaseLoading,
  phaseRunning,
  pulsePhase,
  pulseRuns,
  pulseShrinkEvents,
  pulseShrinking,
  pulseShrinkRuns,
  pulseViolated,
} from "../../tools/searches/pulse.ts";
import type { FoundViolation, ReplayTask, RunTask } from "../../tools/searches/search-task.ts";
import { sentenceOf } from "../../tools/trace/index.ts";
import { campaignProgress, duration } from "../terminal/progress.ts";
import { terminalOf } from "../terminal/terminal.ts";
import { type FileArguments, quoted } from "./run-presentation.ts";

const runsText = (task: RunTask | ReplayTask, runs: number, seconds: number): string => {
  if (task.kind === "replay") return campaignProgress(runs, seconds, 1, undefined);
  const { overtime, seconds: secondsMax = 0 } = task;
  const limits = overtime !== undefined && seconds > secondsMax && runs < overtime.runs ? overtime : task;
  return campaignProgress(runs, seconds, limits.runs, limits.seconds);
};

/** Returns a function that describes the progress of a task that starts now. */
export const progressText = (task: RunTask | ReplayTask, pulse: Int32Array): (() => string) => {
  const id = task.scenario.kind === "id" ? task.scenario.id : task.scenario.path;
  const startedAt = performance.now();
  const read = (index: number): number => Atomics.load(pulse, index);
  return () => {
    const seconds = (performance.now() - startedAt) / 1_000;
    if (read(pulsePhase) === phaseLoading) return `${id}: loading`;
    if (task.kind === "run" && task.processes !== undefined)
      return `${id}: run ${grouped(read(pulseRuns) + 1)} on real processes · ${duration(seconds)}`;
    if (read(pulsePhase) === phaseRunning) return `${id}: ${runsText(task, read(pulseRuns), seconds)}`;
    if (read(pulseShrinking) === 0) return `${id}: shrinking · ${duration(seconds)}`;
    return [
      `${id}: shrinking ${read(pulseShrinking)} of ${read(pulseViolated)}`,
      `${counted(read(pulseShrinkEvents), "event")} left`,
      counted(read(pulseShrinkRuns), "run"),
      duration(seconds),
    ].join(" · ");
  };
};

/** A violation before it is shrunk, with the command that replays its run in case the search is killed. */
export const findingText = (found: FoundViolation, file?: FileArguments): string => {
  const { run, clause, replay } = found;
  const what = sentenceOf(clause.split("\n")[0]!);
  const words = [terminalOf(process.stderr).nameReplay?.(replay) ?? replay, ...quoted(file)];
  return `${violationTitle(found)} in run ${grouped(run)}. ${what} Replay it: npx quorate replay ${words.join(" ")}`;
};
