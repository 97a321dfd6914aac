import { closeSync, openSync } from "node:fs";
import { type Command, Option } from "commander";
import { shellWord } from "../../../service/host/shell-word.ts";
import { ReplicaServer, type ReplicaServerOptions, readReplicaConfiguration } from "../../../service/server/index.ts";
import { logEventsOf, writeLine } from "../../../service/server/log/log-line.ts";
import { addressText } from "../../../service/wire/index.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { exitCodes } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { retentionOption, withRetention } from "../../options/retention-option.ts";
import { StopRequest } from "../../process/stop-request.ts";
import { failureLines } from "../../terminal/say-failure.ts";
import { print } from "../../terminal/terminal.ts";
import { loadService } from "./load-machine.ts";
import { startCommandOf } from "./start-command.ts";

/** Options of `quorate serve`. */
export interface ServeFlags {
  readonly config: string;
  readonly stopOnStdinEnd?: boolean;
  /** For `quorate up`, whose replicas share one terminal. */
  readonly omitRoutineLines?: boolean;
  readonly bootstrap?: boolean;
  readonly retention?: string;
}

/**
 * Whether this process had a terminal that has since been closed. In that case SIGHUP means "stop", not "reload the
 * certificates".
 */
const isTerminalClosed = (hadTerminal: boolean): boolean => {
  if (!hadTerminal) return false;
  try {
    closeSync(openSync("/dev/tty", "r"));
    return false;
  } catch {
    return true;
  }
};

/** Logs an error, and returns its exit code. */
const logFailure = (thrown: unknown): number => {
  const { exitCode, lines } = failureLines(thrown);
  for (const line of lines) writeLine("error", line);
  return exitCode;
};

/** Runs a replica until `stop` is received or it fails. Returns the exit code. */
const runReplica = async (
  options: Pick<ReplicaServerOptions, "configuration" | "service" | "start" | "founds">,
  stop: StopRequest,
  omitsRoutine: boolean,
  onStart: (server: ReplicaServer) => void,
): Promise<number> => {
  const { configuration } = options;
  const starting = new AbortController();
  void stop.received.then(() => starting.abort());
  let onFailure: (error: Error) => void = () => undefined;
  const failed = new Promise<Error>((resolve) => {
    onFailure = resolve;
  });
  try {
    const server = await ReplicaServer.start({
      ...options,
      signal: starting.signal,
      onEvent: logEventsOf(configuration.member, omitsRoutine),
      onFailure,
    });
    if (!omitsRoutine)
      print(
        `replica ${configuration.member} of ${configuration.cluster} serves clients at ${addressText(server.clientAddress)}\n`,
      );
    onStart(server);
    // The exit code tells a supervisor whether a restart can help.
    const exitCode = await Promise.race([stop.received.then(() => 0), failed.then(logFailure)]);
    if (exitCode !== 0)
      writeLine("error", `replica ${configuration.member}: has failed, and exits with code ${exitCode}`);
    await server.close();
    return exitCode;
  } catch (error) {
    return error === starting.signal.reason ? 0 : logFailure(error);
  }
};

/** `quorate serve`: runs one replica until it receives a request to stop. */
const serve = async (flags: ServeFlags): Promise<number> => {
  const { config, retention, bootstrap = false, stopOnStdinEnd = false, omitRoutineLines = false } = flags;
  using stop = new StopRequest(["SIGINT", "SIGTERM"]);
  if (stopOnStdinEnd) stop.watchInput();
  const hadTerminal = process.stdin.isTTY || process.stdout.isTTY;
  let server: ReplicaServer | null = null;
  let isReloadPending = false;
  const onHangUp = (): void => {
    if (isTerminalClosed(hadTerminal)) stop.request();
    else if (server === null) isReloadPending = true;
    else server.reloadCertificates().catch(logFailure);
  };
  process.on("SIGHUP", onHangUp);
  try {
    const configuration = withRetention(readReplicaConfiguration(config), retention);
    if (bootstrap && configuration.pbft !== undefined)
      throw usage("the replicas of a cluster on PBFT do not wait for each other: leave out --bootstrap");
    const service = await loadService(configuration);
    const start = startCommandOf(configuration.file) + (retention ? ` --retention ${shellWord(retention)}` : "");
    // If the reader of the output exits first, the replica must still stop cleanly.
    for (const stream of [process.stdout, process.stderr])
      stream.removeAllListeners("error").on("error", () => undefined);
    return await runReplica({ configuration, service, start, founds: bootstrap }, stop, omitRoutineLines, (started) => {
      server = started;
      if (isReloadPending) onHangUp();
    });
  } finally {
    process.off("SIGHUP", onHangUp);
  }
};

const hasOwnRequest = (word: string): boolean => /^(--config(=|$)|--help$|-h$)/.test(word);

export const declareServe = (command: Command, finish: Finish): void => {
  // This hook runs before commander refuses the missing `--config`, and etcd's flags as unknown.
  command.parent?.hook("preSubcommand", async ({ args }, called) => {
    if (called !== command || args.some(hasOwnRequest)) return;
    const { explainEtcdFlags } = await import("./etcd-flags/explain-flags.ts");
    explainEtcdFlags(args.slice(1), process.env);
  });
  command
    .description(
      "Runs one replica until SIGTERM or SIGINT, which stop it cleanly. SIGHUP reloads the certificates; they are also reloaded when their files change. Given etcd's flags or ETCD_* variables instead of --config, prints the matching configuration and exits with 64.",
    )
    .requiredOption("--config <FILE>", "the configuration file of the replica, such as `quorate up` creates")
    .option("--stop-on-stdin-end", "stop when standard input closes; for programs that start replicas")
    .option("--bootstrap", "start a new cluster without waiting for all voters; only once, on one replica")
    .addOption(retentionOption("overrides the file"))
    .addOption(new Option("--omit-routine-lines").hideHelp())
    .addHelpText("after", exitCodes())
    .action(async (flags) => finish(await serve(flags)));
};
