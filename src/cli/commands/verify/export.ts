import { usage } from "../../../runners/cli-error.ts";
import { type ExportFormat, exportTrace, readTrace, TraceError } from "../../../trace/index.ts";
import { readInput } from "../../options/input-file.ts";
import { checkOutputFile, writeOutputFile } from "../../options/output-file.ts";
import { print } from "../../terminal/terminal.ts";

/** Options of `quorate export`. */
export interface ExportFlags {
  readonly to: ExportFormat;
  readonly out?: string;
  readonly all?: boolean;
}

/** `quorate export`. */
export const exportCommand = (path: string, { to, out, all }: ExportFlags): number => {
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
