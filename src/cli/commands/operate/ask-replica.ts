import type { Connector, ReplicaLink } from "../../../service/client/connection/replica-link.ts";
import type { Address } from "../../../service/host/index.ts";
import type { OperatorAnswer, OperatorRequest } from "../../../service/wire/client-protocol.ts";

const timeoutMs = 3_000;

/**
 * Sends one request to one address, and waits for the answer. Unlike a client, it neither retries nor tries other
 * addresses. @throws the error of the connection.
 */
export const askReplica = async (
  connector: Connector,
  member: number,
  address: Address,
  request: OperatorRequest,
  deadline?: AbortSignal,
): Promise<OperatorAnswer> => {
  deadline?.throwIfAborted();
  const ended = new AbortController();
  let link: ReplicaLink | undefined;
  let late: NodeJS.Timeout | undefined;
  try {
    const answer = await new Promise<OperatorAnswer>((resolve, reject) => {
      late = setTimeout(() => reject(new Error("no answer in time")), timeoutMs);
      deadline?.addEventListener("abort", () => reject(deadline.reason), { signal: ended.signal });
      const onMessage = (message: unknown): void => resolve(message as OperatorAnswer);
      const events = { onOpen: () => link!.send(request), onMessage, onEnd: reject };
      connector({ member, address, signal: ended.signal, timeoutMs }, events).then((opened) => {
        link = opened;
      }, reject);
    });
    link!.close();
    return answer;
  } catch (error) {
    link?.destroy();
    throw error;
  } finally {
    clearTimeout(late);
    ended.abort();
  }
};
