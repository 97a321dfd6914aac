import type { Links, Log, Module, NodeId } from "../../../model/index.ts";
import { perNode } from "../../../model/index.ts";
import { type FifoLinkRules, fifoLinkRules } from "./fifo-link.ts";
import type { Numbered } from "./perfect-link.ts";

/** A message in the sender's log. */
interface Outgoing<M> extends Numbered<M> {
  readonly to: NodeId;
}

/** A message in the receiver's log. */
interface Incoming<M> {
  readonly from: NodeId;
  readonly message: M;
}

/**
 * FIFO links for processes that recover: a FIFO link with both counters on disk. The counters alone aren't enough. If
 * the sender logs counter 3 and crashes before it sends message 2, the receiver waits for 2 forever. So the sender logs
 * each message with its number and resends it after recovery. If the receiver logs counter 3 and crashes before it
 * delivers 2, message 2 is lost. So the receiver logs messages too and delivers them again after recovery. The counters
 * are the lengths of the logs.
 *
 * The logs only grow. Truncating them would need acknowledgements, and a user that reports what it has persisted.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithms 2.3 and 2.11 joined; Kleppmann, Distributed Systems, exercise
 * 5.
 */
export const durableFifoLink = <M>({
  rules = {},
}: {
  readonly rules?: Partial<FifoLinkRules>;
} = {}): Module<{
  provides: Links<M>;
  uses: { stubborn: Links<Numbered<M>> };
  state: { sent: number[]; next: number[]; waiting: Numbered<M>[][] };
  disk: { outbox: Log<Outgoing<M>>; inbox: Log<Incoming<M>> };
}> => {
  const { isNext } = { ...fifoLinkRules, ...rules };
  return {
    name: "durable FIFO link",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithms 2.3 and 2.11",
    disk: { outbox: "log", inbox: "log" },
    init: ({ nodes }) => ({
      sent: perNode(nodes, () => 0),
      next: perNode(nodes, () => 0),
      waiting: perNode(nodes, () => []),
    }),
    start(s, io) {
      const { outbox, inbox } = io.disk;
      for (let at = outbox.first; at < outbox.end; at++) {
        const { to, sequence, message } = outbox.at(at);
        s.sent[to] = sequence + 1;
        io.stubborn.send(to, { sequence, message });
      }
      for (let at = inbox.first; at < inbox.end; at++) {
        const { from, message } = inbox.at(at);
        s.next[from]!++;
        io.up.deliver(from, message);
      }
    },
    upon: {
      request: {
        send(s, io, to, message) {
          const sequence = s.sent[to]!++;
          io.disk.outbox.append({ to, sequence, message });
          io.stubborn.send(to, { sequence, message });
        },
      },
      stubborn: {
        deliver(s, io, from, numbered) {
          const waiting = s.waiting[from]!;
          if (numbered.sequence < s.next[from]! || waiting.some(({ sequence }) => sequence === numbered.sequence))
            return;
          waiting.push(numbered);
          const ready = (): number => waiting.findIndex(({ sequence }) => isNext(s.next[from]!, sequence));
          for (let at = ready(); at >= 0; at = ready()) {
            const { message } = waiting.splice(at, 1)[0]!;
            s.next[from]!++;
            io.disk.inbox.append({ from, message });
            io.up.deliver(from, message);
          }
        },
      },
    },
  };
};
