/*
 * For each model of `quorate check`: how to generate a correct history, how to falsify an answer, and an oracle.
 */

import { consistencyModels } from "../../../../../tools/checkers/index.ts";
import * as oracles from "./oracles.ts";
import * as objects from "./reference-objects.ts";
import { type Call, type Draw, pick, type ReferenceObject, scales } from "./reference-objects.ts";

export interface Workload {
  readonly model: string;
  readonly consistency?: string;
  /** What distinguishes it from other workloads of the model. */
  readonly variant?: string;
  readonly initial?: unknown;
  /** The reference implementation, if the calls are atomic. */
  readonly object?: ReferenceObject;
  /** Set if few histories are decided. More are then tried. */
  readonly isRarelyDecided?: boolean;
  /** Set if the check is undecided unless each value is written once. */
  readonly needsUniqueValues?: boolean;
  /** An update that no answer can depend on. Under hard conditions, twenty of them time out before the history. */
  readonly padding?: objects.Request;
  generate(draw: Draw, conditions: oracles.Conditions): readonly Call[];
  /** Whether the model allows a history. For the weakest models, it rejects only some of those that are not allowed. */
  accepts(history: readonly Call[]): boolean;
  falsify?(call: Call, draw: Draw): unknown;
}

export const atomic = (
  model: string,
  object: ReferenceObject,
  more: Partial<Workload> = {},
  order = oracles.realTime,
): Workload => ({
  model,
  object,
  generate: (draw, conditions) => oracles.correctHistory(object, draw, conditions.length ?? 7, conditions),
  accepts: (history) => oracles.hasOrder(object, history, order),
  ...more,
});

const orNull = ({ answer }: Call, draw: Draw): unknown =>
  answer !== null && draw(3) === 0 && !Array.isArray(answer) && typeof answer !== "boolean"
    ? null
    : oracles.falsified(answer, draw);

/** For results whose order means nothing. */
const sortedAnswer = (call: Call, draw: Draw): unknown => {
  const answer = call.f === "dequeue" ? orNull(call, draw) : oracles.falsified(call.answer, draw);
  return Array.isArray(answer) ? [...new Set(answer)].sort((a, b) => a - b) : answer;
};

type Part = readonly [f: string, key: string, value: unknown];

const falsifyRead = ({ answer }: Call, draw: Draw): unknown => {
  const parts = answer as readonly Part[];
  const at = draw(parts.length);
  const [f, key, value] = parts[at]!;
  return f === "r" ? parts.with(at, [f, key, orNull({ answer: value } as Call, draw)]) : parts;
};

/** Whether every read shows its transaction's own last write, and only values that some transaction wrote. */
const readsAreWritten = (history: readonly Call[]): boolean => {
  const written = history.flatMap(({ argument }) =>
    (argument as readonly Part[]).map(([, key, value]) => `${key} ${value}`),
  );
  return history.every(({ answer = [] }) =>
    (answer as readonly Part[]).every(([f, key, value], at, parts) => {
      const own = parts.slice(0, at).findLast((part) => part[0] !== "r" && part[1] === key);
      const values = [value ?? []].flat();
      return (
        f !== "r" ||
        ((own === undefined || own[2] === values.at(-1)) && values.every((one) => written.includes(`${key} ${one}`)))
      );
    }),
  );
};

const weakerModels = consistencyModels.filter((name) => !["serializable", "strict-serializable"].includes(name));

const transactions = (model: string, write: "append" | "w", start: object): readonly Workload[] => {
  const object = objects.database(write);
  const base = {
    needsUniqueValues: true,
    falsify: falsifyRead,
    generate: (draw: Draw, conditions: oracles.Conditions) =>
      oracles.correctHistory(object, draw, conditions.length ?? 5, conditions),
  };
  return [
    atomic(model, object, base),
    atomic(model, object, { ...base, consistency: "serializable" }, oracles.anyOrder),
    atomic(model, objects.database(write, start), {
      falsify: falsifyRead,
      needsUniqueValues: true,
      variant: "an initial value per key",
      initial: start,
    }),
    ...weakerModels.map((consistency) => atomic(model, object, { ...base, consistency, accepts: readsAreWritten })),
  ];
};

