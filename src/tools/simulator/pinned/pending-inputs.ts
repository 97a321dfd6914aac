import { equal, type Message, type NodeId, type TimerBox } from "../../../model/index.ts";
import type { CallItem, Item, SyncItem } from "../engine/agenda.ts";
import { microseconds } from "../engine/virtual-time.ts";
import type { Fault } from "../faults/fault.ts";
import { kindOf } from "../harsh/message-kind.ts";
import type { Likeness, PinnedStep } from "./pinned-schedule.ts";

/** A timer that is set. */
export interface SetTimer {
  readonly kind: "timer";
  readonly node: NodeId;
  readonly incarnation: number;
  readonly box: TimerBox;
}

/** A pending input (a message, timer, call or sync) that matches a step of the schedule. */
export interface Match {
  /**
   * The earliest time at which the input can happen, given the timer's duration, the shortest message delay or the
   * client's script.
   */
  readonly earliestUs: number;
  /** The fields to update in the step, so that it identifies exactly this input. */
  readonly exact: Partial<Pick<PinnedStep, "id" | "like">>;
  /**
   * Consumes the input, and returns the item to put on the agenda. Returns null if the step causes no event, like
   * `delay sync`.
   */
  readonly take: (atUs: number) => Item | SetTimer | null;
}

interface Waiting<T> {
  readonly item: T;
  readonly id: number;
  readonly sinceUs: number;
  readonly earliestUs: number;
}

interface WaitingMessage extends Waiting<Message> {
  readonly kind: number;
  deliveries: number;
}

/** The inputs of one node that no step has taken yet. */
interface Inbox {
  readonly messages: WaitingMessage[];
  readonly timers: Map<TimerBox, Waiting<SetTimer>>;
  /** By client. */
  readonly calls: Map<number, Waiting<CallItem>>;
  /** The syncs that wait for a `sync` step. Null unless a `delay sync` step is in effect. */
  syncs: { readonly item: SyncItem; readonly earliestUs: number }[] | null;
  timersSet: number;
  incarnation: number;
  isCrashed: boolean;
}

/**
 * Two times at most this far apart count as equal, because pinning moves steps by a few microseconds to keep their
 * order.
 */
const toleranceUs = 50;

/**
 * Chooses the pending input that best matches a step. It prefers an input that was created at the expected time, then
 * one with the expected content, and then the one nearest in time.
 */
const closest = <W extends Waiting<unknown>>(all: readonly W[], atUs: number, isSame: (one: W) => boolean) => {
  if (all.length < 2) return all[0];
  const ranked = all.map((one) => {
    const offUs = Math.abs(one.sinceUs - atUs);
    return { one, offUs, rank: (offUs <= toleranceUs ? 0 : 2) + (isSame(one) ? 0 : 1) };
  });
  return ranked.reduce((a, b) => ((b.rank - a.rank || b.offUs - a.offUs) < 0 ? b : a)).one;
};

const messageLike = (all: readonly WaitingMessage[], { message, sentUs, isCopy }: Likeness & { kind: "deliver" }) => {
  const kind = kindOf(message);
  const similar = all.filter(
    (one) => one.kind === kind && one.item.from === message.from && one.deliveries <= (isCopy ? 1 : 0),
  );
  return closest(similar, sentUs, ({ item }) => equal(item.keys, message.keys) && equal(item.body, message.body));
};

const timerLike = (all: readonly Waiting<SetTimer>[], { box, setUs }: Likeness & { kind: "timer" }) => {
  const sameKey = all.filter(({ item }) => item.box.key === box.key);
  const similar = sameKey.length > 0 ? sameKey : all.filter(({ item }) => item.box.name === box.name);
  return closest(similar, setUs, () => true);
};

const matchMessage = ({ messages }: Inbox, { id, like }: PinnedStep): Match | undefined => {
  const found =
    like?.kind === "deliver"
      ? messageLike(messages, like)
      : messages.find((one) => one.id === id && one.deliveries < 2);
  if (found === undefined) return undefined;
  const { item: message, sinceUs: sentUs, earliestUs, deliveries } = found;
  const take = (): Item => {
    found.deliveries++;
    return message;
  };
  return {
    earliestUs,
    exact: { id: found.id, like: { kind: "deliver", message, sentUs, isCopy: deliveries > 0 } },
    take,
  };
};

const matchTimer = ({ timers, incarnation }: Inbox, { id, like }: PinnedStep): Match | undefined => {
  for (const [box, { item }] of timers) if (!box.armed || item.incarnation < incarnation) timers.delete(box);
  const all = [...timers.values()];
  const found = like?.kind === "timer" ? timerLike(all, like) : all.find((one) => one.id === id);
  if (found === undefined) return undefined;
  const { item, sinceUs: setUs, earliestUs } = found;
  const take = (): SetTimer => {
    timers.delete(item.box);
    return item;
  };
  return { earliestUs, exact: { id: found.id, like: { kind: "timer", box: item.box, setUs } }, take };
};

