import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { builtFile } from "../../../../runners/built-files.ts";
import { CliError } from "../../../../runners/cli-error.ts";
import { exitUnavailable } from "../../../../runners/exit-code.ts";
import type { Belief, MemberStatus } from "../../../../textbook/membership/swim-types.ts";
import type { MemberList } from "./belief-table.ts";
import type { ListChange, ProtocolFlags } from "./member.ts";

interface Running {
  readonly child: ChildProcessWithoutNullStreams;
  readonly closed: Promise<unknown>;
  readonly list: Map<number, Belief>;
}

/** Runs members as child processes, and follows their lists by what they print. */
export class MemberProcesses {
  /** Receives each change of a list. */
  onChange: (change: ListChange) => void = () => undefined;
  readonly #flags: ProtocolFlags;
  readonly #children = new Set<Running>();
  /** By port; null while the member is down. */
  readonly #members = new Map<number, Running | null>();
  #complaint = "";

  constructor(flags: ProtocolFlags) {
    this.#flags = flags;
  }

  get lists(): readonly MemberList[] {
    return [...this.#members].map(([member, running]) => ({ member, list: running && [...running.list.values()] }));
  }

  /** Starts a member, and returns its port. */
  async start(contact?: number, port = 0): Promise<number> {
    const { periodMs, selection } = this.#flags;
    const options = [
      "--port",
      port,
      "--period-ms",
      periodMs,
      "--selection",
      selection,
      "--json",
      "--stop-on-stdin-end",
    ];
    const args = ["swim", "join", ...options, ...(contact === undefined ? [] : [contact])].map(String);
    // The pipe to standard input closes when this process dies, even by SIGKILL, so no member is left behind.
    const child = spawn(process.execPath, [fileURLToPath(builtFile("cli/main.js")), ...args]);
    const running: Running = { child, closed: new Promise((resolve) => child.once("close", resolve)), list: new Map() };
    this.#children.add(running);
    this.#watchForFailure(running);
    let self = 0;
    createInterface(child.stdout).on("line", (line) => {
      const change = JSON.parse(line) as ListChange;
      if (self === 0) this.#members.set(change.self, running);
      self = change.self;
      running.list.set(change.member, [change.member, change.status, change.incarnation]);
      this.onChange(change);
    });
    await this.until("a member has started", () => self !== 0);
    return self;
  }

  /** Ends a member, by SIGKILL or by letting it leave. */
  async end(port: number, how: "kill" | "leave"): Promise<void> {
    const running = this.#members.get(port)!;
    this.#members.set(port, null);
    if (how === "kill") running.child.kill("SIGKILL");
    else running.child.stdin.end();
    await running.closed;
    this.#children.delete(running);
  }

  /** Whether all running members have the same entry for this one, with one of these statuses. */
  agreeOn(port: number, ...statuses: readonly MemberStatus[]): boolean {
    const beliefs = [...this.#members.values()].flatMap((running) =>
      running === null ? [] : [running.list.get(port)],
    );
    return beliefs.every(
      (belief) => belief !== undefined && statuses.includes(belief[1]) && belief[2] === beliefs[0]?.[2],
    );
  }

  /** Waits for a condition, for at most 30 seconds and 100 periods. */
  async until(what: string, isMet: () => boolean): Promise<void> {
    const endMs = performance.now() + 30_000 + 100 * this.#flags.periodMs;
    while (!isMet()) {
      if (this.#complaint !== "") throw new CliError(exitUnavailable, `a member failed: ${this.#complaint}`);
      if (performance.now() > endMs)
        throw new CliError(
          exitUnavailable,
          `timed out waiting until ${what}. If the machine is busy, raise --period-ms.`,
        );
      await sleep(10);
    }
  }

  /** Kills all members. */
  async stop(): Promise<void> {
    for (const { child } of this.#children) child.kill("SIGKILL");
    await Promise.all([...this.#children].map(({ closed }) => closed));
  }

  #watchForFailure({ child }: Running): void {
    let lastLine = "it ended unexpectedly";
    createInterface(child.stderr).on("line", (line) => {
      lastLine = line;
    });
    child.stdin.on("error", () => undefined);
    child.on("error", ({ message }) => {
      lastLine = message;
    });
    child.on("close", () => {
      if (!child.killed && !child.stdin.writableEnded) this.#complaint = lastLine;
    });
  }
}
