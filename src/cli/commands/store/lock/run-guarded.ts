import type { ChildProcess, SpawnOptions } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { setImmediate as nextIteration, setTimeout as sleep } from "node:timers/promises";
import { onAbort } from "../../../../service/host/abort-actions.ts";
import { ProcessTree } from "../../../../tools/child-processes/process-tree.ts";
import { startedProgram } from "../../../../tools/child-processes/start-program.ts";
import { Supervisor } from "../../../../tools/child-processes/supervisor.ts";
import { missing } from "../../../../tools/errors/cli-error.ts";
import { exitCodeOfSignal } from "../../../process/signals.ts";

/**
 * Ctrl-C and service managers signal both this process and the command. This process may see the command exit up to
 * this long before it receives the signal itself.
 */
const signalDelayMsMax = 500;
const suspendingSignals = ["SIGTSTP", "SIGTTIN", "SIGTTOU"] as const;

/** Whether this process has a controlling terminal, whatever its standard input is. */
const hasTerminal = (): boolean => {
  try {
    closeSync(openSync("/dev/tty", "r"));
    return true;
  } catch {
    return false;
  }
};

const start = async ([file, ...args]: readonly string[], options: SpawnOptions): Promise<ChildProcess> => {
  try {
    return await startedProgram(file!, args, options);
  } catch (error) {
    const remedy = process.platform === "win32" ? "use cmd /c …" : "use sh -c '…'";
    const { message, code = message } = error as NodeJS.ErrnoException;
    throw missing(`${JSON.stringify(file)} cannot be started (${code}): name a program, or ${remedy}`);
  }
};

/** Suspends the command whenever this process is suspended, because a suspended process can't renew the lease. */
const suspendTogether = (tree: ProcessTree): Disposable => {
  const suspend = (signal: NodeJS.Signals): void => {
    tree.signal("SIGSTOP");
    process.off(signal, suspend);
    process.kill(process.pid, signal);
    process.on(signal, suspend);
    // Resume the command only after overdue timers have run, so that it gets SIGTERM first if the lock was lost.
    setTimeout(() => tree.signal("SIGCONT"));
  };
  for (const signal of suspendingSignals) process.on(signal, suspend);
  return {
    [Symbol.dispose]() {
      for (const signal of suspendingSignals) process.off(signal, suspend);
    },
  };
};

/** The reasons to stop a command. */
export interface Guards {
  /** Aborted for any reason, a lost lock included. */
  readonly signal: AbortSignal;
  readonly lockLost: AbortSignal;
}

const exitCodeOf = async (child: ChildProcess, tree: ProcessTree, { signal, lockLost }: Guards): Promise<number> => {
  using _suspension = suspendTogether(tree);
  let terminated: Promise<void> | undefined;
  let isInterrupted = false;
  const onInterrupt = (): void => {
    isInterrupted = hasTerminal();
  };
  process.prependOnceListener("SIGINT", onInterrupt);
  const terminate = (): void => {
    // After Ctrl-C, wait before sending SIGTERM. The command has received Ctrl-C too, and SIGTERM would cut its
    // clean-up short.
    terminated ??= isInterrupted ? tree.grace(lockLost).then(() => tree.terminate()) : tree.terminate();
  };
  const forget = onAbort(signal, terminate);
  if (signal.aborted) terminate();
  const [code, killedBy] = (await once(child, "exit")) as [number | null, NodeJS.Signals];
  if (killedBy === "SIGINT") onInterrupt();
  // If a signal killed the command, end its children too: a killed shell script leaves its current child running.
  if (code === null) terminate();
  if (terminated === undefined && tree.signal(0)) {
    await sleep(signalDelayMsMax);
    // Wait for one more turn of the event loop. On a busy machine, the timer may fire before a pending signal is read.
    await nextIteration();
  }
  forget();
  process.off("SIGINT", onInterrupt);
  await terminated;
  return code ?? exitCodeOfSignal(killedBy);
};

/** A command that has exited. */
export interface FinishedCommand {
  readonly exitCode: number;
  /** The processes that it left in the background. */
  readonly tree: ProcessTree;
}

/** Runs a command, and terminates it with its children when the signal is aborted. */
export const runGuarded = async (
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  guards: Guards,
): Promise<FinishedCommand> => {
  guards.signal.throwIfAborted();
  const supervisor = await Supervisor.start();
  const { marker } = supervisor;
  try {
    const child = await start(command, {
      stdio: "inherit",
      // Don't detach if there is a terminal: a detached command can't open /dev/tty, which password prompts need.
      detached: process.platform !== "win32" && !hasTerminal(),
      env: { ...process.env, ...env, [marker]: "1" },
    });
    supervisor.watch(child.pid!);
    const tree = new ProcessTree(child.pid!, marker);
    return { exitCode: await exitCodeOf(child, tree, guards), tree };
  } finally {
    supervisor.release();
  }
};
