import type { NodeId } from "../../../model/index.ts";
import type { HostRecords } from "../directory/host-records.ts";
import { DirectoryRefusedError, type RefusalReason } from "../errors.ts";
import type { FoundingOptions, HostEvent } from "../node-host-options.ts";
import type { DirectoryInfo } from "../transport/directory-info.ts";
import { RepeatSummary } from "../transport/repeat-summary.ts";
import type { DirectoryGate } from "../transport/transport-options.ts";
import type { Hello, Refusal } from "../transport/wire.ts";
import {
  admitsLateVoter,
  type FoundingRecord,
  nextFoundingStep,
  type ReachedVoter,
  restoredPrefix,
} from "./founding.ts";

/** Time for missing voters to respond before a founder chosen by an operator continues without them. */
const missingVotersMs = 3_000;
const checkMs = 1_000;
/** Delay before the operator is notified, since replicas are often started one after the other. */
const reportAfterMs = 30_000;

/** Options of a `FoundingGate`. */
export interface FoundingGateOptions {
  readonly self: NodeId;
  /** The path, for messages. */
  readonly path: string;
  /** The id of the data directory. */
  readonly directory: string;
  readonly records: HostRecords;
  readonly founding: FoundingOptions | undefined;
  /** Members may come back with another directory. */
  readonly admitsForgetful: boolean;
  /** The information in this node's greeting has changed: start new sessions with `peer`, or with all members. */
  readonly greetAgain: (peer?: NodeId) => void;
  /** The cluster is founded, and this node is one of its voters. */
  readonly onFounded: () => void;
  readonly onFailure: (error: Error) => void;
  readonly onEvent: (event: HostEvent) => void;
}

const remedy =
  "If the right directory still exists, for example on a volume that was not mounted, start this replica with it. " +
  "If it is lost, add a replica with a new id and remove this one. If most disks are lost, recover from a survivor. " +
  "See docs/store/operations.md.";

const newDirectoryText = (self: NodeId, path: string, peer: NodeId): string =>
  `replica ${self} has a new data directory, ${path}, but replica ${peer} knows it with another one. ${remedy}`;

const otherDirectoryText = (self: NodeId, peer: NodeId, known: string, actual: string): string =>
  known.startsWith(restoredPrefix) && actual.startsWith(restoredPrefix)
    ? `replicas ${peer} and ${self} were restored with different ids, files or members: restore the one that all others refuse again, with their file and --id`
    : `member ${peer} came back with another disk: it may have forgotten its votes`;

/**
 * Admits members by their data directories. A node with a new directory waits here, without voting, until the cluster
 * is founded. A node whose directory is not the one that the others know is stopped.
 */
export class FoundingGate implements DirectoryGate {
  readonly #options: FoundingGateOptions;
  readonly #reached = new Map<NodeId, ReachedVoter>();
  readonly #reminders = new RepeatSummary<null>(1, () => this.#remind());
  #record: FoundingRecord | null;
  #missing: readonly NodeId[] | null = null;
  #watch: NodeJS.Timeout | null = null;
  #hasWaited = false;
  #isStoring = false;
  #isOver = false;

