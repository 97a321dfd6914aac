import { counted, grouped } from "../../../../model/text/numbers.ts";
import { shellWord } from "../../../../service/host/shell-word.ts";
import { fairnessText } from "../../../../tools/explorer/liveness/liveness.ts";
import type { ExploreReport } from "../../../../tools/reports/reports.ts";
import { bugText, missedBugText } from "../../../../tools/reports/text/bug-text.ts";
import { occurrenceLines, occurrencesJson } from "../../../../tools/reports/text/occurrences-text.ts";
import { headOf } from "../../../../tools/reports/text/report-head.ts";
import { violationText } from "../../../../tools/reports/text/report-text.ts";
import { type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { verdictLines } from "../../../../tools/reports/text/verdict-text.ts";
import { sentenceOf } from "../../../../tools/trace/index.ts";

const bytesAMegabyte = 1 << 20;

const conventions =
  "Distinct: different states. Generated: initial states and every step from a state, including steps to known states. Depth: steps to the farthest state.";

const endings: { readonly [cut in NonNullable<ExploreReport["cut"]>]: string } = {
  depth: "depth limit reached",
  states: "state limit reached",
  memory: "memory limit reached (raise it with --memory-mb)",
  time: "time limit reached (raise it with --seconds)",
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

/** Number of states, whether the search is complete, what the terms mean, and the effort. */
const countsOf = (report: ExploreReport, { paint, width, ascii }: Terminal): string => {
  const { distinct, generated, depth, complete, cut, orbits, asymmetry, bounds, reduction } = report;
  const dim = (text: string): string => paint(wrapText(ascii ? text.replaceAll("·", ",") : text, width), "dim");
  const whole = complete ? "complete" : `incomplete: ${cut === null ? "" : endings[cut]}, ${coverageOf(report)}`;
  const lines = [
    wrapText(`${grouped(distinct)} distinct, ${grouped(generated)} generated, depth ${depth}; ${whole}`, width),
  ];
  if (orbits !== undefined)
    lines.push(
      wrapText(
        `Visited: ${grouped(orbits.distinct)}, one per orbit of interchangeable processes (${grouped(orbits.generated)} generated); --no-symmetry visits every state`,
        width,
      ),
    );
  if (asymmetry !== undefined) lines.push(dim(`Without symmetry reduction: ${asymmetry}.`));
  if (reduction !== undefined) lines.push(dim(sentenceOf(reduction)));
  lines.push(dim(conventions), dim(effortOf(report)));
  const limits = bounds.filter((bound) => bound !== fairnessText);
  if (limits.length > 0) lines.push(dim(`Bounds: ${limits.join(" · ")}`));
  if (limits.length < bounds.length) lines.push(dim(sentenceOf(fairnessText)));
  return lines.join("\n");
};

const growthOf = ({ growing }: ExploreReport, { paint, width }: Terminal): string => {
  const lines = growing.map(({ place, values, late }) =>
    wrapText(`${place}: ${grouped(values)} values in visited states, ${grouped(late)} new at the end`, width, "  "),
  );
  return `${paint("Possibly unbounded:", "bold")}\n${lines.join("\n")}`;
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

/** The report as text. */
export const exploreText = (report: ExploreReport, terminal: Terminal, file?: string): string => {
  const { verdicts, violations, growing, reach } = report;
  const parts = [headOf(report, terminal)];
  if (report.bug !== undefined) parts.push(bugText(report.bug, terminal));
  if (reach !== undefined) parts.push(reachOf(reach, terminal));
  const shown = report.wasBugMissed === true ? verdicts.filter(({ verdict }) => verdict !== "holds") : verdicts;
  if (shown.length > 0) parts.push(verdictLines(shown, terminal, true, occurrenceLines(report, false)));
  if (report.wasBugMissed === true)
    parts.push(missedBugText("Raise the bounds or --seconds, or try `quorate run`.", terminal));
  parts.push(countsOf(report, terminal));
  if (growing.length > 0) parts.push(growthOf(report, terminal));
  if (reach?.outcome === "reached") parts.push(...violations.map(({ diagram }) => diagram.trimEnd()));
  else
    for (const violation of violations)
      parts.push(violationText(violation, terminal, file === undefined ? [] : [shellWord(file)]));
  return `${parts.join("\n\n")}\n`;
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
    growing,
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
    ...(growing.length === 0 ? {} : { growing }),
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
