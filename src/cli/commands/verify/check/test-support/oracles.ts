/*
 * Generates correct histories, and decides by brute force whether a changed one is still correct.
 */

import { type Call, type Draw, pick, type ReferenceObject, type Request, subsetsOf } from "./reference-objects.ts";

export const textOf = (value: unknown): string =>
  JSON.stringify(value, (_name, part) => (typeof part === "bigint" ? `${part}n` : part)) ?? "undefined";

const clients = 3;

/** What makes a history harder to check. */
export interface Conditions {
  /** Whether updates use only two values. */
  readonly repeats: boolean;
  /** How many of every eight calls time out. */
  readonly timeouts: number;
  /** The number of calls. By default there are few enough for an oracle. */
  readonly length?: number;
}

const outcomeOf = (draw: Draw, { timeouts }: Conditions): Call["outcome"] => {
  const lot = draw(8);
  return lot < timeouts ? "info" : lot === timeouts ? "fail" : "ok";
};

/** Runs clients against an object. Some calls fail, and some time out with or without an effect, even a late one. */
export const correctHistory = (
  object: ReferenceObject,
  draw: Draw,
  length: number,
  conditions: Conditions,
): readonly Call[] => {
  let [state] = object.starts;
  const calls: { -readonly [Field in keyof Call]: Call[Field] }[] = [];
  const pending = new Map<number, { readonly call: (typeof calls)[number]; hasRun: boolean }>();
  const late: Call[] = [];
  const apply = (request: Request, process: number): unknown => {
    const [after, answer] = pick(draw, object.run(state as never, request, process));
    state = after;
    return answer;
  };
  let now = 0;
  while (calls.length < length || pending.size > 0) {
    const process = draw(clients);
    const own = pending.get(process);
    if (late.length > 0 && draw(6) === 0) apply(late[0]!, late.shift()!.process);
    if (own === undefined) {
      if (calls.length === length) continue;
      const outcome = outcomeOf(draw, conditions);
      calls.push({
        process,
        ...object.request(draw, conditions.repeats ? 1 + draw(2) : calls.length + 1),
        outcome,
        answer: undefined,
        start: ++now,
        end: 0,
      });
      pending.set(process, { call: calls.at(-1)!, hasRun: false });
    } else if (own.hasRun) {
      own.call.end = ++now;
      pending.delete(process);
    } else {
      own.hasRun = true;
      if (own.call.outcome === "ok") own.call.answer = apply(own.call, process);
      // A poll that timed out never takes effect late: its client has closed the old connection before it continues.
      else if (own.call.outcome === "info" && own.call.f !== "poll") late.push(own.call);
    }
  }
  if (object.last === undefined) return calls;
  return [
    ...calls,
    {
      process: clients,
      ...object.last,
      outcome: "ok",
      answer: apply(object.last, clients),
      start: now + 1,
      end: now + 2,
    },
  ];
};

/** Which calls must precede which. */
export type Order = (first: Call, second: Call) => boolean;

export const realTime: Order = (first, second) => first.end < second.start;
export const programOrder: Order = (first, second) => first.process === second.process && first.end < second.start;
export const anyOrder: Order = () => false;

/** Tries every order of the answered calls and any of those that timed out. */
export const hasOrder = (object: ReferenceObject, history: readonly Call[], before: Order): boolean => {
  const failed = new Set<string>();
  const search = (state: unknown, left: readonly Call[]): boolean => {
    if (left.every(({ outcome }) => outcome === "info")) return true;
    const place = textOf([state, left.map(({ start }) => start)]);
    if (failed.has(place)) return false;
    failed.add(place);
    return left.some((call) => {
      if (left.some((other) => other.outcome === "ok" && before(other, call))) return false;
      const rest = left.filter((other) => other !== call);
      const outcomes = object.run(state as never, call, call.process);
      return outcomes.some(
        ([after, answer]) => (call.outcome === "info" || textOf(answer) === textOf(call.answer)) && search(after, rest),
      );
    });
  };
  return object.starts.some((state) =>
    search(
      state,
      history.filter(({ outcome }) => outcome !== "fail"),
    ),
  );
};

/** What a replica returns after some updates: their sum, or their set. */
export type Merge = (updates: readonly Call[]) => unknown;

export const asSet: Merge = (updates) =>
  [...new Set(updates.map(({ argument }) => argument as number))].sort((a, b) => a - b);
export const asSum: Merge = (updates) =>
  updates.reduce((sum, { argument }) => sum + Math.round(10 * (argument as number)), 0) / 10;

