import {
  checkTrace,
  type TraceVerdict,
  tracePropertiesOf,
  tracePropertyNames,
} from "../../../../course/textbook/trace-properties.ts";
import { counted } from "../../../../model/text/numbers.ts";
import { worst } from "../../../../tools/checkers/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { markOf } from "../../../../tools/reports/text/verdict-text.ts";
import { readTrace } from "../../../../tools/trace/index.ts";

/** The properties that are checked by default. A property is reported only if its premise occurred in the run. */
const namesDefault: readonly string[] = ["order", "accuracy"];

/** Checks a recorded run. Without `name`, properties whose premise never occurred are left out. */
export const checkTraceText = (
  text: string,
  name: string | undefined,
  reading: { readonly port?: string },
): readonly TraceVerdict[] => {
  if (name !== undefined && !tracePropertyNames.includes(name)) {
    throw usage(
      `a recorded run cannot be checked for ${name}: --consistency takes ${tracePropertyNames.join(", ")} here.`,
    );
  }
  const verdicts = checkTrace(readTrace(text), tracePropertiesOf(name === undefined ? namesDefault : [name]), reading);
  const exercised = verdicts.filter((verdict) => verdict.exercised > 0);
  return name === undefined && exercised.length > 0 ? exercised : verdicts;
};

/** The worst of the verdicts. */
export const traceOutcome = (verdicts: readonly TraceVerdict[]): ReturnType<typeof worst> =>
  worst(verdicts.map(({ verdict }) => verdict));

/** The verdicts as text. */
export const traceText = (path: string, verdicts: readonly TraceVerdict[], terminal: Terminal): string => {
  const { paint, width } = terminal;
  const lines = verdicts.map(({ property, verdict, exercised, clause, reason, events = [] }) => {
    const why = clause ?? reason;
    const where = events.length === 0 ? "" : ` (events ${events.slice(0, 8).join(", ")})`;
    const head = `  ${markOf(verdict, terminal)} ${paint(property.padEnd(8), "bold")} ${verdict.padEnd(8)} ${paint(`exercised ${counted(exercised, "time")}`, "dim")}`;
    return why === undefined ? head : `${head}\n${wrapText(`${why}${where}`, width, "      ")}`;
  });
  return `${paint(path, "bold")}\n${paint("quorate-trace", "dim")}\n\n${lines.join("\n")}\n`;
};
