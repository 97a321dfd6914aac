import { exitCodeOfSearch } from "../../runners/exit-code.ts";
import { outcomeOf } from "../../search/outcome.ts";
import type { RunReport } from "../../search/reports.ts";
import { writeOutputFile } from "../options/output-file.ts";
import { type OutputFlags, present } from "../terminal/presentation.ts";
import { complain } from "../terminal/terminal.ts";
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
