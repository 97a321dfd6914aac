import { closeSync, existsSync, openSync, readSync, statSync } from "node:fs";
import { type Command, Option } from "commander";
import { findScenario } from "../../../../lab/index.ts";
import { traceFormat } from "../../../../model/index.ts";
import { quoteBack } from "../../../../model/text/nearest.ts";
import { usage } from "../../../../runners/cli-error.ts";
import { isModulePath } from "../../../../runners/user-files/module-path.ts";
import { parseReplay } from "../../../../simulate/index.ts";
import type { Finish } from "../../../options/common-options.ts";
import { portOption } from "../../../options/option-values.ts";
import { scenarioArgument } from "../../../options/scenario-argument.ts";
import { stopSignals } from "../../../process/signals.ts";
import { StopRequest } from "../../../process/stop-request.ts";
import { print, printJson } from "../../../terminal/terminal.ts";
import { compileScenarioFile } from "./studio-modules.ts";
import { studioPort } from "./studio-port.ts";
import { startStudio, type UserFiles } from "./studio-server.ts";

/** Options of `quorate studio`. */
export interface StudioFlags {
  readonly port?: number;
  readonly json?: boolean;
}

/** Where the page begins, and the file that it needs. */
interface Start extends UserFiles {
  readonly hash: string;
}

const traceBytesMax = 400_000_000;
const headBytes = 4_096;

/** Compiles the file once now, so that its errors appear in the terminal. */
const fileStart = async (text: string, hash: string): Promise<Start> => {
  await compileScenarioFile(text);
  return { hash, scenario: () => compileScenarioFile(text) };
};

const replayStart = async (text: string, file: string | undefined): Promise<Start> => {
  const { scenario } = parseReplay(text);
  const isOfLab = findScenario(scenario) !== undefined;
  if (isOfLab && file !== undefined)
    throw usage(`this replay string is for scenario ${scenario}: leave out the file ${file}.`);
  if (isOfLab) return { hash: text };
  if (scenario.includes(" file:"))
    throw usage(
      "this replay string is of an upgrade: write its trace with `quorate replay … --trace FILE`, and open that.",
    );
  if (file !== undefined) return fileStart(file, text);
  throw usage("this replay string is for a run of your own file: pass its path too, `quorate studio STRING FILE.ts`.");
};

/** The first characters of a file, if they are ASCII in UTF-8 or UTF-16. */
const headOf = (path: string): string => {
  const head = Buffer.alloc(headBytes);
  try {
    const file = openSync(path, "r");
    readSync(file, head);
    closeSync(file);
  } catch (thrown) {
    throw usage(`${path} cannot be read: ${(thrown as Error).message}.`);
  }
  return head.toString("latin1").replaceAll("\0", "");
};

/** The page reads the trace, and names a damaged line. */
const traceStart = (path: string): Start => {
  const stats = statSync(path);
  if (stats.size > traceBytesMax)
    throw usage(`${path} is larger than ${traceBytesMax / 1e6} MB: open a file with its first lines instead.`);
  if (!stats.isFile() || !headOf(path).includes(traceFormat))
    throw usage(`${path} is not a trace: give a file that --trace FILE wrote, or a .ts file that exports a scenario.`);
  return { hash: "trace", trace: path };
};

const startOf = async (text: string | undefined, file: string | undefined): Promise<Start> => {
  if (text === undefined) return { hash: "" };
  if (text.startsWith("q1:")) return replayStart(text.trim(), file);
  if (file !== undefined)
    throw usage("a second argument is only for a replay string: `quorate studio STRING FILE.ts`.");
  if (findScenario(text) !== undefined) return { hash: text };
  const reference = scenarioArgument(text);
  if (reference.kind === "file" && isModulePath(reference.path)) return fileStart(text, "file");
  if (existsSync(text)) return traceStart(text);
  throw usage(
    `${quoteBack(text)} is not a scenario of the lab, a replay string or a file: \`quorate lab\` lists the scenarios.`,
  );
};

export const studio = async (
  text: string | undefined,
  file: string | undefined,
  { port, json }: StudioFlags,
): Promise<number> => {
  const { hash, ...files } = await startOf(text, file);
  const { url, server } = await startStudio(port ?? studioPort, files).catch((thrown: NodeJS.ErrnoException) => {
    if (thrown.code === "EADDRINUSE" && port === undefined) return startStudio(0, files);
    if (thrown.code === "EADDRINUSE") throw usage(`port ${port} is in use: name another one with --port.`);
    throw thrown;
  });
  using stop = new StopRequest(stopSignals);
  const address = hash === "" ? url : `${url}#${hash}`;
  if (json === true) printJson({ url: address });
  else print(`The studio is at ${address}\nStop it with Ctrl-C.`);
  await stop.received;
  server.closeAllConnections();
  server.close();
  return 0;
};

export const declareStudio = (command: Command, finish: Finish): void => {
  command
    .description(
      "Serves a web page on this machine. It shows a scenario of the lab or of your own file, the run of a replay string, or a trace file as a space-time diagram.",
    )
    .argument(
      "[ID|FILE|STRING]",
      "a scenario, a scenario file, a trace file, or a replay string; without it, a guided tour",
    )
    .argument("[FILE]", "the scenario file that the replay string is of")
    .addOption(
      new Option("--port <N>", `port to listen on; 0: any free one (default: ${studioPort} if it is free)`).argParser(
        portOption,
      ),
    )
    .option("--json", "print JSON")
    .action(async (text, file, flags) => finish(await studio(text, file, flags)));
};