const matchCall = ({ calls }: Inbox, { id }: PinnedStep): Match | undefined => {
  const found = calls.get(id);
  if (found === undefined) return undefined;
  const { item, earliestUs } = found;
  const take = (): Item => {
    calls.delete(id);
    return item;
  };
  return { earliestUs, exact: { like: { kind: "call", origin: item.running.origins[item.next]! } }, take };
};

const atAnyTime = (take: Match["take"]): Match => ({ earliestUs: -1, exact: {}, take });

const begin = (fault: Fault): Item => ({ kind: "begin", fault });

/**
 * Converts a crash step to a fault. A later `recover` step performs the recovery, but the fault still includes
 * `recoverAt`, because `saveRun` needs it.
 */
const crashOf = (crash: PinnedStep, atUs: number, steps: readonly PinnedStep[]): Fault => {
  const { node, id: outputs } = crash;
  const recovery = steps.slice(steps.indexOf(crash)).find((step) => step.kind === "recover" && step.node === node);
  return {
    kind: "crash",
    at: atUs / microseconds,
    node,
    ...(outputs === 0 ? {} : { outputs }),
    ...(recovery && { recoverAt: recovery.atUs / microseconds }),
  };
};

/** Holds the messages, timers, calls and syncs of a pinned run until a step takes them. */
export class PendingInputs {
  readonly #inboxes: readonly Inbox[];
  readonly #steps: readonly PinnedStep[];

  constructor(processes: number, steps: readonly PinnedStep[]) {
    this.#steps = steps;
    this.#inboxes = Array.from({ length: processes }, () => ({
      messages: [],
      timers: new Map(),
      calls: new Map(),
      syncs: null,
      timersSet: 0,
      incarnation: 0,
      isCrashed: false,
    }));
  }

  /** Holds an item back if it may happen only when a step takes it. Returns whether the item was held. */
  holds(item: Item, sinceUs: number, earliestUs: number): boolean {
    switch (item.kind) {
      case "message": {
        const { messages } = this.#inboxes[item.to]!;
        // Messages from a node to itself are not held. Neither is a second item for the same message, which is a
        // duplicate that an edit requested.
        if (item.from === item.to || messages.at(-1)?.item === item) return false;
        const id = item.order * this.#inboxes.length + item.from;
        messages.push({ item, id, sinceUs, earliestUs, kind: kindOf(item), deliveries: 0 });
        return true;
      }
      case "call": {
        const { node, number: id } = item.running;
        this.#inboxes[node]!.calls.set(id, { item, id, sinceUs, earliestUs });
        return true;
      }
      case "sync":
        return this.#inboxes[item.node]!.syncs?.push({ item, earliestUs }) !== undefined;
      case "recover":
        return this.#inboxes[item.node]!.isCrashed;
      default:
        return false;
    }
  }

  /** Holds a timer back until a step takes it. This replaces any earlier expiry of the same timer. */
  holdTimer(item: SetTimer, sinceUs: number, earliestUs: number): void {
    const inbox = this.#inboxes[item.node]!;
    inbox.incarnation = item.incarnation;
    inbox.timers.set(item.box, { item, id: inbox.timersSet++, sinceUs, earliestUs });
  }

  /** The input for a step; undefined if there is none. */
  match(step: PinnedStep): Match | undefined {
    const { kind, node, id } = step;
    const inbox = this.#inboxes[node]!;
    switch (kind) {
      case "deliver":
        return matchMessage(inbox, step);
      case "timer":
        return matchTimer(inbox, step);
      case "call":
        return matchCall(inbox, step);
      case "crash":
        return atAnyTime((atUs) => {
          inbox.isCrashed = true;
          return begin(crashOf(step, atUs, this.#steps));
        });
      case "recover":
        if (!inbox.isCrashed) return undefined;
        return atAnyTime(() => {
          inbox.isCrashed = false;
          inbox.syncs = null;
          return { kind, node };
        });
      case "clock step":
        return atAnyTime((atUs) => begin({ kind: "clock-step", at: atUs / microseconds, node, byMs: id }));
      case "delay sync":
        return atAnyTime(() => {
          inbox.syncs ??= [];
          return null;
        });
      case "sync":
        return this.#matchSync(inbox, id);
    }
  }

  #matchSync(inbox: Inbox, framesLeft: number): Match | undefined {
    const last = inbox.syncs?.at(-1);
    if (last === undefined) return undefined;
    if (framesLeft > 0) return atAnyTime(() => ({ ...last.item, framesLeft }));
    const take = (): Item => {
      inbox.syncs = null;
      return last.item;
    };
    return { earliestUs: last.earliestUs, exact: {}, take };
  }
}
