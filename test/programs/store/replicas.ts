// Starts and stops the replicas, and checks how each of them ends and what it has when it starts again.
import assert from "node:assert";
import { readdirSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import type { Simulator } from "../../../src/entries/programs.ts";
import { exitFault, exitUnavailable } from "../../../src/tools/errors/exit-code.ts";
import { type BuildName, builds } from "./builds.ts";
import { dataFolder, hostOf, type ReplicaSettings, type ReplicaSizes, startedLine } from "./layout.ts";
import { SyncedLog } from "./synced-log.ts";

const pollMs = 200;

const emptyDataFolder = (): void => {
  for (const name of readdirSync(dataFolder)) rmSync(`${dataFolder}/${name}`, { recursive: true });
};

export class Replicas {
  /** The replicas that should be running. */
  readonly running: Set<number> = new Set();
  readonly #sim: Simulator;
  readonly #build: BuildName;
  readonly #sizes: ReplicaSizes;

  constructor(sim: Simulator, build: BuildName, sizes: ReplicaSizes) {
    this.#sim = sim;
    this.#build = build;
    this.#sizes = sizes;
  }

  async start(id: number): Promise<void> {
    const settings: ReplicaSettings = { ...this.#sizes, build: this.#build, id };
    await this.#sim.start(hostOf(id), { env: { REPLICA: JSON.stringify(settings) } });
    this.running.add(id);
    void this.#supervise(id);
  }

  async stop(id: number): Promise<void> {
    if (this.running.delete(id)) await this.#sim.stop(hostOf(id));
  }

  /** Each round covers one process, from its start to its end. */
  async #supervise(id: number): Promise<void> {
    const [sim, host] = [this.#sim, hostOf(id)];
    let [log, seen] = [new SyncedLog(), 0];
    while (this.running.has(id)) {
      let isUp = true;
      const exited = sim.exited(host).finally(() => {
        isUp = false;
      });
      for (; isUp; await Promise.race([exited, sleep(pollMs)])) {
        const isPaused = sim.faults().some((fault) => fault.kind === "pauses" && fault.host === host && !fault.isOver);
        sim.onDisk(host, () => log.follow(isPaused));
        seen = sim.output(host).length;
      }
      await this.#checkExit(id, (await exited).code);
      const loss = sim.onDisk(host, () => log.loss());
      const printed = await this.#untilStarted(id, seen);
      if (loss !== undefined && this.running.has(id))
        assert.match(printed, /DAMAGE/, `${host} takes part, although it has lost what it had synced: ${loss}`);
      log = new SyncedLog();
    }
  }

  /** Waits for a new process that takes part, and returns the output from `seen` on. */
  async #untilStarted(id: number, seen: number): Promise<string> {
    const [sim, host] = [this.#sim, hostOf(id)];
    const endedAt = sim.output(host).length;
    while (this.running.has(id) && !sim.output(host).includes(startedLine, endedAt)) {
      await sleep(pollMs);
      const code = /exits with (\d+)\n$/.exec(sim.output(host).slice(endedAt))?.[1];
      if (code !== undefined) await this.#checkExit(id, Number(code));
    }
    return sim.output(host).slice(seen);
  }

  /** A supervisor restarts a replica only after a signal or a temporary failure. */
  async #checkExit(id: number, code: number | null): Promise<void> {
    if (code === null || code === exitUnavailable) return;
    const [sim, host] = [this.#sim, hostOf(id)];
    const why = sim.output(host).trimEnd().split("\n").at(-1);
    assert.notEqual(code, exitFault, `${host} has an internal error: ${why}`);
    const isDamaged = sim.faults().some((fault) => fault.kind === "damagedDisks" && fault.host === host);
    assert(isDamaged, `${host} stops, although its disk is undamaged: ${why}`);
    if (!builds[this.#build].repairs) return this.stop(id);
    // Until its first start is complete, a directory has no copy of its identity. The manual says to empty it then.
    assert(!sim.output(host).includes(startedLine), `${host} stops, and does not repair its disk: ${why}`);
    sim.onDisk(host, emptyDataFolder);
  }
}
