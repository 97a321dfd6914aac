/*
 * While an entry is paused, the state is halfway through a command. So every request except `askHash`, which serves the
 * status, is queued, and the queue is handled in order afterwards. The replica thus sees the same sequence of
 * indications as without the pause. The queue is bounded: the log limits how many entries can wait, and the replica
 * sends one batch of queries at a time.
 */
import type { Module } from "../../../model/index.ts";
import type { Host, HostIO, HostSpec } from "./host-options.ts";

type Handlers = Module<HostSpec<unknown, unknown, unknown, unknown>>["upon"];
type Handler = (s: Host, io: HostIO, ...args: unknown[]) => void;

/**
 * The number of queued requests that one step handles. In addition, each new request causes one queued request to be
 * handled.
 */
const requestsPerStep = 8;

export const withDeferral = ({ request, timer }: Handlers): Handlers => {
  const handlers = request as unknown as Readonly<Record<string, Handler>>;
  const catchUp = (s: Host, io: HostIO, count: number): void => {
    for (let left = count; left > 0 && s.applying === undefined && s.deferred!.length > 0; left--) {
      const [name, ...args] = s.deferred!.shift()!;
      handlers[name]!(s, io, ...args);
    }
  };
  const deferring =
    (name: string, handle: Handler): Handler =>
    (s, io, ...args) => {
      if (s.deferred !== undefined) {
        s.deferred.push([name, ...args]);
        return catchUp(s, io, 1);
      }
      handle(s, io, ...args);
      if (s.applying === undefined) return;
      s.deferred = [];
      io.timers.proceed.set(0);
    };
  const requests = Object.entries(handlers).map(([name, handle]) => [name, deferring(name, handle)]);
  return {
    request: { ...Object.fromEntries(requests), askHash: request.askHash },
    timer: {
      ...timer,
      proceed(s, io) {
        if (s.applying !== undefined) timer.proceed(s, io);
        catchUp(s, io, requestsPerStep);
        if (s.applying === undefined && s.deferred!.length === 0) delete s.deferred;
        else io.timers.proceed.set(0);
      },
    },
  };
};
