import type { Command } from "commander";
import { errorText } from "../../../../service/host/error-text.ts";
import { type CliError, usage } from "../../../../tools/errors/cli-error.ts";
import { exitCodeOfSearch, exitHolds } from "../../../../tools/errors/exit-code.ts";
import { type RunOptions, runTest, type TestRun } from "../../../../tools/maelstrom/run-test.ts";
import type { TestSettings } from "../../../../tools/maelstrom/settings.ts";
import { escapeControls } from "../../../../tools/reports/text/terminal-text.ts";
import { exitCodes, type Finish } from "../../../options/common-options.ts";
import { checkOutputFile, writeOutputFile } from "../../../options/output-file.ts";
import { Interrupt } from "../../../process/interrupt.ts";
import { present } from "../../../terminal/presentation.ts";
import { duration, ProgressLine } from "../../../terminal/progress.ts";
import { challenges } from "./challenges.ts";
import { judgeRun } from "./judge-run.ts";
import { createRunFolder, type RunFolder, saveRun } from "./run-folder.ts";
import { type TestFlags, withTestOptions } from "./test-flags.ts";
import { testPresentation } from "./test-report.ts";
import { flagsOf, settingsOf } from "./test-settings.ts";

/** While this many bytes of the log are waiting for a slow reader of the output, further lines are dropped. */
const unprintedBytesMax = 8 * 1024 * 1024;

const log = (line: string): void => {
  if (process.stderr.writableLength < unprintedBytesMax) process.stderr.write(`${escapeControls(line)}\n`);
};

const loggers = ({ logStderr, logNetSend, logNetRecv }: TestFlags): Partial<RunOptions> => ({
  onLog: logStderr === true ? (node, line) => log(`${node}: ${line}`) : undefined,
  onSend: logNetSend === true ? ({ line }) => log(`send ${line}`) : undefined,
  onReceive: logNetRecv === true ? ({ line }) => log(`recv ${line}`) : undefined,
});

/** Runs a test with a progress line, until it ends or Ctrl-C ends it. */
const runWatched = async (settings: TestSettings, flags: TestFlags, folder: RunFolder): Promise<TestRun> => {
  const abort = new AbortController();
  const stop = (): void => abort.abort();
  const interrupt = new Interrupt(stop, stop);
  let phase = { name: "starting", at: performance.now() };
  const onPhase = (name: string): void => {
    phase = { name, at: performance.now() };
  };
  const logging = loggers(flags);
  const progress = Object.values(logging).some(Boolean)
    ? undefined
    : new ProgressLine(
        () => `${settings.workload}: ${phase.name} · ${duration((performance.now() - phase.at) / 1_000)}`,
      );
  try {
    return await runTest(settings, { ...folder, ...logging, signal: abort.signal, onPhase });
  } finally {
    progress?.end();
    interrupt.dispose();
  }
};

const startRemedies: { readonly [code: string]: string } = {
  ETXTBSY: "Another program still writes to it: wait until the build has finished.",
  ENOEXEC: "Build it for this system, or name its interpreter.",
  EFTYPE: "Build it for this system, or name its interpreter.",
};

const startFailure = (bin: string, error: NodeJS.ErrnoException): CliError => {
  const { code } = error;
  if (code === undefined) return usage(`${bin} cannot be started: ${errorText(error)}.`);
  return usage(
    code === "ENOENT"
      ? `${bin} cannot be started, because its interpreter is missing: check its #! line, and that its lines do not end with CR.`
      : `${bin} cannot be started: ${errorText(error)}. ${startRemedies[code] ?? "Check --bin, or lower --node-count."}`,
  );
};

const testOnce = async (settings: TestSettings, flags: TestFlags, isLast: boolean): Promise<number> => {
  const folder = createRunFolder(flags.store, settings.workload);
  const run = await runWatched(settings, flags, folder);
  const end = run.ending.kind === "failed" ? run.ending.failure.end : undefined;
  if (end?.kind === "not started") throw startFailure(flags.bin, end.error);
  const judged = await judgeRun(settings, flags, run);
  const presentation = testPresentation(judged, folder);
  saveRun(folder, judged);
  writeOutputFile(folder.results, `${JSON.stringify(presentation.json(), null, 2)}\n`);
  // With --json, the output must be a single JSON value, so print only the last test or the one that did not hold.
  if (isLast || judged.outcome !== "holds" || flags.json !== true) present(presentation, flags);
  return exitCodeOfSearch(judged.outcome, run.ending.kind === "interrupted");
};

const test = async (args: readonly string[], command: Command): Promise<number> => {
  const flags = flagsOf(command);
  const settings = settingsOf(flags, args);
  checkOutputFile(flags.junit);
  for (let done = 0; done < flags.testCount; done++) {
    const exitCode = await testOnce({ ...settings, seed: settings.seed + done }, flags, done === flags.testCount - 1);
    if (exitCode !== exitHolds) return exitCode;
  }
  return exitHolds;
};

const otherCommands = {
  serve: "open a run with `quorate studio store/latest/trace.jsonl`",
  demo: "test a program with `quorate maelstrom test`",
  doc: "docs/learn/maelstrom.md describes the workloads",
};

const examples = `
Examples:
  quorate maelstrom test -w echo --bin ./node --node-count 1 --time-limit 10
  quorate maelstrom test --challenge 3d --bin python3 broadcast.py`;

export const declareMaelstrom = (command: Command, finish: Finish): void => {
  command.description("Tests programs that speak Maelstrom's protocol, such as solutions of Gossip Glomers.");
  const testCommand = command
    .command("test")
    .summary("run a workload against nodes in any language")
    .description(
      "Runs a program as the nodes of a cluster, sends them requests, injects faults, and checks the replies. It takes the options of `maelstrom test`.",
    )
    .argument("[ARGUMENT...]", "arguments of the program; write -- before them if one begins with -");
  withTestOptions(testCommand, Object.keys(challenges).sort())
    .addHelpText("after", `${examples}\n${exitCodes}`)
    .action(async (args: readonly string[]) => finish(await test(args, testCommand)));
  for (const [name, remedy] of Object.entries(otherCommands))
    command
      .command(name, { hidden: true })
      .allowUnknownOption()
      .allowExcessArguments()
      .action(() => {
        throw usage(`there is no \`maelstrom ${name}\` here: ${remedy}.`);
      });
};
