import { equal, type NodeId, type TimerBox } from "../../../model/index.ts";
import { type Agenda, expiryOf, type Item, isCurrentExpiry, type TimerItem, timerNameOf } from "../engine/agenda.ts";
import { microseconds } from "../engine/virtual-time.ts";
import type { Call } from "../scenario/scenario.ts";
import type { SavedStep } from "./saved-step.ts";

/** A step of a saved run is not possible with the current code. */
export class StepError extends Error {
  readonly code: "STEP_IMPOSSIBLE" = "STEP_IMPOSSIBLE";
  override readonly name: string = "StepError";
}

/** The names of processes and channels, indexed by id. */
export interface StepNames {
  readonly processes: readonly string[];
  readonly channels: readonly string[];
}

const stepOf = (item: Item, ms: number, names: StepNames): SavedStep => {
  const nameOf = (node: NodeId): string => names.processes[node]!;
  switch (item.kind) {
    case "message":
      return {
        ms,
        step: "receive",
        process: nameOf(item.to),
        from: nameOf(item.from),
        ...(names.channels.length > 1 ? { channel: names.channels[item.channel]! } : {}),
        message: item.body,
        ...(item.keys === null ? {} : { keys: item.keys }),
      };
    case "timer":
      return { ms, step: "timer", process: nameOf(item.node), timer: timerNameOf(item.box), args: item.box.args };
    case "call": {
      const { request, args } = item.running.script.calls[item.next]!;
      return { ms, step: "call", process: nameOf(item.running.node), request, args };
    }
    case "notice":
      return { ms, step: "durable", process: nameOf(item.node), notice: item.name };
    case "sync":
    case "settle":
    case "recover":
    case "leave":
      return { ms, step: item.kind, process: nameOf(item.node) };
    case "begin":
    case "end":
      return { ms, step: item.kind === "begin" ? "fault" : "fault ends", fault: item.fault };
    case "heal":
      return { ms, step: "heal" };
  }
};

/** The client that made a call, and the call as its script has it. */
export interface Caller {
  readonly client: number;
  readonly call: Call;
}

/** Wraps an agenda and appends each event that happens to `steps`. `callers` gets the origin of each call. */
export const recordingSteps = (
  agenda: Agenda,
  names: StepNames,
  steps: SavedStep[],
  callers?: Map<SavedStep, Caller>,
): Agenda => {
  const incarnations = new Map<NodeId, number>();
  let last: Item | undefined;
  const keep = (item: Item): void => {
    const step = stepOf(item, agenda.now / microseconds, names);
    steps.push(step);
    if (item.kind === "call")
      callers?.set(step, { client: item.running.number, call: item.running.script.calls[item.next]! });
  };
  return {
    get now() {
      return agenda.now;
    },
    get size() {
      return agenda.size;
    },
    get nextTime() {
      return agenda.nextTime;
    },
    get isIdle() {
      return agenda.isIdle;
    },
    push: (time, item) => agenda.push(time, item),
    arm(time, until, node, incarnation, box) {
      incarnations.set(node, incarnation);
      agenda.arm(time, until, node, incarnation, box);
    },
    isDue(timer) {
      const isDue = agenda.isDue(timer);
      // Do not record a timer that was set before a crash. It has no effect here, but in a replay its step would fire
      // the new timer of the same name.
      if (isDue && timer.incarnation === incarnations.get(timer.node)) keep(timer);
      return isDue;
    },
    pop() {
      // If the previous call was not made because its process was down or paused, remove its step.
      if (last?.kind === "call" && last.running.next === last.next) steps.pop();
      const item = agenda.pop();
      const isRepeated = item?.kind === "call" && item.running.next !== item.next;
      last = isRepeated ? undefined : item;
      // Timers are recorded in `isDue`, because a popped timer may have been postponed.
      if (item !== undefined && item.kind !== "timer" && !isRepeated) keep(item);
      return item;
    },
  };
};

const withoutTime = ({ ms: _ms, ...step }: SavedStep): object => step;

const kindOf = (message: unknown): unknown =>
  typeof message === "object" && message !== null && "kind" in message ? message.kind : typeof message;

/** Loose match of two deliveries: same sender, receiver and message kind. It tolerates changed or omitted fields. */
const matchesLoosely = (one: SavedStep, other: SavedStep): boolean =>
  one.step === "receive" &&
  other.step === "receive" &&
  one.process === other.process &&
  one.from === other.from &&
  (other.message === undefined || kindOf(one.message) === kindOf(other.message));

/** An item with the time for which it was scheduled. */
export interface Scheduled {
  readonly item: Item;
  readonly timeUs: number;
}

const isAtSameTime = ({ timeUs }: Scheduled, { ms }: SavedStep): boolean => timeUs / microseconds === ms;

