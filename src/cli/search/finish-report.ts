import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { shellWord } from "../../service/host/shell-word.ts";
import { exitCodeOfSearch } from "../../tools/errors/exit-code.ts";
import { outcomeOf } from "../../tools/reports/outcome.ts";
import type { RunReport } from "../../tools/reports/reports.ts";
import { writeOutputFile } from "../options/output-file.ts";
import { type OutputFlags, present } from "../terminal/presentation.ts";
import { complain, print } from "../terminal/terminal.ts";
import { type FileArguments, runPresentation } from "./run-presentation.ts";

/** Prints a report, writes the trace and returns the exit code. */
export const finishReport = (
  report: RunReport,
  interrupted: boolean,
  { trace, ...output }: OutputFlags & { readonly trace?: string | undefined },
  file?: FileArguments,
  moreJson: object = {},
): number => {
  present(runPresentation(report, file), output, moreJson);
  if (trace !== undefined && report.trace !== undefined) writeOutputFile(trace, report.trace);
  if (interrupted) complain("quorate: interrupted: the report covers the runs until then.");
  return exitCodeOfSearch(outcomeOf(report), interrupted);
};

/**
 * Like `finishReport`, for runs on real processes. Their violations cannot be replayed, so the trace of a violation is
 * always kept.
 */
export const finishOnProcesses = (
  report: RunReport,
  interrupted: boolean,
  flags: OutputFlags & { readonly trace?: string | undefined },
): number => {
  const isViolated = report.violations.length > 0;
  const trace = flags.trace ?? (isViolated ? join(mkdtempSync(join(tmpdir(), "quorate-")), "run.jsonl") : undefined);
  const traceFile = report.trace === undefined ? undefined : trace;
  const exitCode = finishReport(report, interrupted, { ...flags, trace }, undefined, { traceFile });
  if (traceFile !== undefined && flags.json !== true)
    print(`\nSee the whole run in the browser:\nnpx quorate studio ${shellWord(traceFile)}`);
  if (traceFile === undefined && trace !== undefined) complain(`quorate: no run was judged: ${trace} was not written.`);
  return exitCode;
};
