import type { Instance, Message, NodeId, TimerBox } from "../../../model/index.ts";
import type { Fault } from "../faults/fault.ts";
import type { ClientState } from "../scenario/workload.ts";

/** A timer expiry. It is ignored if the timer has been reset or cancelled in the meantime. */
export interface TimerItem {
  readonly kind: "timer";
  readonly node: NodeId;
  readonly incarnation: number;
  readonly box: TimerBox;
  readonly generation: number;
}

/** Sets a timer, and returns its expiry. An earlier expiry may stay on the agenda, but is no longer current. */
export const expiryOf = (time: number, node: NodeId, incarnation: number, box: TimerBox): TimerItem => {
  box.generation++;
  box.due = time;
  return { kind: "timer", node, incarnation, box, generation: box.generation };
};

export const isCurrentExpiry = ({ box, generation }: TimerItem): boolean => box.armed && box.generation === generation;

/** The name of a timer, prefixed with the path of its module: `log.election`. */
export const timerNameOf = ({ instance: { path }, name }: TimerBox): string => (path === "" ? name : `${path}.${name}`);

/** A disk sync completes. */
export interface SyncItem {
  readonly kind: "sync";
  readonly node: NodeId;
  readonly incarnation: number;
  /** The number of most recent frames that this sync leaves unsynced, even if they are due. Default: 0. */
  readonly framesLeft?: number;
}

/** A node has no more input waiting, so it may flush its batches. */
export interface SettleItem {
  readonly kind: "settle";
  readonly node: NodeId;
  readonly incarnation: number;
}

/** Notifies a module that its write is durable. */
export interface NoticeItem {
  readonly kind: "notice";
  readonly node: NodeId;
  readonly incarnation: number;
  readonly instance: Instance;
  readonly name: string;
  readonly args: readonly unknown[];
  readonly cause: number;
}

/** A client makes a call. */
export interface CallItem {
  readonly kind: "call";
  readonly running: ClientState;
  /** Index of the call in the client's script. */
  readonly next: number;
}

/** An event that is scheduled but has not happened yet. */
export type Item =
  | Message
  | TimerItem
  | SyncItem
  | SettleItem
  | NoticeItem
  | CallItem
  | { readonly kind: "begin"; readonly fault: Fault }
  | { readonly kind: "end"; readonly fault: Fault }
  | { readonly kind: "recover" | "leave"; readonly node: NodeId }
  | { readonly kind: "heal" };

/** The event queue of a run. It holds the scheduled items and decides which one is next. Times are microseconds. */
export interface Agenda {
  push(time: number, item: Item): void;
  /**
   * Sets a timer to expire at `time`, replacing its previous expiry. If its delay is a range, `until` is the end of
   * that range; only exhaustive runs use it.
   */
  arm(time: number, until: number, node: NodeId, incarnation: number, box: TimerBox): void;
  /** Whether a popped timer fires now. It does not if it was cancelled or postponed. */
  isDue(timer: TimerItem): boolean;
  /** Removes the next item and advances `now`. Returns undefined if no item is left. */
  pop(): Item | undefined;
  /** Time of the item popped last. */
  readonly now: number;
  readonly size: number;
  /** Time of the next item if it is known in advance, otherwise `now`. */
  readonly nextTime: number;
  /**
   * Whether no item is being held back, so that liveness can be checked. A timed agenda is always idle; an exhaustive
   * one is idle when it holds only timers.
   */
  readonly isIdle: boolean;
}
