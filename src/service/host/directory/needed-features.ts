import type { Frame } from "../../../model/index.ts";
import type { SmallFiles } from "../repair/small-files.ts";
import { type DirectoryIdentity, needFeatures, unfinishedRepair } from "./directory-identity.ts";

/** The feature that a release needs to read a stored value; undefined if every release can read it. */
export type FeatureOf = (value: unknown) => string | undefined;

/**
 * The features that the data of a directory needs. An older release would skip values that it cannot read, and its
 * state would diverge from that of other replicas. So a feature is recorded in the directory before the first value
 * that needs it is written.
 */
export class NeededFeatures {
  readonly #files: SmallFiles;
  readonly #directory: string;
  #identity: DirectoryIdentity;
  readonly #featureOf: FeatureOf | undefined;
  readonly #names: Set<string>;
  #isRepairing: boolean;
  #isDue = false;
  #writing: Promise<void> | null = null;

  constructor(files: SmallFiles, directory: string, identity: DirectoryIdentity, featureOf: FeatureOf | undefined) {
    this.#files = files;
    this.#directory = directory;
    this.#identity = identity;
    this.#featureOf = featureOf;
    this.#names = new Set(identity.features);
    this.#isRepairing = this.#names.delete(unfinishedRepair);
  }

  get names(): ReadonlySet<string> {
    return this.#names;
  }

  /**
   * Records whether a repair is unfinished. The directory's list of features includes an unfinished repair, but `names`
   * does not: a repair ends, and peers need not know of it.
   */
  markRepair(isRepairing: boolean): void {
    this.#isDue ||= isRepairing !== this.#isRepairing;
    this.#isRepairing = isRepairing;
  }

  /** Records that the directory has a superblock. From now on, a start treats a missing superblock as damage. */
  markSuperblock(): void {
    if (this.#identity.hasSuperblock === true) return;
    this.#identity = { ...this.#identity, hasSuperblock: true };
    this.#isDue = true;
  }

  /** Checks values that are about to be written. */
  inspect(frame: Frame): void {
    const featureOf = this.#featureOf;
    if (featureOf === undefined) return;
    for (const write of frame) {
      if (write.kind !== "set" && write.kind !== "append") continue;
      const name = featureOf(write.value);
      if (name !== undefined && !this.#names.has(name)) {
        this.#names.add(name);
        this.#isDue = true;
      }
    }
  }

  /** Resolves when the directory lists all features needed so far; null if it already does. Retries after a failure. */
  get pending(): Promise<void> | null {
    if (this.#isDue) this.#writing ??= this.#write();
    return this.#writing;
  }

  async #write(): Promise<void> {
    this.#isDue = false;
    try {
      const names = [...this.#names, ...(this.#isRepairing ? [unfinishedRepair] : [])];
      await needFeatures(this.#files, this.#directory, this.#identity, names);
    } catch (error) {
      this.#isDue = true;
      throw error;
    } finally {
      this.#writing = null;
    }
  }
}
