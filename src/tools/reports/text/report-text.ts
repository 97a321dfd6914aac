import { describe } from "../../../model/index.ts";
import { counted, grouped } from "../../../model/text/numbers.ts";
import type { Verdict } from "../../checkers/index.ts";
import { behaviourOf } from "../../simulator/faults/fault-names.ts";
import { sentenceOf } from "../../trace/index.ts";
import { type DrawnViolation, isOfUpgrade } from "../draw-violation.ts";
import { missesBug, outcomeOf } from "../outcome.ts";
import { hashUnknown, type RunReport } from "../reports.ts";
import { warningLinesOf, warningsOf } from "../warnings.ts";
import { bugText, missedBugText } from "./bug-text.ts";
import { notTriedText } from "./not-tried-text.ts";
import { occurrenceLines, occurrencesJson, withoutWarned } from "./occurrences-text.ts";
import { processesCaveats, processesEffort } from "./processes-text.ts";
import { violationTitle } from "./property-title.ts";
import { type QuotedWords, replayText, studioText } from "./replay-text.ts";
import { headOf, type Searched } from "./report-head.ts";
import { storyText } from "./story-text.ts";
import { remarkTexts, summaryTexts } from "./summary-text.ts";
import { escapeControls, type Paint, type Terminal, wrapText } from "./terminal-text.ts";
import { briefVerdictLines, verdictLines } from "./verdict-text.ts";

/**
 * Reasons why a message was lost. The simulator counts them together with the injected faults, but they are only
 * effects of faults, so the report leaves them out.
 */
const effectsOfFaults: ReadonlySet<string> = new Set([
  "node is down",
  "partition cut",
  "cut off",
  "lost with its sender",
  "message for nobody",
]);

const faultsOf = ({ struck }: RunReport): string =>
  struck
    .filter(([fault, count]) => count > 0 && !effectsOfFaults.has(fault) && behaviourOf(fault) === undefined)
    .sort(([, a], [, b]) => b - a)
    .map(([fault, count]) => `${fault} ${grouped(count)}×`)
    .join(" · ");

const windowText = ({ windowMs }: RunReport): string => {
  if (windowMs === undefined) return "";
  const [min, max] = [windowMs.min, windowMs.max].map((ms) => grouped(Math.round(ms)));
  return `Faults ended after ${min === max ? min : `${min} to ${max}`} virtual ms; --set windowMs=N changes that.`;
};

const stepsText = ({ summary, isReplay }: RunReport): string => {
  const { seen = [], hit = [] } = summary?.steps ?? {};
  return seen.length === 0 || isReplay
    ? ""
    : `Faults hit ${grouped(hit.length)} of ${counted(seen.length, "kind")} of step.`;
};

const runsText = ({ runs, seed, seconds, exhaustive }: RunReport): string => {
  const which = exhaustive ? "by enumeration" : runs === 1 ? `with seed ${seed}` : `with seeds from ${seed}`;
  return `${counted(runs, exhaustive ? "run" : "random run")} ${which} in ${seconds.toFixed(1)} s`;
};

/** Runs, time, hash; the injected faults, and when they ended. */
export const effortOf = (report: RunReport, { paint, width, ascii }: Terminal): string => {
  const { seconds, hash, neverFaulty = [] } = report;
  const hashed = hash === hashUnknown ? "" : `, hash ${hash}`;
  const effort =
    report.processes === undefined ? runsText(report) + hashed : processesEffort(report.processes, seconds);
  const faults = faultsOf(report);
  const injected =
    faults === "" ? "" : `Injected faults: ${ascii ? faults.replaceAll("·", ",").replaceAll("×", "x") : faults}`;
  const spared = neverFaulty.length === 0 ? "" : `Never faulty: ${escapeControls(neverFaulty.join(", "))}.`;
  const lines = [effort, injected, stepsText(report), spared, windowText(report)].filter((line) => line !== "");
  return paint(lines.map((line) => wrapText(line, width)).join("\n"), "dim");
};

