// The obsolete tables of a long-lived `Set` would move every call to V8's old generation, and a timer for each call
// would be slow. The rows "gets" of `npm run bench -- etcd-api` measure this module.
import { timerMs } from "../../../host/timers/timer-limit.ts";
import { type Call, TimeLimit } from "./call.ts";
import type { Status } from "./statuses.ts";

/** The calls are searched for exceeded limits at most once in this time. */
const searchPauseMs = 25;

/** The calls that have not ended, as a linked list, with one timer for all their time limits. */
export class PendingCalls {
  size = 0;
  #newest: Call | null = null;
  #timer: NodeJS.Timeout | undefined;
  #searchAtMs = Number.POSITIVE_INFINITY;

  add(call: Call): void {
    call.older = this.#newest;
    if (call.older !== null) call.older.newer = call;
    this.#newest = call;
    this.size++;
  }

  delete(call: Call): void {
    const { older, newer } = call;
    if (older !== null) older.newer = newer;
    if (newer === null) this.#newest = older;
    else newer.older = older;
    call.older = null;
    call.newer = null;
    this.size--;
  }

  /** Oldest first. */
  list(): readonly Call[] {
    const calls: Call[] = [];
    for (let call = this.#newest; call !== null; call = call.older) calls.push(call);
    return calls.reverse();
  }

  abortAfter(call: Call, ms: number, status: Status): TimeLimit {
    call.limits = new TimeLimit(performance.now() + ms, status, call.limits);
    this.#searchBy(call.limits.atMs);
    return call.limits;
  }

  #searchBy(atMs: number): void {
    if (atMs + searchPauseMs >= this.#searchAtMs) return;
    clearTimeout(this.#timer);
    this.#searchAtMs = atMs;
    this.#timer = setTimeout(() => this.#search(), timerMs(Math.max(searchPauseMs, atMs - performance.now()))).unref();
  }

  #search(): void {
    const nowMs = performance.now();
    let nextMs = Number.POSITIVE_INFINITY;
    this.#searchAtMs = nextMs;
    for (const call of this.list())
      for (let limit = call.limits; limit !== null && !call.isOver; limit = limit.next)
        if (limit.atMs <= nowMs) call.abort(limit.status);
        else nextMs = Math.min(nextMs, limit.atMs);
    this.#searchBy(nextMs);
  }
}
