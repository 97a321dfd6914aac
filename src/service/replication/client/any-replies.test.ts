import { expect, it } from "vitest";
import { ensure, ensureEqual, forSeeds, takeAction } from "../../../../test/support/for-seeds.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import { type CommandEnd, commandsOf } from "../entry.ts";
import type { LeaderHint, ToClient } from "../service-messages.ts";
import { ClientModel, commandsMax, consistencyOf } from "../test-support/client-model.ts";
import { PlayedServers, type Request, servers, tickMs } from "../test-support/played-servers.ts";

type Reply = ToClient<unknown, unknown>;

const holdMs = 1_000;
/** Each limit in ticks has one more for the tick that has already begun. */
const holdTicks = 1 + holdMs / tickMs;
const timeoutTicks = 1 + 8;

const callsIn = ({ message }: Request): readonly number[] =>
  message.kind === "execute" ? commandsOf<number>(message.run)! : message.kind === "query" ? message.ids : [];

/** A client beside its model. Servers reply to each request at most once, and in any way that the protocol allows. */
class Run {
  readonly model = new ClientModel(holdTicks);
  readonly client: PlayedServers;
  readonly exercised = new Set<unknown>();
  unanswered: Request[] = [];
  /** Replies on their way, in order for each server. */
  replies: (readonly [from: number, reply: Reply])[] = [];
  readonly #draw: Draw;
  #last = 0;
  #hasExecuted = false;
  /** The server whose rejection is being delivered. It may become the target, and gets the commands at the next tick. */
  #rejecting: number | null = null;

  constructor(draw: Draw) {
    this.#draw = draw;
    const options = { spreadsQueries: draw.chance("spreads", 0.3), togetherMax: draw.pick("batch", [256, 2]) };
    this.client = new PlayedServers({ ...options, resendMs: 1e9, timeoutMs: (timeoutTicks - 1) * tickMs });
  }

  #sent(): readonly Request[] {
    const requests = this.client.requests.splice(0);
    for (const request of requests) this.model.onRequest(request);
    ensure(this.#hasExecuted || requests.every(({ message }) => message.kind !== "open"), "a reader opens no session");
    this.unanswered.push(...requests);
    return requests;
  }

  /** One step of the client and its model. Returns the requests that it sent. */
  step(act: () => unknown, follow: () => void = () => undefined, settles = true): readonly Request[] {
    const { client, model } = this;
    const target = client.s.target;
    const timer = client.node.timerNamed("tick");
    act();
    const sent = [...this.#sent()];
    follow();
    for (const [, outcome] of model.ends) this.exercised.add((outcome as { why?: string }).why);
    ensureEqual(client.ends.splice(0), model.ends.splice(0), "the outcomes");
    if (!settles) return sent;
    client.node.machine.settle();
    sent.push(...this.#sent());
    const next = client.node.timerNamed("tick");
    ensure(next !== undefined || model.commands.size + model.queries.size === 0, "pending calls have a timer");
    ensure(timer === undefined || timer === next || timer.dueMs <= client.node.clock.nowMs, "no tick is postponed");
    if (client.s.target !== target && client.s.target !== null) this.#expectAllAt(client.s.target, sent);
    return sent;
  }

  /** Whether the client counts on a copy of a command at a server. It may do so only if a copy was not rejected. */
  #holds(server: number | null, call: number): boolean {
    const holds = this.client.s.commands.get(call)?.copies.some((copy) => copy.server === server) === true;
    ensure(!holds || this.model.commands.get(call)!.copies > 0, "a client counts on no rejected copy");
    return holds;
  }

  #expectAllAt(target: number, sent: readonly Request[]): void {
    const calls = sent.filter(({ to }) => to === target).flatMap(callsIn);
    for (const [call, { place }] of this.model.commands)
      ensure(
        place === null || this.#holds(target, call) || target === this.#rejecting,
        "a new target has all commands",
      );
    for (const [call, { parts }] of this.model.queries)
      ensure(parts !== null || calls.includes(call), "a new target gets all queries");
  }

