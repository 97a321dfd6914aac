import { ensure, ensureEqual } from "../../../../test/support/for-seeds.ts";
import { type CommandEnd, type CommandRun, commandsOf } from "../entry.ts";
import type { Consistency, ToClient } from "../service-messages.ts";
import type { Request } from "./played-servers.ts";

type Reply<Kind = string> = ToClient<unknown, unknown> & { readonly kind: Kind };
type End = readonly [call: number, outcome: unknown];

interface Command {
  readonly dueTick: number;
  /**
   * The session and sequence number under which the command was sent. Null before that, and after the session has
   * expired.
   */
  place: { readonly session: number; readonly sequence: number } | null;
  /** Copies sent and not yet rejected. */
  copies: number;
  why: string;
}

interface Query {
  readonly dueTick: number;
  readonly streams: boolean;
  /** The server that got it last, or whose parts arrive. */
  server: number | null;
  why: string;
  /** No retry is needed until this tick. */
  quietUntil: number;
  parts: { readonly index: number; readonly results: unknown[] } | null;
}

export const commandsMax = 3;

export const consistencyOf = (call: number): Consistency => (call % 3 === 0 ? "serializable" : "linearizable");

/**
 * A model that predicts the outcomes that a client must report, from the client's messages alone. Commands and queries
 * are identified by the number of their call. `holdTicks` is how long a client waits after a part of an answer, or
 * after the notice that a query is held.
 */
export class ClientModel {
  readonly commands = new Map<number, Command>();
  readonly queries = new Map<number, Query>();
  /** The outcomes that are due in this step. */
  readonly ends: End[] = [];
  ticks = 0;
  readonly #holdTicks: number;
  /** The call at each "session/sequence". */
  readonly #calls = new Map<string, number>();
  readonly #queued = new Set<number>();
  #session: number | null = null;
  #token = 0;

  constructor(holdTicks: number) {
    this.#holdTicks = holdTicks;
  }

