import { connect, type Socket, type TcpNetConnectOpts } from "node:net";
import { onAbort } from "../abort-actions.ts";
import type { Address } from "../address.ts";
import { nameLookups } from "../names/name-lookups.ts";

/**
 * Delay before another attempt starts in parallel. The kernel retransmits a lost SYN after 1, 3, 7 s and so on, so a
 * single attempt would notice the end of an outage that much later.
 */
const attemptDelayMs = 400;
/** Time limit for all attempts together, unless the caller sets a shorter one. */
export const connectMsMax: number = 5_000;

/** What an attempt to connect to an address is waiting for. */
export const silenceText = ({ host }: Address): string =>
  nameLookups.isAwaited(host) ? `cannot resolve ${host}: no answer from DNS` : "no answer";

interface OpenOptions {
  readonly timeoutMs?: number | undefined;
  /** Aborted when the caller will make no further attempt. By default `signal`. */
  readonly owner?: AbortSignal;
  readonly start?: (options: TcpNetConnectOpts) => Socket;
}

/**
 * Opens a TCP connection. A new attempt starts every `attemptDelayMs` while the earlier ones continue, so a distant
 * server whose answer takes longer than that is reached too. The first success cancels the other attempts.
 */
export const openSocket = (
  address: Address,
  signal: AbortSignal,
  { timeoutMs = connectMsMax, owner = signal, start = connect }: OpenOptions = {},
): Promise<Socket> =>
  new Promise((resolve, reject) => {
    if (signal.aborted) return reject(new Error("cancelled"));
    const attempts = new Set<Socket>();
    const end = (opened: Socket | null): void => {
      clearInterval(next);
      clearTimeout(late);
      keep();
      for (const socket of attempts) if (socket !== opened) socket.destroy();
    };
    const fail = (error: Error): void => {
      end(null);
      reject(error);
    };
    const attempt = (): void => {
      const socket = start({ host: address.host, port: address.port, lookup: nameLookups.functionFor(owner) });
      attempts.add(socket);
      socket.once("error", fail);
      socket.once("connect", () => {
        socket.removeListener("error", fail);
        end(socket);
        resolve(socket);
      });
    };
    // Attempts that wait for one lookup would all connect at once.
    const next = setInterval(() => {
      if (!nameLookups.isAwaited(address.host)) attempt();
    }, attemptDelayMs);
    const late = setTimeout(() => fail(new Error(`${silenceText(address)} within ${timeoutMs / 1_000} s`)), timeoutMs);
    const keep = onAbort(signal, () => fail(new Error("cancelled")));
    attempt();
  });
