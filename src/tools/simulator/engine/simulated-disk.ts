import { applyFrame, copyImage, type DiskImage, type Frame, type Storage } from "../../../model/index.ts";

/** Number of synced frames that are collected before they are applied to the durable image. */
const syncedFramesMax = 32;

interface PendingFrame {
  readonly frame: Frame;
  readonly position: number;
  readonly readyAt: number;
}

/**
 * A simulated disk. It keeps two images: the one that the node reads, and the one that survives a crash. A frame holds
 * the writes of one step, and stays pending until its sync completes. Frames become durable in order, so a crash loses
 * a suffix of them.
 */
export class SimulatedDisk implements Storage {
  /** The image that the node reads. It includes unsynced writes. */
  seen: DiskImage = new Map();
  #durable: DiskImage = new Map();
  /** Synced frames not yet applied to `#durable`. They are applied lazily, since that image is rarely read. */
  readonly #synced: Frame[] = [];
  #pending: PendingFrame[] = [];
  #lastReadyAt = 0;
  #position = 0;

  get image(): DiskImage {
    return this.seen;
  }

  /** The contents that are guaranteed to survive a crash. */
  get durable(): DiskImage {
    this.#applySynced();
    return this.#durable;
  }

  /** Position of the last durable frame. It is not reset by a crash. */
  get position(): number {
    return this.#position;
  }

  /** Completion time of the last pending sync; null if none is pending. */
  get syncedAt(): number | null {
    return this.#pending.length === 0 ? null : this.#pending[this.#pending.length - 1]!.readyAt;
  }

  /** Number of frames that are written but not yet durable. */
  get unsynced(): number {
    return this.#pending.length;
  }

  /** Queues a frame and returns when it will be durable: at `readyAt`, but never before an earlier frame. */
  write(frame: Frame, position: number, readyAt: number = this.#lastReadyAt): number {
    const at = Math.max(readyAt, this.#lastReadyAt);
    this.#lastReadyAt = at;
    this.#pending.push({ frame, position, readyAt: at });
    return at;
  }

  /** Makes all pending frames durable by `readyAt` at the latest. */
  expedite(readyAt: number): void {
    this.#pending = this.#pending.map((pending) => ({ ...pending, readyAt: Math.min(pending.readyAt, readyAt) }));
    this.#lastReadyAt = Math.min(this.#lastReadyAt, readyAt);
  }

  /** Completes the syncs that are due at `now`, except for the last `framesLeft`, and returns the durable position. */
  sync(now: number, framesLeft = 0): number {
    const pending = this.#pending;
    let done = 0;
    while (done < pending.length - framesLeft && pending[done]!.readyAt <= now) this.#markSynced(pending[done++]!);
    if (done === pending.length) this.#pending = [];
    else if (done > 0) pending.splice(0, done);
    return this.#position;
  }

  /**
   * Simulates a crash. The first `kept` unsynced frames survive, and so do the first `torn` writes of the next frame.
   * All other unsynced writes are lost.
   */
  crash(kept: number, torn: number): void {
    for (const pending of this.#pending.slice(0, kept)) this.#markSynced(pending);
    this.#applySynced();
    const next = this.#pending[kept];
    if (next !== undefined && torn > 0) applyFrame(this.#durable, next.frame.slice(0, torn));
    this.#pending = [];
    this.#lastReadyAt = 0;
    this.seen = copyImage(this.#durable);
  }

  /** The unsynced frame at `index`, counting from the oldest. */
  frameAt(index: number): Frame | undefined {
    return this.#pending[index]?.frame;
  }

  /** Replaces the contents with an earlier copy. The node must be down. */
  restore(copy: DiskImage): void {
    this.erase();
    this.#durable = copy;
    this.seen = copyImage(copy);
  }

  /** Discards all contents. */
  erase(): void {
    this.#durable = new Map();
    this.#synced.length = 0;
    this.#pending = [];
    this.seen = new Map();
  }

  #markSynced({ frame, position }: PendingFrame): void {
    this.#position = position;
    this.#synced.push(frame);
    if (this.#synced.length >= syncedFramesMax) this.#applySynced();
  }

  #applySynced(): void {
    for (const frame of this.#synced) applyFrame(this.#durable, frame);
    this.#synced.length = 0;
  }
}