  #end(call: number, outcome: unknown): void {
    if (this.commands.delete(call) || this.queries.delete(call)) this.ends.push([call, outcome]);
  }

  #fail(call: number, why: string, happened?: string): void {
    const copies = this.commands.get(call)?.copies;
    const effect = copies === undefined ? {} : { happened: happened ?? (copies === 0 ? "no" : "maybe") };
    this.#end(call, { kind: "failed", why, ...effect });
  }

  #onRun(run: CommandRun): void {
    const { session, first, count, doneBelow } = run;
    for (const [at, call] of commandsOf<number>(run)!.entries()) {
      const command = this.commands.get(call);
      const place = { session, sequence: first + at };
      ensure(command !== undefined, "a command is not sent after its end");
      ensureEqual(place, command!.place ?? place, "the number of a retry");
      ensureEqual(this.#calls.get(`${session}/${first + at}`) ?? call, call, "the command with this number");
      this.#calls.set(`${session}/${first + at}`, call);
      Object.assign(command!, { place, copies: command!.copies + 1 });
    }
    const pending = [...this.commands.values()].flatMap(({ place }) =>
      place?.session === session ? place.sequence : [],
    );
    ensure(doneBelow <= Math.min(...pending), "a client acknowledges only answers that it has");
    if (session === this.#session) ensure(first + count <= doneBelow + commandsMax, "commands stay within the window");
  }

  onRequest({ to, message }: Request): void {
    if (message.kind === "execute") this.#onRun(message.run);
    else if (message.kind === "open") this.#token = message.token;
    else if (message.kind === "close" && message.session === this.#session) {
      ensure(this.commands.size === 0, "a session with pending commands stays open");
      this.#session = null;
    } else if (message.kind === "query")
      for (const id of message.ids) {
        const query = this.queries.get(id);
        ensure(query !== undefined, "a query is not sent after its end");
        ensureEqual(message.consistency, consistencyOf(id), "the consistency of a query");
        if (this.#queued.delete(id)) query!.server = to;
        else ensure(this.#ask(query!, to), "an arriving answer is not interrupted");
      }
  }

  #ask(query: Query, server: number): boolean {
    const mayAsk = query.parts === null || query.quietUntil < this.ticks;
    if (mayAsk) Object.assign(query, { server, parts: null, quietUntil: 0 });
    return mayAsk;
  }

  /**
   * Models the client switching back to the sender of a reply. It queues its queries for that server before it handles
   * the reply, and sends them afterwards.
   */
  onReturn(server: number): void {
    for (const [id, query] of this.queries) if (this.#ask(query, server)) this.#queued.add(id);
  }

  #onCommandEnd(session: number, sequence: number, end: CommandEnd<unknown> | { kind: "refused"; why: "not leader" }) {
    const call = this.#calls.get(`${session}/${sequence}`)!;
    const command = this.commands.get(call);
    if (command === undefined) return;
    if (end.kind === "answer") return this.#end(call, end);
    if (end.kind !== "refused") return this.#fail(call, end.kind, "maybe");
    const { why } = end;
    const isCertain = --command.copies === 0;
    if (why === "session expired" && session === this.#session) this.#session = null;
    if (why === "answer forgotten") this.#fail(call, why, "yes");
    else if (why === "malformed" || why === (isCertain ? "disk full" : "session expired")) this.#fail(call, why);
    else if (why === "session expired") command.place = null;
    else if (why !== "not leader") command.why = why;
  }

  #dropParts(id: number, query: Query): void {
    if (query.streams && query.parts !== null) this.#fail(id, "timeout");
    query.parts = null;
  }

  #onPart(from: number, { id, index, number, result, isLast }: Reply<"part">): void {
    const query = this.queries.get(id);
    if (query === undefined) return;
    if (number === 0 && from === query.server && index !== query.parts?.index) this.#dropParts(id, query);
    if (!this.queries.has(id)) return;
    if (number === 0 && query.parts === null)
      Object.assign(query, { server: from, why: "timeout", parts: { index, results: [] } });
    const { parts, streams } = query;
    if (from !== query.server || parts?.index !== index || number !== parts.results.length) return;
    parts.results.push(result);
    query.quietUntil = streams ? Number.POSITIVE_INFINITY : this.ticks + this.#holdTicks;
    if (isLast) this.#end(id, { kind: "answer", result: streams ? result : parts.results.join(), index });
    else if (streams) this.ends.push([id, { kind: "answer", result, index }]);
  }

  #onQueryReply(from: number, reply: Reply<"results" | "held" | "queries refused">, id: number, at: number): void {
    const query = this.queries.get(id);
    if (query === undefined) return;
    if (reply.kind === "results") {
      if (!query.streams || query.parts === null)
        this.#end(id, { kind: "answer", result: reply.results[at], index: reply.index });
    } else if (reply.kind === "held") {
      if (from === query.server) Object.assign(query, { why: "timeout", quietUntil: this.ticks + this.#holdTicks });
    } else if (reply.why === "overloaded") query.why = reply.why;
    else if (reply.why !== "not leader") this.#fail(id, reply.why);
  }

  onReply(from: number, reply: Reply): void {
    if (reply.kind === "executed")
      for (const [at, end] of reply.ends.entries()) this.#onCommandEnd(reply.session, reply.first + at, end);
    else if (reply.kind === "commands refused")
      for (let at = 0; at < reply.count; at++)
        this.#onCommandEnd(reply.session, reply.first + at, { kind: "refused", why: reply.why } as never);
    else if (reply.kind === "part") this.#onPart(from, reply);
    else if ("ids" in reply && reply.kind !== "pushed")
      for (const [at, id] of reply.ids.entries()) this.#onQueryReply(from, reply, id, at);
    else if (reply.kind === "opened" && this.#token !== 0) {
      this.#session = reply.session;
      this.#token = 0;
    } else if (reply.kind === "open refused" && reply.token === this.#token && reply.why !== "not leader")
      for (const command of this.commands.values()) if (command.place === null) command.why = reply.why;
  }

  onDisconnected(server: number): void {
    for (const [id, query] of this.queries) if (query.server === server) this.#dropParts(id, query);
  }

  onCancelled(call: number): void {
    this.#fail(call, "cancelled");
  }

  onTick(): void {
    this.ticks++;
    for (const [call, { dueTick, why }] of this.commands) if (dueTick <= this.ticks) this.#fail(call, why);
    for (const [call, { dueTick, why, streams, parts }] of this.queries)
      if (dueTick <= this.ticks && !(streams && parts !== null)) this.#fail(call, why);
  }
}
