import type { ClockKind, Delay, Signed } from "../contract/module.ts";
import type { FileStore } from "../files/file-store.ts";
import type { Frame } from "./disk-image.ts";
import type { TimerBox } from "./instance.ts";

/** What the runtime requires from a host. The simulator, the explorer and the TCP host each implement it. */
export interface NodeHost {
  /** All writes of a step. The host advances the gate to `position` once they are durable. */
  write(frame: Frame, position: number): void;
  /** Lets the timer fire after the delay. Replaces an earlier setting. */
  arm(box: TimerBox, delay: Delay): void;
  /** The timer must not fire any more, even if it is due. Also called for timers that were never set. */
  disarm(box: TimerBox): void;
  /** A module wants a notification when no more input is available: call `settle` then. */
  wantSettled(): void;
  /** Milliseconds on one of the two clocks of this computer. */
  clock(which: ClockKind): number;
  /** A random number from 0 to below - 1. Path and name say what it is drawn for. */
  random(path: string, name: string, below: number): number;
  /** Signs with the key of this node, or symbolically. */
  sign(body: unknown): Signed<unknown>;
  /** Whether the named signer signed it. */
  verify(signed: Signed<unknown>): boolean;
  /** The node's files, if the host keeps any. */
  readonly files?: (() => FileStore | undefined) | undefined;
  /** Absent if notes aren't recorded. Then no text is created. */
  readonly note?: ((path: string, text: string, detail: readonly unknown[]) => void) | undefined;
  /** A rare path was taken. Absent if marks aren't counted. */
  readonly mark?: ((module: string, name: string) => void) | undefined;
  /** Receives every request and indication at every port inside the node. Absent if they aren't recorded. */
  readonly observe?:
    | ((kind: "request" | "indication", path: string, name: string, args: readonly unknown[]) => void)
    | undefined;
}
