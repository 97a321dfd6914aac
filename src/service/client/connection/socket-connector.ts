import type { Socket } from "node:net";
import type { Security } from "../../host/index.ts";
import { lacksRequiredFeature } from "../../host/transport/features.ts";
import { tooOldText } from "../../host/transport/upgrade-window.ts";
import { clientProtocol, type ReplicaHello } from "../../wire/client-protocol.ts";
import { addressText } from "../../wire/configuration-fields.ts";
import { FrameSocket } from "../../wire/frame-socket.ts";
import { dialerOf } from "./dialer.ts";
import type { Connector, LinkEvents, LinkTarget, ReplicaLink } from "./replica-link.ts";

const limits = { frameBytesMax: 64 * 1024 * 1024, queueBytesMax: 256 * 1024 * 1024 };
/** Time for a replica to greet a new connection. */
const welcomeMsMax = 5_000;

/** Sends the client's greeting. The link is open once the intended replica has responded. */
const linkOver = (
  socket: Socket,
  cluster: string,
  { member, address }: LinkTarget,
  events: LinkEvents,
): ReplicaLink => {
  let isOpen = false;
  const onHello = (hello: ReplicaHello): void => {
    if (hello.kind === "refused") throw new Error(`refused: ${hello.why}`);
    if (hello.member !== member) throw new Error(`${addressText(address)} is replica ${hello.member}, not ${member}`);
    if (!Array.isArray(hello.features) || lacksRequiredFeature(hello.features)) throw new Error(`it ${tooOldText}`);
    isOpen = true;
    frames.startHeartbeats();
    events.onOpen(hello.features);
  };
  const onValue = (value: unknown): void => (isOpen ? events.onMessage(value) : onHello(value as ReplicaHello));
  const frames = new FrameSocket(socket, limits, { onValue, onEnd: events.onEnd }, true);
  frames.greet({ protocol: clientProtocol, cluster });
  // Heartbeats start after the greeting, so a network failure before it needs a timeout.
  const late = setTimeout(() => {
    if (!isOpen) frames.destroy(new Error("connected, but not greeted in time"));
  }, welcomeMsMax);
  socket.once("close", () => clearTimeout(late));
  return frames;
};

/**
 * Opens links over the network, in the native protocol. `whyNot` may refuse a connected socket by giving a reason.
 *
 * @throws CertificateError if the files do not belong together, are not valid now, or are for another cluster.
 */
export const socketConnector = async (
  security: Security,
  cluster: string,
  whyNot: (socket: Socket) => string | null = () => null,
): Promise<Connector> => {
  const dial = await dialerOf(security, cluster);
  return async (target, events) => {
    const socket = await dial(target.member, target.address, target.signal, target.timeoutMs);
    const why = whyNot(socket);
    if (why === null) return linkOver(socket, cluster, target, events);
    socket.destroy();
    throw new Error(why);
  };
};
