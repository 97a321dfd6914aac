import { expect, it } from "vitest";
import { ensure, ensureEqual, forSeeds, takeAction } from "../../../../test/support/for-seeds.ts";
import { encode } from "../../../model/index.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import type { Host } from "../apply/host-options.ts";
import { sliceWork } from "../apply/work.ts";
import type { ToClient } from "../service-messages.ts";
import type { StateMachine } from "../state-machine.ts";
import { PlayedLog } from "../test-support/played-log.ts";

/** A read has parts, of which one may fail. A watch waits for the next write of a key, or of any key. */
type Query =
  | { readonly kind: "read"; readonly parts: number; readonly work: number; readonly failsAt: number | null }
  | { readonly kind: "watch"; readonly key: string | null; readonly after: number };

/** The number of writes in the state that was read, or null for a watch without news. */
type Result = number | null;

const hasNews = (writes: readonly string[], query: Query): boolean =>
  query.kind === "watch" && writes.slice(query.after).some((key) => key === "all" || (query.key ?? key) === key);

const journal = (
  spend: (work: number) => void,
  hasTopics: boolean,
): StateMachine<string[], string, null, Query, Result> => ({
  name: "journal",
  version: 1,
  init: () => [],
  apply: (writes, key) => {
    writes.push(key);
    return null;
  },
  query: () => null,
  parts: {
    part(writes, query, cursor) {
      if (query.kind === "watch") return { result: hasNews(writes, query) ? writes.length : null, next: null, work: 0 };
      const number = Number(cursor);
      if (number === query.failsAt) throw new Error("it fails");
      spend(query.work);
      return { result: writes.length, next: number + 1 < query.parts ? number + 1 : null, work: query.work };
    },
    join: ([first]) => first!,
  },
  polling: {
    isEmpty: (result) => result === null,
    position: (writes) => writes.length,
    ...(hasTopics && { topicOf: (query: Query) => (query.kind === "watch" ? query.key : null) }),
    changesSince: (writes, position) => ({
      concern: (query) => hasNews(writes, query),
      ...(hasTopics && { topics: writes.slice(position), horizon: writes.lastIndexOf("all") + 1 }),
    }),
    resumed: (query, after) => ({ ...query, after }),
  },
});

const clients = [0, 1, 2];
const holdMs = 1_000;
const stepWorkMax = 4 * sliceWork;
const streamsMax = 8;

interface Pending {
  readonly client: number;
  readonly query: Query;
  /** The parts that have arrived, and the result of the first one. */
  parts: number;
  result: Result;
  heldAtMs: number | null;
}

/** A leader, and what its readers expect of it. */
class Run {
  readonly log: PlayedLog;
  readonly pending = new Map<number, Pending>();
  readonly slow = new Set<number>();
  readonly writes: string[] = [];
  readonly #session: number;
  /** For each answer or part, whether the state machine saw its query for the first time. */
  readonly served: ("new" | "open")[] = [];
  readonly #hasLeft = new Set<number>();
  #work = 0;
  #last = 0;

  constructor(hasTopics = true, queriesMax = 100_000) {
    const machine = journal((work) => (this.#work += work), hasTopics);
    this.log = new PlayedLog(machine, { replica: { holdMs, queriesMax, countMs: 1e9, passMs: 1e9 } });
    this.log.elect(0);
    this.log.node.request("receive", 9, { kind: "open", token: 1 });
    this.log.commit();
    this.#session = this.log.take<[number, { session: number }]>("reply")[0]![1].session;
    this.step(() => undefined);
  }

  #onResult(id: number, number: number, result: Result, isLast: boolean): void {
    const one = this.pending.get(id)!;
    const { query, heldAtMs } = one;
    this.served.push(number === 0 && heldAtMs === null ? "new" : "open");
    if (number === 0) one.result = query.kind === "read" || hasNews(this.writes, query) ? this.writes.length : null;
    const parts = query.kind === "read" ? query.parts : 1;
    ensureEqual([number, result, isLast], [one.parts++, one.result, one.parts === parts], "a part");
    ensure(result !== null || this.log.node.clock.nowMs >= heldAtMs! + holdMs, "an empty answer is held");
    if (isLast) this.pending.delete(id);
  }

  #onReply(client: number, reply: ToClient<unknown, Result>): void {
    const ids = "ids" in reply ? reply.ids : reply.kind === "part" ? [reply.id] : [];
    for (const [at, id] of ids.entries()) {
      const one = this.pending.get(id);
      ensureEqual(one?.client, client, "the receiver of an answer");
      ensure(reply.kind === "queries refused" || !this.slow.has(client), "a slow client gets no answers");
      if (reply.kind === "results") this.#onResult(id, 0, reply.results[at] as Result, true);
      else if (reply.kind === "part") this.#onResult(id, reply.number, reply.result, reply.isLast);
      else if (reply.kind === "held") one!.heldAtMs = this.log.node.clock.nowMs;
      else if (reply.kind === "queries refused") {
        const fails = one!.query.kind === "read" && one!.query.failsAt === one!.parts;
        ensure(reply.why === "overloaded" || (reply.why === "machine failed" && fails), "a refusal has its cause");
        this.pending.delete(id);
      }
    }
  }