/** A consumer may lag, and a send may reach the log at any time, so only the order within each client counts. */
const kafka = (variant: keyof typeof scales): Workload => {
  const object = objects.log(scales[variant]);
  const falsify = ({ f, answer }: Call, draw: Draw): unknown => {
    const [[, first, second]] = answer as [
      [string, { readonly k: readonly (readonly unknown[])[] }, readonly unknown[]],
    ];
    if (f === "send") return [["send", first, [scales[variant].sum(2 * draw(3)), second[1]]]];
    // The first record is left alone, since a consumer may begin at any offset.
    const at = 1 + draw(3);
    const record = first.k[at];
    if (record === undefined) return answer;
    return [
      [
        "poll",
        {
          k: pick(draw, [
            first.k.toSpliced(at, 1),
            first.k.with(at, [record[0], 1 + draw(7)]),
            first.k.toSpliced(at, 0, record),
          ]),
        },
      ],
    ];
  };
  // After a poll that timed out, a client may be anywhere.
  const generate = (draw: Draw, conditions: oracles.Conditions) =>
    oracles
      .correctHistory(object, draw, conditions.length ?? 7, conditions)
      .filter(({ f, outcome }) => f !== "poll" || outcome !== "info");
  // Offsets may have any gaps, so only their order counts.
  const accepts = (history: readonly Call[]): boolean => {
    const offsets = new Set<number | bigint>();
    const mapped = (value: unknown, map: (offset: number | bigint) => unknown): unknown => {
      if (typeof value !== "object" || value === null) return value;
      if (!Array.isArray(value)) return { k: mapped((value as { k: unknown }).k, map) };
      return /^(?:number|bigint)$/.test(typeof value[0])
        ? [map(value[0]), value[1]]
        : value.map((part) => mapped(part, map));
    };
    for (const { answer } of history) mapped(answer, (offset) => offsets.add(offset));
    const rankOf = (offset: number | bigint) =>
      scales[variant].sum(2 * [...offsets].filter((other) => other < offset).length);
    return oracles.hasOrder(
      object,
      history.map((call) => ({ ...call, answer: mapped(call.answer, rankOf) })),
      oracles.programOrder,
    );
  };
  return { model: "kafka", variant, generate, falsify, accepts };
};

const converging = (
  model: string,
  merge: oracles.Merge,
  update: (draw: Draw, serial: number) => objects.Request,
): readonly Workload[] => {
  const generate = (draw: Draw, conditions: oracles.Conditions) =>
    oracles.convergingHistory(merge, update, draw, conditions);
  const finalsOnly = (draw: Draw, conditions: oracles.Conditions) =>
    generate(draw, conditions).filter(({ f, isFinal }) => f !== "read" || isFinal);
  return [
    {
      model,
      generate,
      padding: { ...update(() => 0, 1), argument: 100 },
      falsify: sortedAnswer,
      accepts: (history) => oracles.converges(merge, history),
    },
    {
      model,
      consistency: "interval",
      generate: finalsOnly,
      falsify: sortedAnswer,
      accepts: (history) => oracles.fitsIntervals(merge, history),
    },
  ];
};

/** A drain is not atomic: it dequeues until the queue is empty. */
const queue = (consistency: string, order: oracles.Order): Workload => {
  const dequeuesOf = (call: Call): readonly Call[] =>
    [...(call.answer as readonly unknown[]), null].map((answer, at) => ({
      ...call,
      f: "dequeue",
      answer,
      start: call.start + 2 * at,
      end: call.end + 2 * at,
    }));
  return atomic("queue", objects.queue, {
    consistency,
    falsify: (call, draw) => (call.f === "enqueue" ? undefined : orNull(call, draw)),
    accepts: (history) =>
      oracles.hasOrder(
        objects.queue,
        history.flatMap((call) => (call.f === "drain" ? dequeuesOf(call) : call)),
        order,
      ),
  });
};

const readsAndWrites = objects.register(["read", "write"]);
const valuesAreWritten = (history: readonly Call[]): boolean =>
  history.every(
    ({ answer = null }) =>
      answer === null || history.some(({ argument, outcome }) => argument === answer && outcome !== "fail"),
  );