/** Formats an adversary's schedule that failed to prevent a decision. */
const adversaryText = (
  adversary: NonNullable<RunReport["adversary"]>,
  terminal: Terminal,
  file: QuotedWords,
): string => {
  const head = `${terminal.paint("An adversary orders the events.", "bold")}\n${wrapText(adversary.text, terminal.width)}`;
  return [head, adversary.diagram.trimEnd(), replayText(adversary, terminal, file)].join("\n\n");
};

const sentenceText = (violation: DrawnViolation, { paint, width }: Terminal): string =>
  violation.property === ""
    ? ""
    : `${paint(`${violationTitle(violation)}.`, "bold", "red")}\n${wrapText(sentenceOf(violation.clause), width)}`;

const commandsText = ({ replay, ...more }: DrawnViolation, terminal: Terminal, file: QuotedWords): string =>
  replay === undefined ? "" : replayText({ ...more, replay }, terminal, file);

const paragraphs = (...texts: readonly string[]): string => texts.filter((text) => text !== "").join("\n\n");

/** The sentence, the diagram, and the commands that replay the run. */
export const violationText = (violation: DrawnViolation, terminal: Terminal, file: QuotedWords = []): string =>
  paragraphs(sentenceText(violation, terminal), violation.diagram.trimEnd(), commandsText(violation, terminal, file));

/** What a scenario's `swarm` chose for the run. Choices that are switched off are left out. */
const settingsText = ({ drawn = [] }: DrawnViolation, { width, paint }: Terminal): string => {
  const chosen = [...new Set(drawn.map(([name]) => name))].flatMap((name) => {
    const values = drawn.filter(([one]) => one === name).map(([, value]) => value);
    if (values.every((value) => value === false)) return [];
    if (values.length > 1)
      return `${name} = ${values.map((value) => describe(value)).join(", ")} (${values.length} draws)`;
    return values[0] === true ? name : `${name} = ${describe(values[0])}`;
  });
  return chosen.length === 0
    ? ""
    : paint(
        wrapText(`The scenario varies its settings from run to run. Here it chose: ${chosen.join("; ")}.`, width),
        "dim",
      );
};

/** Like `violationText`, with the run's settings. After a replay, the reader needs no command to replay it. */
const reportedText = (
  violation: DrawnViolation,
  { isReplay }: RunReport,
  terminal: Terminal,
  file: QuotedWords,
): string => {
  const { diagram, replay } = violation;
  const commands =
    isReplay === true && replay !== undefined
      ? studioText(terminal.nameReplay?.(replay), terminal, file, violation.isStory).join("\n")
      : commandsText(violation, terminal, file);
  return paragraphs(sentenceText(violation, terminal), diagram.trimEnd(), settingsText(violation, terminal), commands);
};

const violationsShownMax = 3;

/** Says why shrinking ended early; undefined if it did not. */
const shrinkingCutText = (report: RunReport): string | undefined => {
  const { wasShrinkingCut, wereShrinkStepsSpent, wasInterrupted, violations } = report;
  if (wasShrinkingCut !== true)
    return wereShrinkStepsSpent && "Shrinking used all its steps. With more --shrink-steps, the run may get shorter.";
  if (wasInterrupted !== true)
    return "Shrinking was cut short by its time limit, so the result depends on this machine's speed. --shrink-seconds gives it more time.";
  const undrawn = violations.some(({ diagram }) => diagram === "") ? " The replay command draws the run." : "";
  return `Shrinking was interrupted, so shorter counterexamples may exist.${undrawn}`;
};

/** A search for a known bug ends once the bug is found, which says little about the other properties. */
const verdictsShown = ({ bug, verdicts }: RunReport): RunReport["verdicts"] => {
  const broken = bug === undefined ? [] : verdicts.filter(({ verdict }) => verdict === "violated");
  return broken.length > 0 ? broken : verdicts;
};

/**
 * Says that the time limit ended a search early, if the search found nothing. That matters because a rare bug needs
 * many runs.
 */
