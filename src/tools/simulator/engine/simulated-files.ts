import type { FileDamage, FileStore } from "../../../model/files/file-store.ts";
import { extended, type GrowingBytes, noBytes, sliceOfBytes } from "../../../model/files/growing-bytes.ts";
import type { SimulatedSpace } from "./simulated-space.ts";

/** Files by name. */
export type FilesImage = ReadonlyMap<string, GrowingBytes>;

/** What `SimulatedFiles` needs from its node and from the run. */
export interface FilesSite {
  readonly defects: { readonly diskFull: boolean; readonly diskSlowdown: number; readonly hasBadReads: boolean };
  readonly space?: SimulatedSpace | undefined;
  readonly syncUsMax: number;
  nowUs(): number;
  draw(name: string, count: number, alternatives: number): number;
  strike(fault: string): void;
  /** Reports a violation by the protocol. */
  blame(predicate: string): void;
  /** Crashes the node at the end of the current step. The step's writes and messages are discarded. */
  halt(): void;
}

interface Sync {
  readonly number: number;
  readonly image: FilesImage;
  readonly startUs: number;
  readonly durationUs: number;
}

/**
 * The longest sync of files, as a multiple of the longest sync of the log. Files are synced less often, and take
 * longer.
 */
const syncFactor = 4;

const whole = (bytes: Uint8Array): GrowingBytes => ({ bytes, length: bytes.length });

/**
 * The files of a simulated node. In a crash, each file that has changed since the last sync ends up in one of three
 * states: as it was at that sync, fully up to date, or torn. A torn file is cut somewhere between those two versions,
 * and may end with garbage.
 */
export class SimulatedFiles implements FileStore {
  /** The block size is small, so that even short runs cross many block boundaries. */
  readonly blockBytes = 16;
  readonly #site: FilesSite;
  #seen = new Map<string, GrowingBytes>();
  #durable: FilesImage = new Map();
  #pending: Sync[] = [];
  #synced = 0;
  #syncs = 0;
  #draws = 0;
  /** For each file that a fault has damaged, the offset of the damage. */
  readonly #spoiled = new Map<string, number>();
  damage: FileDamage | null = null;

  constructor(site: FilesSite) {
    this.#site = site;
  }

  get space(): SimulatedSpace | undefined {
    return this.#site.space;
  }

