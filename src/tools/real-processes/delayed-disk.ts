import type { DiskImage, Frame } from "../../model/index.ts";
import { FrameLog } from "../../service/host/bare/frame-log.ts";

interface Unsynced {
  readonly frame: Frame;
  readonly position: number;
  readonly dueUs: number;
}

/**
 * The log file of a process. Written data survives SIGKILL even without a sync. So to imitate a power failure, a frame
 * stays in memory for as long as the scenario's disk takes to write it, and a crash during that time loses the frame.
 */
export class DelayedDisk {
  readonly #log: FrameLog;
  readonly #unsynced: Unsynced[] = [];

  constructor(path: string) {
    // Only `writeDurably` is used, which needs no callbacks.
    this.#log = new FrameLog(
      path,
      () => undefined,
      () => undefined,
    );
  }

  get image(): DiskImage {
    return this.#log.image;
  }

  get unsyncedFrames(): number {
    return this.#unsynced.length;
  }

  /** Adds a frame, and returns the time at which it is due. Frames become due in order. */
  add(frame: Frame, position: number, earliestUs: number): number {
    const dueUs = Math.max(earliestUs, this.#unsynced.at(-1)?.dueUs ?? 0);
    this.#unsynced.push({ frame, position, dueUs });
    return dueUs;
  }

  /** Writes and syncs the frames that are due. Returns the position of the last, if there is any. */
  sync(timeUs: number): number | undefined {
    const due = this.#unsynced.splice(0, this.#unsynced.findLastIndex(({ dueUs }) => dueUs <= timeUs) + 1);
    if (due.length > 0) this.#log.writeDurably(due.flatMap(({ frame }) => frame));
    return due.at(-1)?.position;
  }

  close(): void {
    this.#log.close();
  }
}
