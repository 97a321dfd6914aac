import type { IO, Links, Module, NodeId } from "../../../model/index.ts";
import type { Register } from "../registers/index.ts";

type Message =
  | { readonly kind: "query"; readonly read: number }
  | { readonly kind: "current"; readonly read: number; readonly value: number };

interface CapSpec {
  provides: Register<number>;
  uses: { links: Links<Message> };
  state: { value: number; reads: number; isReading: boolean };
  timers: { noReply: [] };
}

/** Options of the register. */
export interface CapOptions {
  /** The only process that writes. */
  readonly writer: NodeId;
  /** What a reader does if the writer does not reply in time. */
  readonly choice: "wait" | "answer";
  readonly timeoutMs: number;
  /** A known bug to inject. */
  readonly bug?: "trusts-cached-value" | undefined;
}

const answer = (s: CapSpec["state"], io: IO<CapSpec>): void => {
  s.isReading = false;
  io.timers.noReply.cancel();
  io.up.readReturn(s.value);
};

/**
 * The register in the proof of the CAP theorem. A reader that is cut off from the writer cannot tell whether a write has
 * completed. It can wait, which gives up availability, or answer with its copy, which gives up linearizability.
 *
 * Source: Gilbert, Lynch 2002, Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web
 * Services.
 */
export const capRegister = ({ writer, choice, timeoutMs, bug }: CapOptions): Module<CapSpec> => ({
  name: "register with a central copy",
  source: "Gilbert, Lynch 2002",
  init: () => ({ value: 0, reads: 0, isReading: false }),
  upon: {
    request: {
      write(s, io, value) {
        if (io.self !== writer) return io.note("not the writer");
        s.value = value;
        io.up.writeReturn();
      },
      read(s, io) {
        s.isReading = true;
        io.links.send(writer, { kind: "query", read: ++s.reads });
        io.timers.noReply.set(timeoutMs);
        if (bug === "trusts-cached-value") answer(s, io);
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "query") return io.links.send(from, { kind: "current", read: m.read, value: s.value });
        if (m.read !== s.reads) return;
        if (io.self !== writer) s.value = m.value;
        if (s.isReading) answer(s, io);
      },
    },
    timer: {
      noReply(s, io) {
        if (choice === "answer") answer(s, io);
        else io.note("keeps waiting: its copy may be stale");
      },
    },
  },
});
