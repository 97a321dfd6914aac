import { type Command, Option } from "commander";
import { usage } from "../../../tools/errors/cli-error.ts";
import { type ExportFormat, exportFormats, exportTrace, readTrace, TraceError } from "../../../tools/trace/index.ts";
import type { Finish } from "../../options/common-options.ts";
import { readInput } from "../../options/input-file.ts";
import { checkOutputFile, writeOutputFile } from "../../options/output-file.ts";
import { print } from "../../terminal/terminal.ts";

/** Options of `quorate export`. */
export interface ExportFlags {
  readonly to: ExportFormat;
  readonly out?: string;
  readonly all?: boolean;
}

const exportCommand = (path: string, { to, out, all }: ExportFlags): number => {
  checkOutputFile(out);
  const text = readInput(path);
  try {
    const exported = exportTrace(readTrace(text), to, { all });
    if (out === undefined) print(exported);
    else writeOutputFile(out, exported);
  } catch (thrown) {
    if (thrown instanceof TraceError) throw usage(`${path}, ${thrown.message}`);
    throw thrown;
  }
  return 0;
};

export const declareExport = (command: Command, finish: Finish): void => {
  command
    .description(
      "Converts a trace file, as written by --trace FILE, to an SVG, text or Mermaid diagram, JSON, a ShiViz log, or a Perfetto file. SVG and text show what led to the violation, or to the first responses.",
    )
    .argument("<TRACE>", "a trace file")
    .addOption(new Option("--to <FORMAT>", "the format").choices(exportFormats).makeOptionMandatory())
    .option("--all", "SVG and text: draw every event of the run")
    .option("--out <FILE>", "write to a file instead of stdout")
    .action((trace, flags) => finish(exportCommand(trace, flags)));
};