const timeLimitText = ({ runs, runsWanted, violations }: RunReport): string =>
  runsWanted === undefined || violations.length > 0
    ? ""
    : `The time limit ended the search after ${grouped(runs)} of ${counted(runsWanted, "run")}.`;

/** Whether the report's counterexamples may be called minimal. */
export const wasShrunk = ({ wasShrinkingCut, wereShrinkStepsSpent, isReplay, processes }: RunReport): boolean =>
  wasShrinkingCut !== true && wereShrinkStepsSpent !== true && isReplay !== true && processes === undefined;

/** The sentences on what happened in the runs, except for those that are warnings. */
export const happenedIn = (report: RunReport): readonly string[] => {
  if (report.summary !== undefined) return summaryTexts(report.summary, outcomeOf(report) === "violated");
  return occurrenceLines(
    warningsOf(report).length === 0 ? report : { ...report, occurrences: withoutWarned(report) },
    true,
  );
};

/**
 * The properties of programs mostly have the same cases, and the same reason to be undecided. Each is stated once, which
 * leaves room for what happened in the runs. Likewise, all verdicts of a strict report have the same warnings.
 */
const withoutRepeats = (report: RunReport): readonly Verdict[] => {
  const { verdicts, isOfPrograms, failsOnWarnings } = report;
  if (isOfPrograms !== true && failsOnWarnings !== true) return verdictsShown(report);
  return verdicts.map(({ clause, ...verdict }, at): Verdict => {
    const repeatsCases = [verdicts[at - 1], verdict].every(
      (one) => one?.verdict === "holds" && one.exercised === verdict.exercised,
    );
    const isExplainedLater = verdicts.slice(at + 1).some((one) => one.clause === clause);
    return {
      ...verdict,
      ...(repeatsCases && { exercised: 0 }),
      ...(clause !== undefined && !isExplainedLater && { clause }),
    };
  });
};

const caveatsOf = ({ processes }: RunReport): readonly string[] =>
  processes === undefined ? [] : processesCaveats(processes);

/** Programs have one system model, and their faults come from their budget. */
const searchedOf = (report: RunReport): Searched =>
  report.isOfPrograms === true ? { ...report, model: null } : report;

/** The answer if every property holds: the verdicts, the warnings, the outcomes of calls, and what was not tried. */
const briefParts = (report: RunReport, terminal: Terminal): readonly string[] => {
  const { scenario, bug, summary, processes, seconds } = report;
  const lines = (...texts: readonly string[]): string =>
    texts.flatMap((text) => (text === "" ? [] : wrapText(text, terminal.width))).join("\n");
  const effort = processes === undefined ? `${runsText(report)}.` : processesEffort(processes, seconds);
  const closing = terminal.paint(lines(`${timeLimitText(report) || effort} --verbose says more.`), "dim");
  const leftOut = lines(notTriedText(report), stepsText(report), ...caveatsOf(report));
  return [
    headOf({ ...searchedOf(report), title: scenario }, terminal),
    ...(bug === undefined ? [] : [bugText(bug, terminal)]),
    briefVerdictLines(
      withoutRepeats(report),
      terminal,
      summary === undefined ? [] : happenedIn(report),
      warningLinesOf(report),
    ),
    leftOut === "" ? closing : `${leftOut}\n${closing}`,
  ];
};

