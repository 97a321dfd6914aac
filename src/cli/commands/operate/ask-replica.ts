import type { Connector, ReplicaLink } from "../../../service/client/connection/replica-link.ts";
import type { Address } from "../../../service/host/index.ts";
import type { OperatorRequest } from "../../../service/wire/client-protocol.ts";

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
): Promise<void> => {
  const signal = AbortSignal.timeout(timeoutMs);
  let link: ReplicaLink | undefined;
  await new Promise<void>((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason));
    const events = { onOpen: () => link!.send(request), onMessage: () => resolve(), onEnd: reject };
    connector({ member, address, signal, timeoutMs }, events).then((opened) => {
      link = opened;
    }, reject);
  }).then(
    () => link?.close(),
    (error: unknown) => {
      link?.destroy();
      throw error;
    },
  );
};
