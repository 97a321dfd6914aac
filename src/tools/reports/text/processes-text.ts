import { counted, grouped } from "../../../model/text/numbers.ts";
import type { ProcessesReport } from "../reports.ts";

/** How the runs on real processes went. */
export const processesEffort = (
  { count, seeds, timeScale, repetitions, lagMsMax }: ProcessesReport,
  seconds: number,
): string => {
  const which = seeds.length === 0 ? "" : ` with ${seeds.length === 1 ? "seed" : "seeds from"} ${seeds[0]}`;
  const processes = `${grouped(count)} real ${count === 1 ? "process" : "processes"}`;
  const speed = timeScale === 1 ? "in real time" : `with ${timeScale} real ms for each ms of the scenario`;
  return [
    `${counted(seeds.length, "run")}${which} on ${processes} in ${seconds.toFixed(1)} s, ${speed}.`,
    ...(seeds.length === 0 ? [] : [`Steps began up to ${grouped(lagMsMax)} real ms late.`]),
    ...(repetitions === 0 ? [] : [`The machine was too slow for ${counted(repetitions, "faster run")}.`]),
    "A seed repeats the faults and the requests, but not the run.",
  ].join(" ");
};

/** What the runs on real processes left out. */
export const processesCaveats = ({ notChecked, notInjected, unfinishedRuns }: ProcessesReport): readonly string[] => [
  ...(notChecked.length === 0 ? [] : [`Not checked, since they need the global state: ${notChecked.join(", ")}.`]),
  ...(notInjected.length === 0
    ? []
    : [`Not tried, since only the simulator can inject them here: ${notInjected.join(", ")}.`]),
  ...(unfinishedRuns === 0 ? [] : [`In ${counted(unfinishedRuns, "run")}, a client did not get all its answers.`]),
];