/**
 * An agenda that follows a list of steps. For each step it picks the pending item that matches best: an equal item at
 * the same time, else an equal item at any time, else a message of the same kind on the same link. Items that no step
 * selects never happen, so such messages are lost. If the network may duplicate messages, a step may also select a
 * message that was already delivered.
 */
export class ScriptedAgenda implements Agenda {
  /** The steps executed so far. */
  readonly taken: SavedStep[] = [];
  now = 0;
  readonly #steps: readonly SavedStep[];
  readonly #names: StepNames;
  readonly #skips: boolean;
  readonly #duplicates: boolean;
  /** The messages that have arrived and may arrive again. */
  readonly #delivered: Scheduled[] = [];
  #items: Scheduled[] = [];
  #next = 0;

  /** @param skips Skip impossible steps instead of throwing. */
  constructor(steps: readonly SavedStep[], names: StepNames, skips: boolean, duplicates: boolean) {
    this.#duplicates = duplicates;
    this.#steps = steps;
    this.#names = names;
    this.#skips = skips;
  }

  get size(): number {
    return this.#steps.length - this.#next;
  }

  get nextTime(): number {
    return this.now;
  }

  get isIdle(): boolean {
    return this.size === 0;
  }

  /** The items that have not happened, oldest first, each with the step that would take it. */
  get pending(): readonly (Scheduled & { readonly step: SavedStep })[] {
    return this.#items
      .filter(({ item }) => item.kind !== "timer" || this.isDue(item))
      .map((one) => ({ ...one, step: stepOf(one.item, 0, this.#names) }));
  }

  push(time: number, item: Item): void {
    this.#items.push({ item, timeUs: time });
  }

  arm(time: number, _until: number, node: NodeId, incarnation: number, box: TimerBox): void {
    this.push(time, expiryOf(time, node, incarnation, box));
  }

  isDue(timer: TimerItem): boolean {
    return isCurrentExpiry(timer);
  }

  pop(): Item | undefined {
    while (this.#next < this.#steps.length) {
      const step = this.#steps[this.#next++]!;
      const at = this.#find(step);
      if (at >= 0) {
        const planned = this.#items.splice(at, 1)[0]!;
        if (this.#duplicates && planned.item.kind === "message") this.#delivered.push(planned);
        // If the step's time matches the planned time, use the planned time unrounded. A pause may end at a fraction of
        // a microsecond, and a time that is rounded down would still lie inside the pause.
        this.now = Math.max(
          this.now,
          isAtSameTime(planned, step) ? planned.timeUs : Math.round(step.ms * microseconds),
        );
        this.taken.push(step);
        return planned.item;
      }
      if (!this.#skips) throw new StepError(this.#impossibleStepMessage(step));
    }
    return undefined;
  }

  #find(step: SavedStep): number {
    this.#items = this.#items.filter(({ item }) => item.kind !== "timer" || this.isDue(item));
    const possible = this.#items.map(({ item }) => stepOf(item, 0, this.#names));
    // If the step omits `keys` or `channel`, any value matches.
    const wildcards = { ...("keys" in step ? {} : { keys: null }), ...("channel" in step ? {} : { channel: null }) };
    // `equal` depends on the order of fields, so put the optional ones first.
    const compared = (one: SavedStep): object => ({ keys: null, channel: null, ...withoutTime(one), ...wildcards });
    const wanted = compared(step);
    const isSame = (other: SavedStep): boolean => equal(compared(other), wanted);
    const exact = possible.findIndex((other, at) => isAtSameTime(this.#items[at]!, step) && isSame(other));
    if (exact >= 0) return exact;
    // If two timers have the same name, take the later one: the earlier was set before a crash.
    const same = step.step === "timer" ? possible.findLastIndex(isSame) : possible.findIndex(isSame);
    if (same >= 0) return same;
    const copy = step.step === "receive" && this.#delivered.find(({ item }) => isSame(stepOf(item, 0, this.#names)));
    return copy ? this.#items.push(copy) - 1 : possible.findIndex((other) => matchesLoosely(other, step));
  }

  #impossibleStepMessage(step: SavedStep): string {
    const { step: kind, ...details } = withoutTime(step) as { readonly step: string };
    const here = this.#items
      .map(({ item }) => stepOf(item, 0, this.#names))
      .filter((other) => "process" in step && "process" in other && other.process === step.process)
      .map((other) => other.step);
    const instead = here.length === 0 ? "nothing" : [...new Set(here)].join(", ");
    return `step ${this.#next} of the saved run is no longer possible: ${kind} ${JSON.stringify(details)}. Possible at that process: ${instead}. Save the run again, or pass { skips: true } if a change to the protocol removed this step`;
  }
}
