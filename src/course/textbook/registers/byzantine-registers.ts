import {
  anything,
  equal,
  fieldsOf,
  type Module,
  type NodeId,
  type Signed,
  signedOf,
  wholeNumber,
} from "../../../model/index.ts";
import type { QuorumCall } from "./quorum-call.ts";
import type { Register } from "./register.ts";

/** A value with the timestamp that the only writer gave it. */
export interface Timestamped<V> {
  readonly ts: number;
  readonly value: V | null;
}

/** Options of both Byzantine registers. */
export interface ByzantineRegisterOptions {
  /** The only process that writes. Writer and readers may crash, but don't lie. */
  readonly writer: NodeId;
  /** A known bug to inject. */
  readonly bug?: "believes-f-replies" | "any-process-writes" | "unverified-value" | undefined;
}

interface RegisterSpec<V, Stored> {
  provides: Register<V>;
  uses: { consult: QuorumCall<"read", Stored>; impose: QuorumCall<Stored, "ack"> };
  state: { stored: Stored; writes: number };
}

const initial = { ts: 0, value: null };
const isPair = fieldsOf<Timestamped<unknown>>({ ts: wholeNumber, value: anything });
const isSignedPair = signedOf(isPair);

const highestValue = <V>(pairs: readonly Timestamped<V>[]): V | null =>
  pairs.reduce<Timestamped<V>>((a, b) => (b.ts > a.ts ? b : a), initial).value;

/**
 * A safe register without signatures, for n > 4f. Reads and writes need quorums of more than (n + 2f) / 2 processes, so
 * any two quorums share f + 1 correct processes. A reader believes only a value that more than f processes report.
 * During a write it can happen that no value has enough reports, and the read then returns null.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 4.14, "Byzantine Masking Quorum"; Malkhi and Reiter 1998.
 */
export const maskingQuorumRegister = <V>({
  writer,
  f,
  bug,
}: ByzantineRegisterOptions & { readonly f: number }): Module<RegisterSpec<V, Timestamped<V>>> => ({
  name: "masking quorum register",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 4.14",
  init: () => ({ stored: initial, writes: 0 }),
  upon: {
    request: {
      write: (s, io, value) => io.impose.ask({ ts: ++s.writes, value }),
      read: (_s, io) => io.consult.ask("read"),
    },
    consult: {
      asked: (s, io, reader, call) => io.consult.answer(reader, call, s.stored),
      gathered(_s, io, replies) {
        const reportsMin = bug === "believes-f-replies" ? f : f + 1;
        const reportsOf = (pair: Timestamped<V>): number => replies.filter((other) => equal(other, pair)).length;
        io.up.readReturn(highestValue(replies.filter((pair) => isPair(pair) && reportsOf(pair) >= reportsMin)));
      },
    },
    impose: {
      asked(s, io, from, call, pair) {
        const mayWrite = from === writer || bug === "any-process-writes";
        if (!mayWrite || !isPair(pair)) return io.note("refuses the write");
        if (pair.ts > s.stored.ts) s.stored = pair;
        io.impose.answer(from, call, "ack");
      },
      gathered: (_s, io) => io.up.writeReturn(),
    },
  },
});

/**
 * A regular register with signatures, for n > 3f. A liar can only hide a value or return an old one. So it is enough
 * that two quorums share one correct process: reads and writes need quorums of more than (n + f) / 2.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 4.15, "Authenticated-Data Byzantine Quorum".
 */
export const authenticatedDataRegister = <V>({
  writer,
  bug,
}: ByzantineRegisterOptions): Module<RegisterSpec<V, Signed<Timestamped<V>> | null>> => ({
  name: "authenticated-data register",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 4.15",
  init: () => ({ stored: null, writes: 0 }),
  upon: {
    request: {
      write: (s, io, value) => io.impose.ask(io.sign({ ts: ++s.writes, value })),
      read: (_s, io) => io.consult.ask("read"),
    },
    consult: {
      asked: (s, io, reader, call) => io.consult.answer(reader, call, s.stored),
      gathered(_s, io, replies) {
        const genuine = replies
          .filter((reply): reply is Signed<Timestamped<V>> => isSignedPair(reply))
          .filter((reply) => reply.signer === writer && (io.verify(reply) || bug === "unverified-value"));
        io.up.readReturn(highestValue(genuine.map(({ body }) => body)));
      },
    },
    impose: {
      asked(s, io, from, call, signed) {
        if (from !== writer || signed === null || !isSignedPair(signed)) return io.note("refuses the write");
        if (signed.body.ts > (s.stored?.body.ts ?? 0)) s.stored = signed;
        io.impose.answer(from, call, "ack");
      },
      gathered: (_s, io) => io.up.writeReturn(),
    },
  },
});
