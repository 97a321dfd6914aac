import { closeSync } from "node:fs";
import { isatty } from "node:tty";
import { missing } from "../tools/errors/cli-error.ts";
import { exitFault } from "../tools/errors/exit-code.ts";
import { withSignalNumber } from "./process/interrupt.ts";
import { packageRunner } from "./process/package-runner.ts";
import { isUnnamedConnectError } from "./process/unnamed-connect-error.ts";
import { sayFailure, sayRejection } from "./terminal/say-failure.ts";

/** An uncaught error anywhere ends the command with a sentence instead of a stack trace. */
const end = (thrown: unknown): never => process.exit(sayFailure(thrown));

/** A closed pipe (`quorate lab | head -1`) is not an error. */
const endWithoutReader = (): void => {
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code === "EPIPE") process.exit(process.exitCode ?? 0);
    end(missing(`the output cannot be written (${error.code ?? error.message}): is the disk full?`));
  });
  // If stderr cannot be written either, only the exit code is left.
  process.stderr.on("error", () => {
    // Don't exit if stderr is a closed terminal: SIGHUP follows, and a search then still writes its files.
    if (!process.stderr.isTTY) process.exit(process.exitCode ?? exitFault);
  });
};

/**
 * At exit, Node restores the settings of its terminal, and aborts if the terminal has hung up. Node skips closed
 * descriptors, so close those of a lost terminal first.
 */
const closeLostTerminalAtExit = (): void => {
  const terminals = [0, 1, 2].filter((descriptor) => isatty(descriptor));
  process.on("exit", () => {
    for (const descriptor of terminals) if (!isatty(descriptor)) closeSync(descriptor);
  });
};

const [, , command] = process.argv;
if (["serve", "up", "lock", "elect"].includes(command ?? "")) packageRunner();
// Ignore SIGHUP until `quorate serve` installs its handler. bin/quorate.mjs does this too, but the replicas that
// `quorate up` starts don't run that file.
if (command === "serve") process.on("SIGHUP", () => undefined);
process.on("uncaughtException", (thrown) => void (isUnnamedConnectError(thrown) || end(thrown)));
process.on("unhandledRejection", (reason) => process.exit(sayRejection(reason)));
endWithoutReader();
closeLostTerminalAtExit();
// Imported here, so that a failure to load is reported like any other error.
const { runCommandLine } = await import("./command-line.ts");
process.exitCode = withSignalNumber(await runCommandLine(process.argv.slice(2)));