  step(act: () => unknown): void {
    this.#work = 0;
    act();
    this.log.node.machine.settle();
    ensureEqual(this.log.reads, [], "requests for a read index without a query");
    ensure(this.#work <= stepWorkMax + 2 * sliceWork, "a step does bounded work");
    for (const [client, reply] of this.log.take<[number, ToClient<unknown, Result>]>("reply"))
      this.#onReply(client, reply);
    ensureEqual(this.log.s.schedule.size, this.pending.size, "the count of queries");
    const { readers, ready } = this.log.s.schedule;
    const streams = [...this.pending.values()].filter(({ parts }) => parts > 0).length;
    const counted = [...readers.values()].reduce((sum, reader) => sum + reader.streams, 0);
    ensureEqual([counted, this.log.s.queries], [streams, 0], "the counts of streams and of reads");
    const turns = [...ready.front, ...ready.back].filter((client) => !this.#hasLeft.has(client));
    ensure(new Set(turns).size === turns.length, "a client has one turn in a round");
  }

  /** Returns whether the replica has accepted the queries. */
  ask(client: number, queries: readonly Query[]): boolean {
    const ids = queries.map(() => ++this.#last);
    for (const [at, query] of queries.entries())
      this.pending.set(ids[at]!, { client, query, parts: 0, result: null, heldAtMs: null });
    const { node, reads, committed } = this.log;
    const message = { kind: "query", consistency: "linearizable", ids, queries };
    this.step(() => {
      node.request("receive", client, message);
      // Another client disconnects while its query waits in the same batch.
      if (client === 0 && queries.length === 1)
        node.request("receive", 1_000, { ...message, ids: [0], queries: [read(1)] });
      node.request("left", 1_000);
      node.machine.settle();
      for (const id of reads.splice(0)) node.indicate("log", "readReady", id, committed);
    });
    return this.pending.has(ids[0]!);
  }

  write(key: string): void {
    const first = this.writes.length;
    const run = { session: this.#session, doneBelow: first, first, count: 1, commands: encode([key]) };
    this.step(() => this.log.node.request("receive", 9, { kind: "execute", run }));
    this.writes.push(key);
    this.step(() => this.log.commit());
  }

  keepUp(client: number, keepsUp: boolean): void {
    if (keepsUp) this.slow.delete(client);
    else this.slow.add(client);
    this.step(() => this.log.node.request("keepsUp", client, keepsUp));
  }

  leave(client: number): void {
    for (const [id, one] of this.pending) if (one.client === client) this.pending.delete(id);
    this.slow.delete(client);
    this.#hasLeft.add(client);
    this.step(() => this.log.node.request("left", client));
  }

  /** Fires the timers of the next milliseconds. After that, only watches without news and slow clients may wait. */
  pass(durationMs: number): void {
    const { node } = this.log;
    const untilMs = node.clock.nowMs + durationMs;
    for (let steps = 0; node.dueMs <= untilMs; steps++) {
      ensure(steps < 5_000, "the work ends");
      this.step(() => node.fireNext(untilMs));
    }
    node.clock.nowMs = untilMs;
    for (const { client, query, heldAtMs } of this.pending.values())
      ensure(
        this.slow.has(client) || (!hasNews(this.writes, query) && untilMs < (heldAtMs ?? -holdMs) + holdMs),
        "a due query is answered",
      );
  }
}

const read = (parts: number, work = 0, failsAt: number | null = null): Query => ({
  kind: "read",
  parts,
  work,
  failsAt,
});

const drawQuery = (draw: Draw, writes: number): Query =>
  draw.chance("watch", 0.4)
    ? {
        kind: "watch",
        key: draw.pick("key", ["a", "b", null]),
        after: Math.max(0, writes - draw.pick("lag", [0, 0, 1])),
      }
    : read(
        draw.pick("parts", [1, 1, 2, 4]),
        draw.pick("work", [0, sliceWork / 2, sliceWork]),
        draw.pick("failure", [null, null, null, 0, 1]),
      );

it("every query gets one whole answer from one state as soon as it is due, and leaves nothing behind", () => {
  forSeeds(60, (draw) => {
    const run = new Run(draw.chance("topics", 0.7));
    const client = () => draw.pick("client", clients);
    const queries = () =>
      Array.from({ length: draw.pick("queries", [1, 2, 12]) }, () => drawQuery(draw, run.writes.length));
    const actions = [
      [8, () => run.ask(client(), queries())],
      [8, () => run.step(() => run.log.node.fireNext())],
      [3, () => run.write(draw.pick("key", ["a", "b", "c", "all"]))],
      [3, () => run.keepUp(client(), draw.chance("keeps up", 0.6))],
      [2, () => run.pass(draw.pick("time", [0, 0, holdMs / 2]))],
      [1, () => run.leave(client())],
    ] as const;
    for (let step = 0; step < 100; step++) takeAction(draw, actions);
    for (const one of clients) run.keepUp(one, true);
    run.pass(holdMs);
    const { open, readers } = run.log.s.schedule;
    const { answering, held } = run.log.node.stateAt<Host>("machine");
    const tables = [run.pending, open, answering, held.waiting, held.woken, held.byTopic, held.withoutTopic];
    ensureEqual(
      tables.map(({ size }) => size),
      [0, 0, 0, 0, 0, 0, 0],
      "what is left in the end",
    );
    for (const one of clients) run.leave(one);
    ensureEqual([readers.size, run.log.node.timers.size], [0, 1], "readers and timers in the end");
  });
});

it("a client has eight answers in parts at a time, and its further queries wait without delaying other clients", () => {
  const run = new Run();
  for (let count = 0; count < 12; count++) run.ask(1, [read(2)]);
  run.ask(2, [read(2)]);
  const started = [...run.pending.values()].map(({ parts }) => parts);
  expect(started).toEqual([...new Array(streamsMax).fill(1), 0, 0, 0, 0, 1]);
  run.pass(0);
});

it("a client's new and open queries alternate, so neither kind starves the other", () => {
  forSeeds(20, (draw) => {
    const run = new Run();
    const open = draw.between("open", 1, streamsMax - 1);
    const fresh = draw.between("new", 1, 12);
    for (let count = 0; count < open; count++)
      run.ask(1, [draw.pick<Query>("query", [read(2), { kind: "watch", key: "a", after: 0 }])]);
    run.keepUp(1, false);
    run.write("a");
    run.pass(0);
    for (let count = 0; count < fresh; count++) run.ask(1, [read(1)]);
    run.served.length = 0;
    run.keepUp(1, true);
    const contested = run.served.slice(0, 2 * Math.min(open, fresh));
    ensureEqual(run.served.length, open + fresh, "the number of answers");
    ensure(
      contested.every((kind, at) => kind !== contested[at - 1]),
      "the kinds alternate while both wait",
    );
  });
});

it("a replica yields after a mebibyte of work, and goes on with the next step", () => {
  const run = new Run();
  // The fixed cost of a query makes these a quarter of the budget each.
  run.keepUp(1, false);
  for (let count = 0; count < 9; count++) run.ask(1, [read(1, sliceWork - 256)]);
  run.keepUp(1, true);
  run.ask(2, [read(1)]);
  expect(run.pending.size).toBe(6);
  run.pass(0);
});

it("beyond queriesMax, a replica accepts a tenth more, from clients with at most a thousandth of it", () => {
  const run = new Run(true, 2_000);
  const watches = (count: number): Query[] => new Array(count).fill({ kind: "watch", key: "a", after: 0 });
  expect([run.ask(0, watches(2_001)), run.ask(0, watches(2_000)), run.ask(1, watches(3))]).toEqual([
    false,
    true,
    false,
  ]);
  const accepted = Array.from({ length: 101 }, (_, at) => run.ask(at + 1, watches(2)));
  expect(accepted.indexOf(false)).toBe(100);
});
