import type { Links, Module, Spec } from "../../../../model/index.ts";
import type { Register } from "../../registers/index.ts";
import type { CommittedCommands } from "./figure-2-types.ts";

/** A command of the log. Reads are commands too: figure 2 has no other way to answer them. */
export interface Operation {
  /** Unique: a command that was proposed twice is applied once. */
  readonly id: string;
  /** What is written; null for a read. */
  readonly value: string | null;
}

interface RegisterSpec extends Spec {
  provides: Register<string>;
  uses: { log: CommittedCommands<Operation>; peers: Links<Operation> };
  state: { value: string | null; applied: string[]; open: Operation | null; count: number };
  timers: { retry: [] };
}

/** A register on the log of figure 2. A client asks every server until its command is committed. */
export const registerOnFigure2 = (retryMs: number): Module<RegisterSpec> => {
  type S = RegisterSpec["state"];
  type Io = Parameters<NonNullable<Module<RegisterSpec>["start"]>>[1];
  const ask = (s: S, io: Io): void => {
    if (s.open === null) return;
    for (const server of io.nodes) io.peers.send(server, s.open);
    io.timers.retry.set(retryMs);
  };
  const begin = (s: S, io: Io, value: string | null): void => {
    s.open = { id: `${io.self}.${io.incarnation}.${++s.count}`, value };
    ask(s, io);
  };
  return {
    name: "register on the log of figure 2",
    source: "Ongaro and Ousterhout 2014, section 8",
    init: () => ({ value: null, applied: [], open: null, count: 0 }),
    upon: {
      request: {
        read: (s, io) => begin(s, io, null),
        write: (s, io, value) => begin(s, io, value),
      },
      peers: { deliver: (_s, io, _from, operation) => io.log.propose(operation) },
      log: {
        elected: () => undefined,
        committed(s, io, _index, _term, { id, value }) {
          if (s.applied.includes(id)) return;
          s.applied.push(id);
          if (value !== null) s.value = value;
          if (s.open?.id !== id) return;
          s.open = null;
          io.timers.retry.cancel();
          if (value === null) io.up.readReturn(s.value);
          else io.up.writeReturn();
        },
      },
      timer: { retry: ask },
    },
  };
};