/** Replicas that converge: each read sees some of the updates so far, and the final reads see all that took effect. */
export const convergingHistory = (
  merge: Merge,
  update: (draw: Draw, serial: number) => Request,
  draw: Draw,
  { repeats, timeouts, length = 9 }: Conditions,
): readonly Call[] => {
  const calls: Call[] = [];
  const applied: Call[] = [];
  for (let serial = 1; serial <= length; serial++) {
    const isFinal = serial > length - clients;
    const base = { process: serial % clients, answer: undefined, start: 2 * serial, end: 2 * serial + 1 };
    if (isFinal || draw(3) === 0) {
      const answer = merge(applied.filter(() => isFinal || draw(2) === 0));
      calls.push({ ...base, f: "read", argument: null, outcome: "ok", answer, isFinal });
      continue;
    }
    const call = {
      ...base,
      ...update(draw, repeats ? 1 + draw(2) : serial),
      outcome: outcomeOf(draw, { repeats, timeouts: timeouts + 2 }),
    };
    calls.push(call);
    if (call.outcome === "ok" || (call.outcome === "info" && draw(2) === 0)) applied.push(call);
  }
  return calls;
};

/**
 * Whether some subset of the timed-out updates, together with the acknowledged ones, explains the reads. A final read
 * must see all of these updates, and an earlier read any subset of those that began before it returned.
 */
export const converges = (merge: Merge, history: readonly Call[]): boolean => {
  const updates = history.filter(({ f }) => f !== "read");
  return subsetsOf(updates.filter(({ outcome }) => outcome === "info")).some((some) => {
    const applied = [...updates.filter(({ outcome }) => outcome === "ok"), ...some];
    return history.every(({ f, answer, end, isFinal }) => {
      if (f !== "read") return true;
      const views = isFinal === true ? [applied] : subsetsOf(applied.filter(({ start }) => start < end));
      return views.some((view) => textOf(merge(view)) === textOf(answer));
    });
  });
};

/**
 * Whether each read, taken alone, sees all updates that were answered before it began, plus some subset of the other
 * updates that were called before it returned.
 */
export const fitsIntervals = (merge: Merge, history: readonly Call[]): boolean =>
  history.every((read) => {
    const updates = history.filter(({ f, outcome, start }) => f !== "read" && outcome !== "fail" && start < read.end);
    const isCertain = ({ outcome, end }: Call): boolean => outcome === "ok" && end < read.start;
    const views = subsetsOf(updates.filter((one) => !isCertain(one))).map((some) =>
      merge([...updates.filter(isCertain), ...some]),
    );
    return read.f !== "read" || views.some((view) => textOf(view) === textOf(read.answer));
  });

/**
 * Whether each answer of a set, that an element is present or absent, can be explained by the calls that began before
 * it.
 */
export const fitsMembership = (history: readonly Call[]): boolean =>
  history.every((call) => {
    if (typeof call.answer !== "boolean") return true;
    const changes = history.filter(
      (other) =>
        other.argument === call.argument &&
        other.outcome !== "fail" &&
        other.answer !== false &&
        other.start < call.end,
    );
    const [adds, removes] = ["add", "remove"].map((name) => changes.filter(({ f }) => f === name));
    if (call.answer === (call.f !== "add")) return adds!.length > 0;
    return removes!.length > 0 || !adds!.some((add) => add.outcome === "ok" && realTime(add, call));
  });

/** A value that is near the true one: a neighbouring number, a list with an element more or less, and so on. */
export const falsified = (value: unknown, draw: Draw): unknown => {
  if (typeof value === "boolean") return !value;
  if (typeof value === "bigint") return value + BigInt(pick(draw, [-2, -1, 1, 2]));
  if (typeof value === "number")
    return Number.isInteger(value) && draw(8) > 0
      ? value + pick(draw, [-2, -1, 1, 2])
      : Math.round(10 * value + pick(draw, [-1, 1])) / 10;
  if (typeof value === "string") return pick(draw, [value.slice(0, 2), `${value}v1`, `v${1 + draw(4)}`]);
  if (value === null) return 1 + draw(4);
  if (Array.isArray(value)) {
    const at = draw(value.length + 1);
    return at < value.length ? value.toSpliced(at, 1) : [...value, 1 + draw(5)];
  }
  const entries = Object.entries(value as object);
  const at = draw(entries.length);
  return Object.fromEntries(entries.with(at, [entries[at]![0], falsified(entries[at]![1], draw)]));
};
