import type { Connector } from "../../../client/connection/replica-link.ts";
import { onAbort } from "../../../host/abort-actions.ts";
import { FairQueue } from "../admission/fair-queue.ts";

const attemptsMax = 4;
/** A failed attempt keeps its turn for this long, which slows the retries of all clients while a replica is down. */
const failurePauseMs = 20;

/**
 * Limits the concurrent attempts to connect to each member. Hundreds of TLS handshakes at once would delay the heartbeats
 * of both replicas. A client that waits for its link to the leader sends through its own replica meanwhile.
 */
export const pacedConnector = (connect: Connector): Connector => {
  const queues = new Map<number, FairQueue>();
  return async (target, events) => {
    const { member, signal } = target;
    if (!queues.has(member)) queues.set(member, new FairQueue({ fits: (attempts) => attempts <= attemptsMax }));
    const ticket = queues.get(member)!.claim(target, 1);
    if (ticket.turn !== null && !(await ticket.turn.finally(onAbort(signal, () => ticket.end())))) throw signal.reason;
    try {
      const link = await connect(target, events);
      ticket.end();
      return link;
    } catch (error) {
      setTimeout(() => ticket.end(), failurePauseMs).unref();
      throw error;
    }
  };
};
