// An operator who follows docs/reference/members.md and backups.md.
import assert from "node:assert";
import { writeFileSync } from "node:fs";
import type { KeyValueClient } from "../../../src/entries/client.ts";
import type { Simulator } from "../../../src/entries/programs.ts";
import { exitUnavailable } from "../../../src/tools/errors/exit-code.ts";
import { clusterFile, clusterFileText, founders, hostOf, ports, spare } from "./layout.ts";
import type { Replicas } from "./replicas.ts";
import { anyOf, below, eventually } from "./steps.ts";

/** The host on which the operator runs commands. */
export const terminal = "terminal";

export class Operator {
  /** When it last restarted a replica. */
  restartedAtMs: number = Number.NEGATIVE_INFINITY;
  readonly #sim: Simulator;
  readonly #kv: KeyValueClient;
  readonly #replicas: Replicas;
  /** The remaining steps of the replacement; undefined before it begins. Each can be repeated. */
  #replacement: (() => Promise<void>)[] | undefined;
  #snapshots = 0;

  constructor(sim: Simulator, kv: KeyValueClient, replicas: Replicas) {
    this.#sim = sim;
    this.#kv = kv;
    this.#replicas = replicas;
    sim.onDisk(terminal, () => writeFileSync(clusterFile.file, clusterFileText));
  }

  transferLeadership(): Promise<void> {
    return this.#kv.connection.transferLeadership(anyOf([...this.#replicas.running]));
  }

  /** A planned stop. */
  restartReplica(): void {
    this.restartedAtMs = performance.now();
    this.#sim.signal(hostOf(anyOf([...this.#replicas.running])), "SIGTERM");
  }

  async compact(): Promise<void> {
    const { revision } = await this.#kv.range({ prefix: "none" });
    await this.#kv.compact(Math.max(1, revision - below(20)));
  }

  async saveSnapshot(): Promise<void> {
    const file = `/tmp/${this.#snapshots++}.snapshot`;
    if (await this.#command("snapshot", "save", file, "--cluster", clusterFile.file, "--timeout", "5"))
      assert(await this.#command("snapshot", "verify", file));
  }

  /** Begins or continues to replace a founder with the spare. */
  async replaceMember(): Promise<void> {
    this.#replacement ??= this.#stepsToReplace(
      founders.find((id) => !this.#replicas.running.has(id)) ?? anyOf(founders),
    );
    for (; this.#replacement.length > 0; this.#replacement.shift()) await this.#replacement[0]!();
  }

  async finish(): Promise<void> {
    if (this.#replacement !== undefined) await eventually("a member can't be replaced", () => this.replaceMember());
  }

  #stepsToReplace(old: number): (() => Promise<void>)[] {
    const { connection } = this.#kv;
    const host = hostOf(spare);
    return [
      () => this.#replicas.start(spare),
      () => connection.setAddress(spare, { peer: `${host}:${ports.peer}`, client: `${host}:${ports.client}` }),
      () => connection.changeMembers({ learners: [spare] }),
      () => connection.changeMembers({ voters: [spare] }),
      () => connection.changeMembers({ removed: [old] }),
      () => connection.setAddress(old, null),
      () => this.#replicas.stop(old),
    ];
  }

  /** Returns whether the command has succeeded. It may fail only because the cluster is unavailable. */
  async #command(...args: readonly string[]): Promise<boolean> {
    const before = this.#sim.output(terminal).length;
    await this.#sim.start(terminal, { args });
    const { code } = await this.#sim.exited(terminal);
    const printed = this.#sim.output(terminal).slice(before);
    assert(code === 0 || code === exitUnavailable, `quorate ${args.join(" ")} exits with ${code}: ${printed}`);
    return code === 0;
  }
}
