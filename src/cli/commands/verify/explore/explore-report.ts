import { counted, grouped } from "../../../../model/text/numbers.ts";
import { shellWord } from "../../../../service/host/shell-word.ts";
import { fairnessText } from "../../../../tools/explorer/liveness/liveness.ts";
import type { ExploreReport } from "../../../../tools/reports/reports.ts";
import { bugText, missedBugText } from "../../../../tools/reports/text/bug-text.ts";
import { occurrenceLines, occurrencesJson, withoutWarned } from "../../../../tools/reports/text/occurrences-text.ts";
import { headOf } from "../../../../tools/reports/text/report-head.ts";
import { violationText } from "../../../../tools/reports/text/report-text.ts";
import { type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { verdictLines } from "../../../../tools/reports/text/verdict-text.ts";
import { sentenceOf } from "../../../../tools/trace/index.ts";
import { adviceText } from "./advice-text.ts";
import { warningLinesOf, warningsOf } from "./explore-warnings.ts";

const bytesAMegabyte = 1 << 20;

const conventions =
  "Distinct: different states. Generated: initial states and every step from a state, including steps to known states. Depth: steps to the farthest state.";

const endings: { readonly [cut in NonNullable<ExploreReport["cut"]>]: string } = {
  depth: "depth limit reached",
  states: "state limit reached",
  memory: "memory limit reached",
  time: "time limit reached",
  violation: "stopped at a violation",
  refusal: "the protocol needs something that exhaustive search does not support",
  asymmetry: "the processes are not interchangeable",
  goal: "stopped at its goal",
};

/**
 * How much of an incomplete search is done: the pending states, and the share of the deepest level that was expanded.
 */
const coverageOf = ({ open, depth, lastLevel }: ExploreReport): string => {
  const states = `${counted(open, "state")} pending`;
  if (lastLevel === undefined || lastLevel.states === 0) return states;
  const percent = Math.floor((100 * lastLevel.taken) / lastLevel.states);
  return `${states}; ${grouped(lastLevel.taken)} of ${counted(lastLevel.states, "state")} at depth ${depth} expanded (${percent} %)`;
};

const effortOf = (report: ExploreReport): string => {
  const { generated, orbits, seconds, bytes, calls } = report;
  const rate = (orbits?.generated ?? generated) / Math.max(seconds, 0.001);
  const code = calls === undefined ? "" : `; the protocol's code ran ${counted(calls, "time")}`;
  return `${grouped(rate)} generated a second for ${seconds.toFixed(1)} s, ${(bytes / bytesAMegabyte).toFixed(1)} MB${code}`;
};

const dimmed = (text: string, { paint, width, ascii }: Terminal): string =>
  paint(wrapText(ascii ? text.replaceAll("·", ",") : text, width), "dim");

/** The assumption of fairness is named only if a verdict rests on it. */
const boundsLines = ({ bounds, verdicts }: ExploreReport, terminal: Terminal): readonly string[] => {
  const isFair = verdicts.some(({ kind, verdict }) => kind === "liveness" && verdict === "holds");
  const limits = bounds.flatMap((bound) => (bound !== fairnessText ? bound : isFair ? "liveness: fair runs" : []));
  return limits.length === 0 ? [] : [dimmed(`Bounds: ${limits.join(" · ")}`, terminal)];
};

const endingOf = ({ cut, wasInterrupted }: ExploreReport): string | undefined =>
  wasInterrupted === true ? "interrupted" : cut === null ? undefined : endings[cut];

const extentText = (report: ExploreReport): string => {
  const { distinct, generated, depth, complete } = report;
  const whole = complete ? "complete" : `incomplete: ${endingOf(report) ?? ""}, ${coverageOf(report)}`;
  return `${grouped(distinct)} distinct, ${grouped(generated)} generated, depth ${depth}; ${whole}`;
};

/** Number of states, whether the search is complete, the reductions, what the terms mean, and the effort. */
const verboseCounts = (report: ExploreReport, terminal: Terminal): readonly string[] => {
  const { orbits, asymmetry, bounds, reduction, verdicts } = report;
  const hasFairness = bounds.includes(fairnessText) && verdicts.some(({ kind }) => kind === "liveness");
  const visited =
    orbits &&
    `Visited: ${grouped(orbits.distinct)}, one per orbit of interchangeable processes (${grouped(orbits.generated)} generated); --no-symmetry visits every state`;
  const notes = [
    ...(asymmetry === undefined ? [] : [`Without symmetry reduction: ${asymmetry}.`]),
    ...(reduction === undefined ? [] : [sentenceOf(reduction)]),
    conventions,
    effortOf(report),
  ];
  return [
    ...[extentText(report), visited ?? []].flat().map((text) => wrapText(text, terminal.width)),
    ...notes.map((text) => dimmed(text, terminal)),
    ...boundsLines(report, terminal),
    ...(hasFairness ? [dimmed(sentenceOf(fairnessText), terminal)] : []),
  ];
};

const briefCounts = (report: ExploreReport, terminal: Terminal): readonly string[] => {
  const { complete, depth, seconds, unfinished, wasInterrupted } = report;
  const whole = unfinished === undefined && wasInterrupted !== true ? "complete search" : "complete search for safety";
  const ending = complete ? whole : (endingOf(report) ?? "incomplete search");
  const closing = sentenceOf(`${ending} (depth ${grouped(depth)}, ${seconds.toFixed(1)} s)`);
  return [...boundsLines(report, terminal), dimmed(`${closing} --verbose says more.`, terminal)];
};

const reachSentences: { readonly [outcome in NonNullable<ExploreReport["reach"]>["outcome"]]: string } = {
  reached: "Reached by this run:",
  violated: "A property is violated on the way, by this run:",
  no: "Unreachable: no run within these bounds leads there.",
  unknown: "Not reached, but not proved unreachable.",
};

/**
 * The result of each stage. If the goal was not reached, also where the search started, what was pruned, and the last
 * state.
 */
const reachOf = (reach: NonNullable<ExploreReport["reach"]>, { paint, width }: Terminal): string => {
  const { outcome, clause, notTried, stages, prunes, start, frontier } = reach;
  const list = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0
      ? []
      : [`${paint(title, "bold")}\n${lines.map((line) => wrapText(line, width, "  ")).join("\n")}`];
  const lines = stages.map(
    ({ id, text, departures, arrivals, distinct, depth }) =>
      `${id} (${text}): from ${counted(departures, "state")} to ${grouped(arrivals)}, ${grouped(distinct)} distinct, depth ${depth}`,
  );
  const missed =
    outcome === "reached" || outcome === "violated"
      ? []
      : [...list("Pruned:", prunes), ...list("Initial states:", start), ...list("The last state visited:", frontier)];
  const notes = [
    ...(clause === undefined ? [] : [`Undecided: ${clause}`]),
    ...(notTried === undefined ? [] : [`Not tried: ${notTried}`]),
  ].map((note) => wrapText(note, width, "  "));
  return [paint(reachSentences[outcome], "bold"), ...notes, ...list("Stages:", lines), ...missed].join("\n");
};

const verdictsText = (report: ExploreReport, terminal: Terminal): string => {
  const { verdicts, wasBugMissed, failsOnWarnings } = report;
  const shown = wasBugMissed === true ? verdicts.filter(({ verdict }) => verdict !== "holds") : verdicts;
  const warnings = warningLinesOf(report);
  const occurrences = warnings.length > 0 || failsOnWarnings === true ? withoutWarned(report) : report.occurrences;
  return verdictLines(shown, terminal, true, occurrenceLines({ verdicts, occurrences }, false), warnings);
};

/** How to print a report. */
interface Presentation {
  /** The user's file that the report is about. */
  readonly file?: string | undefined;
  readonly isVerbose: boolean;
}

/** The report as text. */
export const exploreText = (report: ExploreReport, terminal: Terminal, { file, isVerbose }: Presentation): string => {
  const { scenario, verdicts, violations, reach } = report;
  const holds = reach === undefined && verdicts.every(({ verdict }) => verdict === "holds");
  const parts = [headOf(holds && !isVerbose ? { ...report, title: scenario } : report, terminal)];
  if (report.bug !== undefined) parts.push(bugText(report.bug, terminal));
  if (reach !== undefined) parts.push(reachOf(reach, terminal));
  parts.push(verdictsText(report, terminal));
  if (report.wasBugMissed === true)
    parts.push(missedBugText(report, "Raise the bounds or --seconds, or try `quorate run`.", terminal));
  parts.push((isVerbose ? verboseCounts : briefCounts)(report, terminal).join("\n"));
  if (violations.length === 0) parts.push(adviceText(report, terminal));
  if (reach?.outcome === "reached") parts.push(...violations.map(({ diagram }) => diagram.trimEnd()));
  else
    for (const violation of violations)
      parts.push(violationText(violation, terminal, file === undefined ? [] : [shellWord(file)]));
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
};

/** The report as JSON. */
export const exploreJson = (report: ExploreReport): object => {
  const {
    scenario,
    model,
    parameters,
    reach,
    generated,
    distinct,
    orbits,
    depth,
    complete,
    cut,
    open,
    lastLevel,
    bounds,
  } = report;
  return {
    scenario,
    ...(model === null ? {} : { model }),
    parameters,
    ...(report.bug === undefined ? {} : { bug: report.bug }),
    ...(report.wasBugMissed === true && { wasBugMissed: true }),
    generated,
    distinct,
    ...(orbits === undefined ? {} : { orbits: orbits.distinct }),
    depth,
    complete,
    ...(cut === null ? {} : { cut, open }),
    ...(lastLevel === undefined ? {} : { lastLevel }),
    ...(warningsOf(report).length > 0 && { warnings: warningsOf(report) }),
    bounds,
    ...(report.occurrences && { occurrences: occurrencesJson(report.occurrences, false) }),
    ...(reach === undefined
      ? {}
      : {
          goal: {
            outcome: reach.outcome,
            clause: reach.clause,
            notTried: reach.notTried,
            stages: reach.stages,
            prunes: reach.prunes,
            start: reach.start,
            frontier: reach.frontier,
          },
        }),
    verdicts: report.verdicts.map(({ property, kind, verdict, strength, exercised, clause, notTried }) => ({
      property,
      kind,
      verdict,
      strength,
      exercised,
      clause,
      notTried,
    })),
  };
};
