import type { Links, Module, NodeId, Signed } from "../../../model/index.ts";
import type {
  ClientMessage,
  Order,
  ReplicaMessage,
  Reply,
  ViewChange,
} from "../../../service/consensus/pbft/messages.ts";

type Sign = <T>(body: T) => Signed<T>;

/** What a liar says to a receiver instead of a message. It can sign only in its own name. */
export type Lie<M> = (message: M, sign: Sign, to: NodeId) => M;

/** The links of a replica that runs the correct protocol. They replace its outgoing messages with lies. */
export const lyingLinks = <M>(
  lie: Lie<M>,
): Module<{
  provides: Links<M>;
  uses: { links: Links<M> };
  state: Record<never, never>;
}> => ({
  name: "links of a liar",
  source: "Lamport, Shostak and Pease 1982: a traitor may say anything in its own name",
  marks: ["a lie"],
  init: () => ({}),
  upon: {
    request: {
      send(_s, io, to, message) {
        const said = lie(message, (body) => io.sign(body), to);
        if (said !== message) io.mark("a lie");
        io.links.send(to, said);
      },
    },
    links: { deliver: (_s, io, from, message) => io.up.deliver(from, message) },
  },
});

/** Tells every client a result that no replica has computed. */
export const wrongResults =
  <Operation, Result>(wrong: Result): Lie<ClientMessage<Operation, Result>> =>
  (message, sign) => {
    if (message.kind !== "reply") return message;
    const reply = sign<Reply<Result>>({ ...message.reply.body, outcome: { kind: "result", result: wrong } });
    return { kind: "reply", reply };
  };

/**
 * Claims in a view change that an empty batch was prepared, without any prepares to prove it. It also starts view
 * changes itself, by sending them in place of its progress reports.
 */
export const inventedCertificates =
  (digestOf: (value: unknown) => string): Lie<ReplicaMessage<never>> =>
  (message, sign) => {
    const inventIn = (body: ViewChange): ReplicaMessage<never> => {
      const sequence = body.stable.sequence + 1;
      const order = sign<Order>({ phase: "pre-prepare", view: body.view - 1, sequence, digest: digestOf([]) });
      return { kind: "view-change", change: sign({ ...body, prepared: [{ order, prepares: [] }] }) };
    };
    if (message.kind === "view-change") return inventIn(message.change.body);
    if (message.kind !== "progress") return message;
    const { view, isInView, stable, executed } = message.progress;
    // Lie only before the first stable checkpoint. Afterwards, a view change would need the other replicas' signatures
    // for that checkpoint.
    if (!isInView || stable > 0 || executed === 0) return message;
    return inventIn({ view: view + 1, stable: { sequence: 0, digest: "" }, proof: [], prepared: [] });
  };

/**
 * Equivocates as the primary: replicas with an odd number get an empty batch under the same sequence number, and a
 * commit for it.
 */
export const twoBatches =
  (digestOf: (value: unknown) => string): Lie<ReplicaMessage<never>> =>
  (message, sign, to) => {
    if (to % 2 === 0) return message;
    if (message.kind === "commit") return { ...message, digest: digestOf([]) };
    if (message.kind !== "pre-prepare") return message;
    const order = sign<Order>({ ...message.order.body, digest: digestOf([]) });
    return { kind: "pre-prepare", order, batch: [] };
  };