  get bytes(): number {
    let bytes = 0;
    for (const { length } of this.#seen.values()) bytes += length;
    return bytes;
  }

  get synced(): number {
    this.#completeSyncs();
    return this.#synced;
  }

  get isBacklogged(): boolean {
    return this.#site.defects.diskFull && this.#seen.size > 0;
  }

  /** The contents that are guaranteed to survive a crash. */
  get durable(): FilesImage {
    this.#completeSyncs();
    return this.#durable;
  }

  names(): readonly string[] {
    return [...this.#seen.keys()];
  }

  lengthOf(name: string): number {
    return this.#seen.get(name)?.length ?? 0;
  }

  append(name: string, bytes: Uint8Array): void {
    this.#seen.set(name, extended(this.#seen.get(name) ?? noBytes(), bytes));
  }

  read(name: string, offset: number, length: number): Uint8Array {
    const bytes = sliceOfBytes(this.#seen.get(name) ?? noBytes(), offset, length);
    if (!this.#site.defects.hasBadReads || bytes.length === 0) return bytes;
    if (this.#draw("bad read", 2) === 0) this.#fail("failed read");
    const bit = this.#draw("flipped bit", 8 * bytes.length);
    bytes[bit >>> 3]! ^= 1 << (bit & 7);
    return bytes;
  }

  truncate(name: string, length: number): void {
    this.#seen.set(name, whole(sliceOfBytes(this.#seen.get(name)!, 0, length)));
    this.#forgetDamage(name, length);
  }

  remove(name: string): void {
    this.#seen.delete(name);
    this.#forgetDamage(name, 0);
  }

  /** Whether some file still has damage from an injected fault. */
  get isSpoiled(): boolean {
    return this.#spoiled.size > 0;
  }

  flipBit(): void {
    const [name, offset] = this.#drawPlace("flipped bit");
    const versions = [this.#seen, this.#durable, ...this.#pending.map(({ image }) => image)].map((image) =>
      image.get(name),
    );
    // Compute the new byte once and assign it. Versions of a file may share a buffer, so flipping the bit in each
    // version could flip it back.
    const flipped = this.#seen.get(name)!.bytes[offset]! ^ 1;
    for (const version of versions)
      if (version !== undefined && offset < version.length) version.bytes[offset] = flipped;
  }

  /** Truncates a file or, if `isRemoved` is set, deletes it. The node must be down. */
  shorten(isRemoved: boolean): void {
    if (this.#seen.size === 0) return;
    const [name, offset] = this.#drawPlace(isRemoved ? "lost file" : "cut file");
    const left = new Map(this.#seen).set(name, { ...this.#seen.get(name)!, length: offset });
    if (isRemoved) left.delete(name);
    this.restore(left);
  }

  /**
   * Looks for a flipped bit that no read has detected yet, as a background scan would. Returns whether it found one.
   */
  scan(): boolean {
    const found = [...this.#spoiled].find(([name, offset]) => offset < this.lengthOf(name));
    if (found === undefined || this.damage !== null) return false;
    this.damage = { name: found[0], offset: found[1], isRepeated: false };
    return true;
  }

  sync(): number {
    const durationUs = (this.#draw("sync of files", 64) / 64) * syncFactor * this.#site.syncUsMax;
    this.#pending.push({ number: ++this.#syncs, image: new Map(this.#seen), startUs: this.#site.nowUs(), durationUs });
    return this.#syncs;
  }

  /**
   * Called when the protocol finds a file damaged. If no injected fault explains the damage, the protocol itself has
   * lost the bytes, which is reported as a violation.
   */
  damaged(name: string, offset: number): never {
    if (this.#spoiled.has(name)) this.damage = { name, offset, isRepeated: this.damage !== null };
    else if (!this.#site.defects.hasBadReads)
      this.#site.blame(`relies on byte ${offset} of file ${name}, which is lost`);
    return this.#fail("damage detected");
  }

  /**
   * A log that has lost writes may refer to files that were removed since. The node's disk then stays damaged after the
   * log is repaired, until those files are replaced.
   */
  reportDamage(name: string, offset: number): void {
    this.#spoiled.getOrInsert(name, offset);
  }

  crash(): void {
    const { durable } = this;
    const left = new Map<string, GrowingBytes>();
    for (const name of new Set([...durable.keys(), ...this.#seen.keys()])) {
      const content = this.#afterCrash(durable.get(name), this.#seen.get(name));
      if (content !== undefined) left.set(name, content);
    }
    this.restore(left);
  }

  /** Replaces the contents. The node must be down. */
  restore(image: FilesImage): void {
    // Leave out each buffer's spare capacity, because other versions of the file may share it.
    this.#seen = new Map([...image].map(([name, content]) => [name, whole(sliceOfBytes(content, 0, content.length))]));
    this.#durable = new Map(this.#seen);
    this.#pending = [];
  }

  #drawPlace(fault: string): readonly [name: string, offset: number] {
    const names = this.names();
    const name = names[this.#draw("damaged file", names.length)]!;
    const offset = this.#draw("damaged byte", this.lengthOf(name));
    this.#site.strike(fault);
    this.#spoiled.set(name, Math.min(offset, this.#spoiled.get(name) ?? offset));
    return [name, offset];
  }

  #forgetDamage(name: string, from: number): void {
    if ((this.#spoiled.get(name) ?? -1) >= from) this.#spoiled.delete(name);
    if (this.damage?.name === name && this.damage.offset >= from) this.damage = null;
  }

  #afterCrash(durable: GrowingBytes | undefined, seen: GrowingBytes | undefined): GrowingBytes | undefined {
    if (durable === seen) return seen;
    const fate = this.#draw("fate of a file", seen === undefined ? 2 : 4);
    if (fate === 0) return seen;
    this.#site.strike(fate === 1 ? "file set back" : "file torn");
    if (fate === 1) return durable;
    const { bytes, length } = seen!;
    let safe = 0;
    while (safe < Math.min(length, durable?.length ?? 0) && bytes[safe] === durable!.bytes[safe]) safe++;
    const torn = bytes.slice(0, length);
    const cut = safe + this.#draw("tear", length - safe + 1);
    return whole(fate === 2 ? torn.slice(0, cut) : torn.fill(0xa5, cut));
  }

  #completeSyncs(): void {
    const { diskFull, diskSlowdown } = this.#site.defects;
    while (this.#pending.length > 0 && !diskFull) {
      const next = this.#pending[0]!;
      if (this.#site.nowUs() < next.startUs + next.durationUs * diskSlowdown) return;
      if (this.space?.writeFiles() === false) return;
      this.#durable = next.image;
      this.#synced = next.number;
      this.#pending.shift();
    }
  }

  #draw(name: string, alternatives: number): number {
    return alternatives <= 1 ? 0 : this.#site.draw(name, this.#draws++, alternatives);
  }

  #fail(what: string): never {
    this.#site.strike(what);
    this.#site.halt();
    throw Object.assign(new Error(`the storage has failed: ${what}`), { code: "STORAGE_FAILED" });
  }
}
