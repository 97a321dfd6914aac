import type { KeyValueClient } from "../../../service/client/index.ts";
import { exitInterrupted } from "../../../tools/errors/exit-code.ts";
import { StopRequest } from "../../process/stop-request.ts";
import { type KeyValueFlags, withClient } from "./with-client.ts";

/**
 * The signals that would end this process and that JavaScript can handle. It can't handle faults such as SIGSEGV, the
 * profiler's SIGPROF, or real-time signals.
 */
const endingSignals: readonly NodeJS.Signals[] = [
  ...(["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGBREAK", "SIGUSR2"] as const),
  ...(["SIGALRM", "SIGVTALRM", "SIGXCPU", "SIGABRT", "SIGTRAP", "SIGSYS"] as const),
  ...(process.platform === "linux" ? (["SIGIO", "SIGPWR", "SIGSTKFLT"] as const) : []),
];

/**
 * Runs a command that lasts until Ctrl-C or another stop signal. Such a signal aborts the `signal` that `use` receives,
 * so that the command can release what it holds.
 */
export const untilStopped = async (
  flags: KeyValueFlags,
  use: (client: KeyValueClient, signal: AbortSignal) => Promise<number>,
): Promise<number> => {
  using stop = new StopRequest(endingSignals);
  const stopping = new AbortController();
  void stop.received.then(() => stopping.abort());
  try {
    return await withClient(flags, (client) => use(client, stopping.signal));
  } catch (error) {
    if (stop.isReceived) return exitInterrupted;
    throw error;
  }
};
