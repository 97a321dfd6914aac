import { Socket } from "node:net";
import { running } from "../process/simulated-process.ts";
import { builtin, connectOptions } from "./node-internals.ts";
import { type NodeFunction, patch, refuse, refusing } from "./patch.ts";

export const noTls = "TLS is left out, and HTTPS runs without its encryption";

/** Makes a plain socket pass for an encrypted one. */
const asSecure = (socket: Socket): Socket => {
  running().machine.leaveOut("the encryption and the certificates of HTTPS");
  const refused = [
    "getPeerCertificate",
    "getPeerX509Certificate",
    "getCertificate",
    "getCipher",
    "getProtocol",
    "renegotiate",
    "exportKeyingMaterial",
    "getFinished",
    "getPeerFinished",
  ];
  return Object.assign(socket, {
    ...Object.fromEntries(refused.map((name) => [name, refusing(`TLSSocket.${name}`, noTls)])),
    encrypted: true,
    authorized: true,
    alpnProtocol: false,
    getSession: () => undefined,
    disableRenegotiation: () => undefined,
    isSessionReused: () => false,
    setMaxSendFragment: () => true,
  });
};

const connectSecurely: NodeFunction = (...args) => {
  const [first, listener] = connectOptions(args);
  const options = { ...first, ...args.find((argument) => typeof argument === "object") };
  if (options.cert !== undefined || options.pfx !== undefined) refuse("a client certificate", noTls);
  const socket = asSecure(options.socket ?? new Socket(options));
  if (listener !== null) socket.once("secureConnect", listener);
  const announce = (): boolean => socket.emit("secureConnect");
  if (options.socket !== undefined && !socket.connecting) running().pooled(announce);
  else socket.once("connect", announce);
  if (options.socket !== undefined) return socket;
  if (options.timeout) socket.setTimeout(options.timeout);
  return socket.connect(options);
};

export const simulateTls = (): void => {
  const tls = builtin<typeof import("node:tls")>("tls");
  patch(tls, "connect", connectSecurely);
  const listen = patch(tls.Server.prototype, "listen", function (...args) {
    return this.requestCert ? refuse("the option requestCert", noTls) : listen.apply(this, args);
  });
  const emit = patch(tls.Server.prototype, "emit", function (event, ...args) {
    if (event !== "connection") return emit.call(this, event, ...args);
    // The first listener is Node's, which would start the handshake.
    for (const listener of this.rawListeners(event).slice(1)) listener.apply(this, args);
    return emit.call(this, "secureConnection", asSecure(args[0]));
  });
};
