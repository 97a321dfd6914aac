import { createSocket } from "node:dgram";
import { once } from "node:events";
import { memberStatuses, type SwimMessage } from "../../../../course/textbook/membership/swim-types.ts";
import { kindsOf, listOf, optional, type Shape, wholeNumber } from "../../../../model/contract/shape.ts";
import { errorText } from "../../../../service/host/error-text.ts";
import { CliError } from "../../../../tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../../tools/errors/exit-code.ts";

const loopback = "127.0.0.1";

const aPort: Shape = (value) => wholeNumber(value) && (value as number) >= 1 && (value as number) <= 65_535;
const aBelief: Shape = (value) =>
  Array.isArray(value) &&
  value.length === 3 &&
  aPort(value[0]) &&
  memberStatuses.includes(value[1]) &&
  wholeNumber(value[2]);
const list = { gossip: optional(listOf(aBelief)) };
const probe = { ...list, target: aPort, prober: aPort, period: wholeNumber };
const aMessage = kindsOf<SwimMessage>({ ping: probe, "ping-req": probe, ack: probe, sync: list, list });

/** The message in a datagram, or undefined if it has none. */
export const readDatagram = (datagram: Buffer): SwimMessage | undefined => {
  try {
    const value: unknown = JSON.parse(datagram.toString());
    return aMessage(value) ? (value as SwimMessage) : undefined;
  } catch {
    return undefined;
  }
};

/** A fair-loss link between the processes of this machine, which are named by their UDP ports. */
export interface SwimSocket {
  readonly port: number;
  readonly send: (to: number, message: unknown) => void;
  readonly onMessage: (handler: (from: number, message: SwimMessage) => void) => void;
  readonly close: () => void;
}

/** Binds a port; 0 selects a free one. */
export const openSwimSocket = async (port: number): Promise<SwimSocket> => {
  const socket = createSocket("udp4");
  try {
    await once(socket.bind(port, loopback), "listening");
  } catch (cause) {
    socket.close();
    throw new CliError(
      exitUnavailable,
      `cannot listen on UDP port ${port}: ${errorText(cause as Error)}. Give another --port, or 0 for any.`,
      { cause },
    );
  }
  // From here on an error means a lost datagram, which the protocol tolerates.
  socket.on("error", () => undefined);
  return {
    port: socket.address().port,
    send: (to, message) => socket.send(JSON.stringify(message), to, loopback),
    onMessage(handler) {
      socket.on("message", (datagram, sender) => {
        const message = readDatagram(datagram);
        if (message !== undefined && sender.address === loopback && aPort(sender.port)) handler(sender.port, message);
      });
    },
    close: () => void socket.close(),
  };
};
