import { type Server, Socket } from "node:net";
import { running } from "../process/simulated-process.ts";
import { awaitGreeting, greet } from "./handshake.ts";
import { builtin, connectOptions, handshakeTimeoutMsOf } from "./node-internals.ts";
import { type NodeFunction, patch, refuse, refusing } from "./patch.ts";

export const noTls = "TLS is left out, and HTTPS runs without its encryption";

/** Makes a plain socket pass for an encrypted one. */
const asSecure = (socket: Socket): Socket => {
  running().machine.leaveOut("the encryption and the certificates of TLS");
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

/** Options that do more than to choose keys and ciphers. */
const handshakeOptions = ["ALPNCallback", "requestOCSP", "pskCallback"];

const leaveOutOptions = (options: { readonly [name: string]: unknown }): void => {
  const { ALPNProtocols: protocols } = options;
  const lacksHttp = Array.isArray(protocols) && !protocols.includes("http/1.1");
  for (const name of [...handshakeOptions.filter((name) => options[name]), ...(lacksHttp ? ["ALPNProtocols"] : [])])
    running().machine.leaveOut(`the option ${name} of TLS`);
};

const connectSecurely: NodeFunction = (...args) => {
  const [first, listener] = connectOptions(args);
  const options = { ...first, ...args.find((argument) => typeof argument === "object") };
  if (options.cert !== undefined || options.pfx !== undefined) refuse("a client certificate", noTls);
  if (options.onread !== undefined) refuse("the option onread of tls.connect", noTls);
  leaveOutOptions(options);
  const socket = asSecure(options.socket ?? new Socket(options));
  if (listener !== null) socket.once("secureConnect", listener);
  if (options.socket === undefined) {
    if (options.timeout) socket.setTimeout(options.timeout);
    socket.connect(options);
  }
  awaitGreeting(socket, (error) => (error === undefined ? socket.emit("secureConnect") : socket.destroy(error)));
  greet(socket);
  return socket;
};

const acceptSecurely = (server: Server, socket: Socket): void => {
  const fail = (error: Error): void => {
    socket.destroy();
    server.emit("tlsClientError", error, socket);
  };
  const expire = (): void =>
    fail(Object.assign(new Error("TLS handshake timeout"), { code: "ERR_TLS_HANDSHAKE_TIMEOUT" }));
  const timer = setTimeout(expire, handshakeTimeoutMsOf(server)).unref();
  socket.on("error", fail).once("close", () => clearTimeout(timer));
  awaitGreeting(socket, (error) => {
    if (error !== undefined) return fail(error);
    clearTimeout(timer);
    greet(socket.off("error", fail));
    server.emit("secureConnection", asSecure(socket));
  });
};

export const simulateTls = (): void => {
  const tls = builtin<typeof import("node:tls")>("tls");
  patch(tls, "connect", connectSecurely);
  const listen = patch(tls.Server.prototype, "listen", function (...args) {
    leaveOutOptions(this);
    return this.requestCert ? refuse("the option requestCert", noTls) : listen.apply(this, args);
  });
  const emit = patch(tls.Server.prototype, "emit", function (event, ...args) {
    if (event !== "connection") return emit.call(this, event, ...args);
    // The first listener is Node's, which would start the handshake.
    for (const listener of this.rawListeners(event).slice(1)) listener.apply(this, args);
    acceptSecurely(this, args[0]);
    return true;
  });
};
