import { type Command, Help, InvalidArgumentError, Option } from "commander";
import { consistencyModels, historyFormats, objectConsistencies } from "../check/index.ts";
import { nearest } from "../model/text/nearest.ts";
import { wrapText } from "../search/text/terminal-text.ts";
import { tracePropertyNames } from "../textbook/trace-properties.ts";
import { checkableConsistencies, checkableModels } from "./commands/verify/check/checkable.ts";
import { exitCodes, type Finish, junitOption } from "./options/common-options.ts";
import { jsonOption, secondsOption, wholeNumber } from "./options/option-values.ts";

/** A comma-separated list, indented, at most 78 columns wide. */
const listed = (names: readonly string[]): string => wrapText(names.join(", "), 78, "  ");

/** Parses the name of a consistency model. */
const consistencyOption = (text: string): string => {
  if (checkableConsistencies.includes(text)) return text;
  const near = nearest(text, checkableConsistencies);
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw new InvalidArgumentError(`There is no such model.${hint} There are ${checkableConsistencies.join(", ")}.`);
};

const consistencyText = `
--consistency for one object (register, kv, queue …). The models below
sequential support only reads and writes. \`interval\` is for sets and counters:
it checks what each read must and may return. \`final-interval\` checks only the
final reads, as for replicas that converge. \`log\` is for kafka:
${listed(objectConsistencies)}
for transactions (list-append, rw-register):
${listed(consistencyModels)}
for a trace file of quorate:
${listed(tracePropertyNames)}

Formats: jsonl (one event a line), elle-json (the same in an array), jepsen and
porcupine-kv (the same in EDN), jepsen-log (history.txt, jepsen.log),
porcupine-etcd (INFO  jepsen.util - 0 :invoke :write 3), operations (one record
an operation, with start and end). An event:
  {"process":"web-1","type":"invoke","f":"write","value":1,"at":12.5}
type is invoke, ok, fail (did not happen) or info (unknown); key and at
(milliseconds) are optional.

A custom model is a file that exports { name, init, step }: input is
{ process, f, key, value }, output is the value of the completion (undefined if
unknown), and step returns the next state or \`illegal\` of quorate/check.`;

/** `quorate check`. */
export const addCheck = (program: Command, finish: Finish): void => {
  const command = program.command("check");
  const helping = command.configureHelp();
  command
    // The choices are listed by kind below the options.
    .configureHelp({
      ...helping,
      optionDescription(option) {
        return option.long === "--consistency"
          ? option.description
          : Help.prototype.optionDescription.call(this, option);
      },
    })
    .summary("check a recorded history against a consistency model")
    .description(
      "Reads a recorded history of client operations from any system and checks it against a consistency model. A violation is reduced to a minimal counterexample.",
    )
    .argument(
      "<FILE...>",
      "a recorded history: a file, several files merged by time, a Jepsen store folder, or - for stdin",
    )
    .addOption(new Option("--format <FORMAT>", "the format (default: detected)").choices(historyFormats))
    .option("--encoding <NAME>", "the text encoding (default: UTF-8, or UTF-16 if detected)")
    .addOption(
      new Option("--order <BY>", "how events are ordered (default: by line in one file, by time in several)").choices([
        "lines",
        "time",
      ]),
    )
    .addOption(
      new Option("--model <MODEL|FILE.ts>", "the object (default: detected from the operations)")
        .choices(checkableModels)
        // A file is allowed too, so unknown names are refused where the model is looked up.
        .argParser((text) => text),
    )
    .addOption(
      new Option(
        "--consistency <MODEL>",
        "the consistency model, see below (default: linearizable; for transactions: strict-serializable)",
      )
        .choices(checkableConsistencies)
        .argParser(consistencyOption),
    )
    .option("--port <PATH>", "for a trace file: the port to check (default: requests and responses)")
    .addOption(new Option("--initial <JSON>", "initial value of the object").argParser(jsonOption))
    .option("--sequential-keys", "for rw-register: assume that each key alone is sequentially consistent")
    .option("--linearizable-keys", "for rw-register: assume that each key alone is linearizable")
    .addOption(new Option("--seconds <N>", "time limit").argParser(secondsOption).default(60))
    .addOption(
      new Option("--memory-mb <N>", "memory limit for visited states").argParser(wholeNumber(1, 65_536)).default(1_024),
    )
    .option("--html <OUT>", "write an HTML page that shows the operations as intervals")
    .addOption(junitOption())
    .option("--json", "print JSON")
    .addHelpText("after", `${consistencyText}\n${exitCodes}`)
    .action(async (files, flags) =>
      finish(await (await import("./commands/verify/check/check.ts")).check(files, flags)),
    );
};