  call(kind: "execute" | "query", isLong: boolean, settles = true): readonly Request[] {
    const { model, client } = this;
    const call = ++this.#last;
    this.#hasExecuted ||= kind === "execute";
    const dueTick = isLong && kind === "execute" ? Number.POSITIVE_INFINITY : model.ticks + timeoutTicks;
    if (kind === "execute") model.commands.set(call, { dueTick, place: null, copies: 0, why: "timeout" });
    else
      model.queries.set(call, { dueTick, streams: isLong, server: null, why: "timeout", quietUntil: 0, parts: null });
    const args = kind === "execute" ? [isLong] : [consistencyOf(call), isLong];
    return this.step(() => client.node.request(kind, call, call, ...args), undefined, settles);
  }

  cancel(): void {
    const call = this.#last - this.#draw.below("cancelled", 4);
    this.step(
      () => this.client.node.request("cancel", call),
      () => this.model.onCancelled(call),
    );
  }

  connect(server: number, isOpen: boolean): void {
    this.unanswered = this.unanswered.filter(({ to }) => to !== server);
    this.replies = this.replies.filter(([from]) => from !== server);
    if (!isOpen) this.model.onDisconnected(server);
    const sent = this.step(() => this.client.connect(server, isOpen));
    if (isOpen && this.client.s.target === server) this.#expectAllAt(server, sent);
    for (const query of this.model.queries.values())
      ensure(isOpen || query.server !== server || this.client.s.target === null, "a query leaves a closed connection");
  }

  tick(): void {
    const { client, model } = this;
    if (client.node.timerNamed("tick") === undefined) return;
    const { target } = client.s;
    const heard = client.s.heard && !client.s.isLeaderless;
    const order = servers.filter((server) => client.connected.has(server));
    const next = order[(order.indexOf(target!) + 1) % order.length]!;
    model.onTick();
    const queries = [...model.queries];
    const isQuiet = model.commands.size === 0 && queries.every(([, { quietUntil }]) => quietUntil >= model.ticks);
    const due = [
      ...[...model.commands].filter(([call, { place }]) => place !== null && !this.#holds(heard ? target : next, call)),
      ...queries.filter(
        ([, { why, server, parts, quietUntil }]) =>
          (parts === null || quietUntil < model.ticks) && (why === "overloaded" || server !== target || !heard),
      ),
    ].map(([call]) => call);
    const numbered = [
      ...model.queries.keys(),
      ...[...model.commands].flatMap(([call, { place }]) => (place ? call : [])),
    ];
    const sent = this.step(() => client.node.fireNext(Number.MAX_VALUE)).flatMap(callsIn);
    if (target === null) return;
    const retried = sent.filter((call) => numbered.includes(call));
    ensureEqual(retried.sort(), isQuiet ? [] : due.sort(), "the calls that a tick retries");
    ensureEqual(client.s.target, heard || isQuiet ? target : next, "the target after a tick");
  }

  deliver(): void {
    const [from] = this.#draw.pick("reply", this.replies);
    const [, reply] = this.replies.splice(
      this.replies.findIndex(([server]) => server === from),
      1,
    )[0]!;
    const { forwarding, silentSince, heard } = this.client.s;
    const target = forwarding?.leader === from ? from : this.client.s.target;
    if (forwarding?.leader === from) this.model.onReturn(from);
    this.#rejecting = "leader" in reply ? from : null;
    const sent = this.step(
      () => this.client.reply(from, reply),
      () => this.model.onReply(from, reply),
    );
    this.#rejecting = null;
    const hint = from === target && "leader" in reply ? reply.leader : null;
    ensure([target, hint].includes(this.client.s.target), "only a hint of the target changes the target");
    if (reply.kind === "redirect" && hint !== null && this.client.connected.has(hint) && !silentSince.has(hint))
      ensureEqual(this.client.s.target, hint, "the target after a redirect");
    if (from !== target) ensureEqual(this.client.s.heard, heard, "whether the target has replied");
    if (forwarding?.leader !== from && this.client.s.target === target) this.#expectRetries(from, reply, sent);
  }

  /** After a reply that leaves the target as it is. */
  #expectRetries(from: number, reply: Reply, sent: readonly Request[]): void {
    const { target } = this.client.s;
    const takesOver = reply.kind === "redirect" && from === target && reply.leader === from;
    if (takesOver || sent.some(({ message }) => message.kind === "forward")) return this.#expectAllAt(target!, sent);
    const isMisdirected = reply.kind === "queries refused" && reply.why === "not leader" && from !== target;
    const asked = sent.filter(({ message }) => message.kind === "query").flatMap(callsIn);
    const due = isMisdirected ? reply.ids.filter((id) => this.model.queries.get(id)?.parts === null) : [];
    ensureEqual(asked, due, "the queries that are retried at once");
  }

