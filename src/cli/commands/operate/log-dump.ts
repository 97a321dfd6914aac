import type { Command } from "commander";
import { describe } from "../../../model/index.ts";
import { encodedIn } from "../../../model/plain/describe.ts";
import { type LogLine, nodeFiles, readLog } from "../../../service/host/index.ts";
import { holdsLogAside } from "../../../service/host/repair/set-aside.ts";
import { exitCodes } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { print } from "../../terminal/terminal.ts";
import { dataDirectoryOf } from "./data-directory.ts";

/** Options of `quorate log dump`. */
export interface LogDumpFlags {
  readonly values?: boolean;
  readonly json?: boolean;
}

/** Maximum length of a printed value. */
const valueTextMax = 1_000;

const valueText = (line: Extract<LogLine, { readonly bytes: number; readonly name: string }>): string =>
  line.value === undefined ? `${line.bytes} bytes` : describe(line.value, valueTextMax);

const lineText = (line: LogLine): string => {
  switch (line.kind) {
    case "segment":
      return `segment ${line.sequence}  ${line.file}`;
    case "batch":
      return `  batch at ${line.position}, ${line.frames} steps, synced before: ${line.synced}`;
    case "set":
      return `    set ${line.path} ${line.name}  ${valueText(line)}`;
    case "append":
      return `    append ${line.path} ${line.name}[${line.index}]  ${valueText(line)}`;
    case "cut-from":
    case "cut-before":
      return `    ${line.kind} ${line.path} ${line.name}[${line.index}]`;
    case "forget":
      return `    forget ${line.path}`;
    case "trim":
      return `    needed from segment ${line.firstNeeded} on`;
    case "unfinished":
      return `  ${line.bytes} bytes of a torn write at ${line.offset} in ${line.file}`;
  }
};

/** Converts values that JSON does not support. */
const plainJson = (_key: string, value: unknown): unknown => {
  if (value instanceof Map) return [...value];
  if (value instanceof Set) return [...value];
  if (value instanceof Uint8Array) {
    const inside = encodedIn(value);
    return { base64: Buffer.from(value).toString("base64"), ...(inside === undefined ? {} : { of: inside }) };
  }
  return typeof value === "bigint" ? value.toString() : value;
};

/** `quorate log dump PATH`: prints the log of a replica. Read-only, so the replica may be running. */
const logDump = async (path: string, { values = false, json }: LogDumpFlags): Promise<number> => {
  const isSetAside = await holdsLogAside(nodeFiles, path).catch(() => false);
  for await (const line of readLog(isSetAside ? path : dataDirectoryOf(path, ["log"]), { values }))
    print(json === true ? `${JSON.stringify(line, plainJson)}\n` : `${lineText(line)}\n`);
  return 0;
};

export const declareLog = (log: Command, finish: Finish): void => {
  log
    .command("dump")
    .summary("print the log of a replica")
    .description(
      "Prints segments, batches and writes of a replica's log, oldest first, and reports damage with its position. The log is not changed. Values may be confidential: they are printed only with --values.",
    )
    .argument("<PATH>", "the data directory of a replica, its configuration file, or its folder damaged/")
    .option("--values", "print records and entries, not only their length")
    .option("--json", "print JSON lines")
    .addHelpText("after", exitCodes())
    .action(async (path, flags) => finish(await logDump(path, flags)));
};
