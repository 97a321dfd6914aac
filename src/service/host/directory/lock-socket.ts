import { once } from "node:events";
import { connect, createServer, type Server } from "node:net";

/** Time for the holder of a lock to send its process id. */
const greetingMsMax = 500;
/** Attempts if the connection closes without an answer. After that, the holder is treated as unknown. */
const attemptsMax = 10;

/** The process that listens on the socket of a lock. */
export interface LockHolder {
  /** Null if unknown: the process is paused, or belongs to another user. */
  readonly processId: number | null;
  /** It is still looking for other holders, and may give up the lock. */
  readonly isTrying: boolean;
}

/** Whether a system error has one of these codes. */
export const isCode = (error: unknown, ...codes: readonly string[]): boolean =>
  codes.includes((error as { readonly code?: string }).code ?? "");

/**
 * The message that a listener sends on connection; null if it closes the connection without one.
 *
 * @throws the system error.
 */
const greetingAt = async (path: string): Promise<string | null> => {
  const socket = connect(path);
  const signal = AbortSignal.timeout(greetingMsMax);
  try {
    const greeting = once(socket, "data", { signal }).then(([bytes]) => (bytes as Buffer).toString("latin1"));
    return await Promise.race([greeting, once(socket, "close", { signal }).then(() => null)]);
  } finally {
    socket.destroy();
  }
};

/** `isGone`: no listener. `isGoing`: a listener is closing, which resets the connections in its queue. */
const isGone = (error: unknown): boolean => isCode(error, "ECONNREFUSED", "ENOENT");
const isDisconnect = (error: unknown): boolean => isCode(error, "ECONNRESET", "EPIPE");

/** The process that listens on a socket; null if there is none. */
export const holderAt = async (path: string): Promise<LockHolder | null> => {
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    try {
      const greeting = await greetingAt(path);
      // A listener that closes without a greeting is not a holder: it is giving way to another contender. If that other
      // contender gave up too, neither would get the lock.
      if (greeting === null) continue;
      const [processId, state] = greeting.split(" ");
      return {
        processId: Number.isSafeInteger(Number(processId)) ? Number(processId) : null,
        isTrying: state === "trying",
      };
    } catch (error) {
      if (isGone(error)) return null;
      if (!isDisconnect(error)) break;
    }
  }
  return { processId: null, isTrying: false };
};

/**
 * Listens on a socket and sends the process id and state on each connection.
 *
 * @throws the system error.
 */
export const listenAt = async (path: string, state: () => "held" | "trying"): Promise<Server> => {
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.end(`${process.pid} ${state()}`);
  });
  // Exclusive: Node would share the socket between the workers of a `cluster`, and each would believe that it holds the
  // lock.
  server.listen({ path, exclusive: true });
  await once(server, "listening");
  server.unref();
  return server;
};