  newNumber(): number {
    return ++this.#last;
  }
}

const drawHint = (draw: Draw): LeaderHint => ({
  leader: draw.pick("leader", [null, ...servers]),
  forwards: draw.chance("forwards", 0.5),
});

const drawEnd = (draw: Draw, call: number): CommandEnd<unknown> => {
  const why = draw.pick("end", [
    "overloaded",
    "too many commands",
    "session expired",
    "answer forgotten",
    "malformed",
  ] as const);
  if (draw.chance("refuses", 0.5)) return { kind: "refused", why };
  return draw.chance("fails", 0.2) ? { kind: "machine failed" } : { kind: "answer", answer: call };
};

const refusalOf = ({ message }: Request, why: string, hint: LeaderHint): Reply[] => {
  const refusal = { why: why as never, ...hint };
  if (message.kind === "open") return [{ kind: "open refused", token: message.token, ...refusal }];
  if (message.kind === "query") return [{ kind: "queries refused", ids: message.ids, ...refusal }];
  if (message.kind !== "execute") return [];
  const { session, first, count } = message.run;
  return [{ kind: "commands refused", session, first, count, ...refusal }];
};

const answerTo = (run: Run, request: Request, endOf: (call: number) => CommandEnd<unknown>): Reply[] => {
  const { message } = request;
  if (message.kind === "open") return [{ kind: "opened", token: message.token, session: run.newNumber(), commandsMax }];
  if (message.kind === "query") return [{ kind: "results", index: 1, ids: message.ids, results: message.queries }];
  if (message.kind !== "execute") return [];
  return [
    { kind: "executed", session: message.run.session, first: message.run.first, ends: callsIn(request).map(endOf) },
  ];
};

const drawReplies = (run: Run, draw: Draw, request: Request): Reply[] => {
  const { message } = request;
  const failures = { open: ["too many sessions"], execute: ["disk full"], query: ["machine failed", "too large"] };
  const how = draw.pick("reply", [
    "answer",
    "answer",
    "answer",
    "not leader",
    "overloaded",
    "failure",
    "held",
    "parts",
    "parts",
  ]);
  if (message.kind !== "open" && message.kind !== "execute" && message.kind !== "query") return [];
  if (how === "not leader") return refusalOf(request, how, drawHint(draw));
  if (how === "overloaded") return refusalOf(request, how, { leader: null });
  if (how === "failure") return refusalOf(request, draw.pick("failure", failures[message.kind]), { leader: null });
  if (how === "answer" || message.kind !== "query") return answerTo(run, request, (call) => drawEnd(draw, call));
  if (how === "held") return [{ kind: "held", ids: message.ids, holdMs }];
  const id = message.ids[0]!;
  const index = draw.pick("index", [1, 1, 1, 2]);
  return [0, 1, 2].slice(0, draw.between("parts that arrive", 1, 3)).map((number) => ({
    kind: "part",
    id,
    index,
    number,
    result: `${request.to}/${index}/${number}`,
    isLast: number === 2,
  }));
};