  constructor(options: FoundingGateOptions) {
    const { records, self, directory, founding } = options;
    this.#options = options;
    this.#record = records.founding(self, directory);
    if (founding !== undefined && this.#record === null && !records.isUsed) this.#missing = founding.voters;
  }

  /** The voters that a node with a new directory waits for; null once it takes part. */
  get missing(): readonly NodeId[] | null {
    return this.#missing;
  }

  /** The voters that the cluster was founded without, and that have not joined since. */
  get late(): readonly NodeId[] {
    const record = this.#record;
    return record?.voters.filter((voter) => !record.directories.has(voter)) ?? [];
  }

  /** Starts to wait if necessary. A node without other voters founds its cluster immediately. */
  async start(): Promise<void> {
    if (this.#missing === null) return;
    await this.#step();
    if (this.#missing === null) return;
    const since = performance.now();
    this.#watch = setInterval(() => {
      const waitedMs = performance.now() - since;
      if (waitedMs > missingVotersMs) this.#hasWaited = true;
      void this.#step();
      const missing = this.#missing ?? [];
      if (waitedMs > reportAfterMs && missing.length > 0) this.#reminders.add(missing.join(), null);
    }, checkMs).unref();
  }

  /** Ends all decisions. */
  stop(): void {
    this.#isOver = true;
    if (this.#watch !== null) clearInterval(this.#watch);
  }

  info(): DirectoryInfo {
    const { records, founding } = this.#options;
    const { boots } = records;
    if (this.#missing !== null) return { boots, state: { kind: "new", founds: founding?.founds === true } };
    return { boots, state: this.#record === null ? { kind: "unrecorded" } : { kind: "founded", ...this.#record } };
  }

  refusalOf({ from, directory, boots }: Hello): Pick<Refusal, "reason" | "message"> | null {
    const { self, records, admitsForgetful } = this.#options;
    if (admitsForgetful) return null;
    const known = records.directoryOf(from);
    if (known !== undefined && known !== directory)
      return { reason: "directory", message: otherDirectoryText(self, from, known, directory) };
    if (!records.isOlderCopy(from, boots)) return null;
    return {
      reason: "older copy",
      message: `member ${from} came back with an older copy of its data directory: it has forgotten its latest votes`,
    };
  }

  sessionOpened({ from, directory, boots, state }: Hello): void {
    if (this.#missing !== null) {
      this.#reached.set(from, { directory, state });
      void this.#step();
      return;
    }
    const { records, self } = this.#options;
    const isLate = this.#record !== null && admitsLateVoter(this.#record, self, from, state);
    // Don't record the directory of a member that is still waiting for the founding. Nothing depends on that directory
    // yet, so the member may lose its disk and come back with another one.
    if (state.kind === "new" && !isLate) return;
    const stored = records.meet(from, directory, boots).then(() => {
      this.#record = records.founding(self, this.#options.directory);
      if (isLate) this.#options.greetAgain(from);
    });
    // The log reports its failure itself.
    stored.catch(() => undefined);
  }

  /** The session with a member has ended. */
  ended(peer: NodeId): void {
    this.#reached.delete(peer);
  }

  refusedBy(peer: NodeId, reason: RefusalReason): void {
    const { self, path, records, founding, admitsForgetful } = this.#options;
    // If members may be Byzantine, a refusal by one of them must not be able to stop this node.
    if (admitsForgetful) return;
    if (reason === "directory" && this.#missing !== null) this.#refuse(peer, "other directory");
    // A replica that joined later does not wait for a founding, but it must not take part without its data either.
    else if (reason === "directory" && founding === undefined && !records.isUsed)
      this.#retire(newDirectoryText(self, path, peer));
    else if (reason === "older copy")
      this.#retire(
        `${path} is an older copy of the data directory of replica ${self}: replica ${peer} has met a newer one. ${remedy}`,
      );
    else if (reason === "removed") this.#options.onEvent({ kind: "removed", peer });
  }

  async #step(): Promise<void> {
    if (this.#missing === null || this.#isStoring || this.#isOver) return;
    const { self, directory, records, founding, onFounded } = this.#options;
    const { voters, founds = false } = founding!;
    const next = nextFoundingStep({
      self,
      directory,
      voters,
      reached: this.#reached,
      founds,
      hasWaited: this.#hasWaited,
    });
    if (next.kind === "refused") return this.#refuse(next.peer, next.why);
    if (next.kind === "wait") {
      this.#missing = next.missing;
      return;
    }
    this.#isStoring = true;
    try {
      await records.found(next.record, self);
    } catch {
      // The log reports its failure itself.
      return;
    }
    if (this.#isOver) return;
    this.#record = next.record;
    this.#missing = null;
    if (this.#watch !== null) clearInterval(this.#watch);
    onFounded();
  }

  #remind(): void {
    const missing = this.#missing ?? [];
    if (missing.length > 0 && !this.#isOver) this.#options.onEvent({ kind: "founding waits", missing });
  }

  #refuse(peer: NodeId, why: "other directory" | "no voter"): void {
    if (this.#isOver) return;
    const { self, path, onFailure } = this.#options;
    this.stop();
    const text =
      why === "no voter"
        ? `replica ${peer} founded the cluster without replica ${self}. To add this replica, set "joins": true in its file and run \`quorate member add ${self}\`.`
        : newDirectoryText(self, path, peer);
    onFailure(new DirectoryRefusedError(text));
  }

  /**
   * Marks this directory as unusable for good. After another start, the other members might not notice that it lacks
   * data.
   */
  #retire(text: string): void {
    if (this.#isOver) return;
    const { records, onFailure } = this.#options;
    this.stop();
    records.retire(text).then(() => onFailure(new DirectoryRefusedError(text)), onFailure);
  }
}