/** A client must not read the initial value after a call that `shows` a newer one. In short histories that is rare. */
const session = (consistency: string, shows: (call: Call) => boolean): Workload => {
  const isStale = (read: Call, history: readonly Call[]): boolean =>
    read.answer === null &&
    history.some((call) => call.outcome === "ok" && shows(call) && oracles.programOrder(call, read));
  const accepts = (history: readonly Call[]): boolean => !history.some((read) => isStale(read, history));
  return {
    model: "register",
    consistency,
    isRarelyDecided: true,
    needsUniqueValues: true,
    generate: (draw, conditions) => oracles.correctHistory(readsAndWrites, draw, conditions.length ?? 12, conditions),
    falsify: () => null,
    accepts,
  };
};

export const workloads: readonly Workload[] = [
  atomic("register", readsAndWrites, { falsify: orNull }),
  atomic("register", objects.register(["read", "write"], 1n << 62n), { falsify: orNull, variant: "64-bit values" }),
  atomic("register", readsAndWrites, { falsify: orNull, consistency: "sequential" }, oracles.programOrder),
  ...["causal", "pram"].map((consistency) =>
    atomic("register", readsAndWrites, { consistency, accepts: valuesAreWritten, needsUniqueValues: true }),
  ),
  session("read-your-writes", ({ f }) => f === "write"),
  session("monotonic-reads", ({ f, answer }) => f === "read" && answer !== null),
  atomic("cas-register", objects.register(["read", "write", "cas"]), { falsify: orNull }),
  atomic("kv", objects.keyValue, { falsify: orNull }),
  atomic("set", objects.set, { falsify: sortedAnswer }),
  atomic("set", objects.answeringSet, { falsify: sortedAnswer, variant: "additions that answer" }),
  atomic("set", objects.answeringSet, {
    falsify: sortedAnswer,
    consistency: "interval",
    accepts: oracles.fitsMembership,
  }),
  atomic("kv", objects.keyValue, { falsify: orNull, consistency: "sequential" }, oracles.programOrder),
  atomic("set", objects.set, { falsify: sortedAnswer, consistency: "sequential" }, oracles.programOrder),
  queue("linearizable", oracles.realTime),
  queue("sequential", oracles.programOrder),
  atomic("unordered-queue", objects.unorderedQueue, { falsify: sortedAnswer }),
  atomic("total-queue", objects.totalQueue, { falsify: sortedAnswer }),
  atomic("lock", objects.lock),
  atomic("counter", objects.counter(scales.tenths, false), { variant: "decimals" }),
  atomic("counter", objects.counter(scales.large, false), {
    variant: "64-bit sums",
    initial: `${scales.large.sum(0)}`,
  }),
  atomic("counter", objects.counter(scales.integers, true), { variant: "additions that answer", initial: 100 }),
  ...(["bank", "bank-no-overdraft", "bank-total"] as const).flatMap((model, at) =>
    (model === "bank-no-overdraft" ? (["tenths"] as const) : (["tenths", "large"] as const)).map((variant) => {
      const object = objects.bank(scales[variant], (["any", "funded", "total"] as const)[at]!);
      const falsify = (call: Call, draw: Draw): unknown => {
        const a = draw(7);
        if (call.f === "transfer") return call.answer === false ? undefined : false;
        return draw(2) === 0
          ? oracles.falsified(call.answer, draw)
          : { a: scales[variant].sum(a), b: scales[variant].sum(6 - a) };
      };
      return atomic(model, object, { variant, falsify });
    }),
  ),
  atomic("unique-ids", objects.uniqueIds, { falsify: (_call, draw) => scales.large.sum(1 + draw(14)) }),
  atomic("echo", objects.echo),
  ...converging("g-set", oracles.asSet, (_draw, serial) => ({ f: "add", argument: serial })),
  ...converging("broadcast", oracles.asSet, (_draw, serial) => ({ f: "broadcast", argument: serial })),
  ...converging("g-counter", oracles.asSum, (draw) => ({ f: "add", argument: pick(draw, [-0.2, 0.1, 0.3, 0.4, 1]) })),
  kafka("integers"),
  kafka("large"),
  ...transactions("list-append", "append", { x: [7] }),
  ...transactions("rw-register", "w", { x: 7, y: 8 }),
];