const fullParts = (report: RunReport, terminal: Terminal, file: QuotedWords): readonly string[] => {
  const { violations, runsWanted } = report;
  const shown: Paint = terminal.paint;
  // A known bug or a wrong upgrade needs one diagram: its other violations have the same cause.
  const shownMax = report.bug !== undefined || isOfUpgrade(violations[0]?.property ?? "") ? 1 : violationsShownMax;
  const caveats = caveatsOf(report);
  const timeLimit = timeLimitText(report);
  const parts = [
    headOf(searchedOf(report), terminal),
    ...(report.bug === undefined ? [] : [bugText(report.bug, terminal)]),
    missesBug(report)
      ? missedBugText(report, "Search longer with --runs or --seconds.", terminal)
      : verdictLines(withoutRepeats(report), terminal, wasShrunk(report), happenedIn(report), warningLinesOf(report)),
    effortOf(report, terminal),
    ...(caveats.length === 0 ? [] : [caveats.map((text) => wrapText(text, terminal.width)).join("\n")]),
    ...(timeLimit === "" ? [] : [wrapText(`${timeLimit} --runs ${runsWanted} alone makes them all.`, terminal.width)]),
    ...violations.slice(0, shownMax).map((violation) => reportedText(violation, report, terminal, file)),
  ];
  const more = violations.slice(shownMax);
  if (more.length > 0) {
    const ids = more.map(({ property }) => property).join(", ");
    const replays = report.processes === undefined ? " --json prints the strings that replay them." : "";
    parts.push(shown(wrapText(`Also violated: ${ids}.${replays}`, terminal.width), "dim"));
  }
  const cut = shrinkingCutText(report);
  if (cut !== undefined) parts.push(shown(wrapText(cut, terminal.width), "dim"));
  return parts;
};

/** The report as text. If every property holds, it is brief unless `isVerbose`. */
export const reportText = (
  report: RunReport,
  terminal: Terminal,
  file: QuotedWords = [],
  isVerbose = false,
): string => {
  const isBrief = !isVerbose && outcomeOf(report) === "holds" && report.violations.length === 0;
  const parts = [...(isBrief ? briefParts(report, terminal) : fullParts(report, terminal, file))];
  if (report.adversary !== undefined) parts.push(adversaryText(report.adversary, terminal, file));
  if (report.story !== undefined) parts.push(storyText(report.story, terminal));
  if (report.example !== undefined)
    parts.push(`${terminal.paint("A short run:", "bold")}\n\n${report.example.trimEnd()}`);
  return `${parts.join("\n\n")}\n`;
};

/**
 * The hash of the violating run, if it is not the report's hash, and the options that the scenario drew for that run.
 */
const violatingRunOf = (
  violation: DrawnViolation | undefined,
): { readonly hash?: string; readonly drawn?: { readonly [name: string]: unknown } } => ({
  ...(violation?.hash === undefined ? {} : { hash: violation.hash }),
  ...(violation?.drawn === undefined ? {} : { drawn: Object.fromEntries(violation.drawn) }),
});

/** The report as JSON. */
export const reportJson = ({
  scenario,
  model,
  parameters,
  seed,
  runs,
  hash,
  windowMs,
  verdicts,
  violations,
  bug,
  story,
  adversary,
  wasShrinkingCut,
  wereShrinkStepsSpent,
  processes,
  occurrences,
  summary,
}: RunReport): object => ({
  scenario,
  model,
  parameters,
  seed,
  runs,
  hash,
  ...(windowMs === undefined ? {} : { windowMs }),
  ...(wasShrinkingCut === undefined ? {} : { wasShrinkingCut }),
  ...(wereShrinkStepsSpent === undefined ? {} : { wereShrinkStepsSpent }),
  ...(processes === undefined ? {} : { processes }),
  ...(occurrences === undefined ? {} : { occurrences: occurrencesJson(occurrences, true) }),
  ...(bug === undefined ? {} : { bug }),
  ...(story === undefined ? {} : { story }),
  ...(adversary === undefined
    ? {}
    : { adversary: { text: adversary.text, replay: adversary.replay, hash: adversary.hash } }),
  ...(summary === undefined ? {} : { calls: summary.calls, remarks: remarkTexts(summary) }),
  ...(summary?.steps && { stepKinds: { all: summary.steps.seen.length, hit: summary.steps.hit.length } }),
  verdicts: verdicts.map(({ property, kind, verdict, strength, exercised, clause, notTried, adversaryIn, replay }) => ({
    property,
    kind,
    verdict,
    strength,
    exercised,
    ...(clause === undefined ? {} : { clause }),
    ...(notTried === undefined ? {} : { notTried }),
    ...(adversaryIn === undefined ? {} : { adversaryIn }),
    ...(replay === undefined ? {} : { replay }),
    ...violatingRunOf(violations.find((violation) => violation.property === property)),
  })),
});