const disturb = (run: Run, draw: Draw): void => {
  const serve = (): void => {
    const [request] = run.unanswered.splice(draw.chance("the latest", 0.6) ? -1 : 0, 1);
    if (request !== undefined)
      for (const reply of drawReplies(run, draw, request)) run.replies.push([request.to, reply]);
  };
  const redirect = (): void => {
    const from = draw.pick("server", servers);
    if (run.client.connected.has(from)) run.replies.push([from, { kind: "redirect", ...drawHint(draw) }]);
  };
  const toggle = (): void => {
    const server = draw.pick("server", [...servers, 9]);
    run.connect(server, !run.client.connected.has(server) || draw.chance("reconnects", 0.5));
  };
  const actions = [
    [draw.pick("commands", [8, 8, 0]), () => run.call("execute", draw.chance("waits", 0.2))],
    [draw.pick("queries", [4, 1, 8]), () => run.call("query", draw.chance("streams", 0.4))],
    [draw.pick("serving", [24, 8]), serve],
    [30, () => run.replies.length > 0 && run.deliver()],
    [6, () => run.tick()],
    [2, redirect],
    [4, toggle],
    [1, () => run.cancel()],
    [1, () => run.step(() => run.client.node.request("leave"))],
  ] as const;
  for (let step = 0; step < 300; step++) takeAction(draw, actions);
};

/** Server 1 leads. If it is not `reachable`, it is silent, and the others forward when they are asked to. */
const serveCalmly = (run: Run, reachable: boolean, forwarders: Set<number>): void => {
  for (let rounds = 0; run.unanswered.length > 0; rounds++) {
    ensure(rounds < 100, "the client falls silent until its next tick");
    for (const request of run.unanswered.splice(0)) {
      const { to, message } = request;
      if (message.kind === "forward") forwarders.add(to);
      const replies =
        to === 1 || forwarders.has(to)
          ? answerTo(run, request, (answer) => ({ kind: "answer", answer }))
          : refusalOf(request, "not leader", { leader: 1, forwards: !reachable });
      if (to !== 1 || reachable) for (const reply of replies) run.replies.push([to, reply]);
    }
    while (run.replies.length > 0) run.deliver();
  }
};

it("whatever servers reply, a client reports true outcomes on time, retries what is due, and finds the leader", () => {
  const exercised = new Set<unknown>();
  forSeeds(120, (draw) => {
    const run = new Run(draw);
    const { model } = run;
    const reachable = draw.chance("reachable", 0.5);
    const forwarders = new Set<number>();
    disturb(run, draw);
    for (const server of servers) if (run.client.connected.has(server)) run.connect(server, false);
    for (const server of [...servers].reverse()) run.connect(server, true);
    run.call("execute", true);
    for (let tick = 0; model.commands.size + model.queries.size > 0; tick++) {
      ensure(tick < 12, "every call ends");
      serveCalmly(run, reachable, forwarders);
      run.tick();
    }
    const sent = [run.call("execute", false, false), run.call("execute", false)].flat();
    serveCalmly(run, reachable, forwarders);
    ensureEqual([sent.length, model.commands.size], [1, 0], "the messages for two commands, and the unanswered ones");
    const closes = run.step(() => run.client.node.request("leave")).map(({ message }) => message.kind);
    ensureEqual([closes, run.client.s.calls.size], [["close"], 0], "leaving");
    for (const why of run.exercised) exercised.add(why);
  });
  const ofSessions = ["session expired", "answer forgotten", "too many sessions", "too many commands"];
  const others = ["timeout", "cancelled", "overloaded", "disk full", "malformed", "machine failed", "too large"];
  expect(exercised).toEqual(new Set([undefined, ...ofSessions, ...others]));
});
