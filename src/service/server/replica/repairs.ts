import { existsSync } from "node:fs";
import { join } from "node:path";
import type { FileDamage } from "../../../model/files/file-store.ts";
import { damageIn } from "../../host/errors.ts";
import type { HostEvent } from "../../host/index.ts";
import type { RepairOptions } from "../../host/repair/repair-options.ts";
import { superblockNames } from "../../host/repair/superblock-format.ts";
import type { ReplicaEvent } from "./replica-event.ts";

/** A disk that causes more restarts than this within a minute needs an operator. */
const restartsMax = 10;
const restartWindowMs = 60_000;

type Restart = Extract<ReplicaEvent, { kind: "restarts for repair" }>;

/** What a replica remembers of damage across its incarnations within one process. */
export class Repairs {
  /** The number of findings since the process started. */
  damageFound = 0;
  /** The replica has reported damage or a repair, but not yet that the repair is complete. */
  isUnfinished = false;
  readonly #directory: string;
  /** The files whose damage has caused a restart, until the repair is complete. */
  readonly #knownFiles = new Set<string>();
  #next: Pick<RepairOptions, "damage"> = {};
  #restartsAtMs: readonly number[] = [];

  constructor(directory: string) {
    this.#directory = directory;
  }

  /**
   * Takes note of an event, and returns whether to report it. After a restart for a repair, the next incarnation finds
   * the same damage again, which is not a new finding.
   */
  note(event: HostEvent | ReplicaEvent): boolean {
    if (event.kind === "repairing") {
      this.isUnfinished = event.repair !== null;
      if (!this.isUnfinished) this.#knownFiles.clear();
    }
    if (event.kind !== "disk damaged" && event.kind !== "restarts for repair") return true;
    const file = event.file ?? event.finding;
    const isKnown = this.#knownFiles.has(file);
    if (!isKnown) this.damageFound++;
    this.isUnfinished = true;
    if (event.kind === "disk damaged") return !isKnown || event.source === "none";
    this.#knownFiles.add(file);
    return true;
  }

  /** The options of the next incarnation's host. */
  takeOptions(): RepairOptions {
    const next = this.#next;
    this.#next = {};
    const onDamage = (damage: FileDamage): void => {
      this.#next = { damage };
    };
    return { ...next, onDamage };
  }

  /** The event for an error that has ended an incarnation, if the next one may repair the damage; otherwise null. */
  restartFor(error: Error): Restart | null {
    const damage = damageIn(error, this.#directory);
    // Restart only if the directory still has its identity. Without it, a single replica would start as a new, empty
    // cluster.
    const isThere = ["replica.json", ...superblockNames].some((name) => existsSync(join(this.#directory, name)));
    const now = performance.now();
    this.#restartsAtMs = [...this.#restartsAtMs.filter((atMs) => now - atMs < restartWindowMs), now];
    if (damage === null || !isThere || this.#restartsAtMs.length > restartsMax) return null;
    // A failed read has no field for its file.
    if (damage !== error) return { kind: "restarts for repair", finding: error.message };
    return { kind: "restarts for repair", finding: damage.finding!, file: damage.file };
  }
}
