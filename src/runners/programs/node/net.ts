import { Buffer } from "node:buffer";
import { Server, Socket } from "node:net";
import { running } from "../process/simulated-process.ts";
import {
  attachHandle,
  builtin,
  connectOptions,
  privateMethods,
  type ServerInternals,
  type SocketInternals,
  socketTimer,
} from "./node-internals.ts";
import { errnoOf, type NodeFunction, patch, refuse, refusing, wrongType } from "./patch.ts";
import { ServerHandle, SocketHandle } from "./socket-handle.ts";
import { Timeout } from "./timers.ts";

interface Chunk {
  readonly chunk: string | Uint8Array;
  readonly encoding: BufferEncoding;
}

const bytesOf = ({ chunk, encoding }: Chunk): Uint8Array =>
  typeof chunk === "string" ? Buffer.from(chunk, encoding) : chunk;

const writeError = (code: string): Error =>
  Object.assign(new Error(`write ${code}`), { errno: errnoOf(code), code, syscall: "write" });

const write = (socket: SocketInternals, chunks: readonly Chunk[], done: (error?: Error) => void): void => {
  socket._unrefTimer();
  // A copy, because the program may use its buffer again.
  (socket._handle as SocketHandle).write(Buffer.concat(chunks.map(bytesOf)), (error) =>
    done(error === null || socket.destroyed ? undefined : writeError(error)),
  );
};

function setIdleTimeout(this: SocketInternals, idleMs: number, listener?: () => void): unknown {
  if (this.destroyed) return this;
  if (typeof idleMs !== "number") throw wrongType("msecs", "number");
  (Reflect.get(this, socketTimer) as Timeout | null)?.close();
  const expire = (): void => (this.destroyed ? undefined : this._onTimeout());
  const timer = idleMs > 0 ? new Timeout(expire, Math.min(idleMs, 2 ** 31 - 1)).unref() : null;
  Object.assign(this, { timeout: idleMs, [socketTimer]: timer });
  return listener === undefined ? this : idleMs > 0 ? this.once("timeout", listener) : this.off("timeout", listener);
}

const simulateSockets = (): void => {
  const { prototype } = Socket;
  const connect = patch(prototype, "connect", function (this: SocketInternals, ...args) {
    if (this.destroyed || this._handle === null) attachHandle(this, new SocketHandle());
    const [options, listener] = connectOptions(args);
    // With several addresses to try, Node would create native handles.
    return connect.call(this, { ...options, autoSelectFamily: false }, ...(listener === null ? [] : [listener]));
  });
  const writeOnceConnected = patch(prototype, privateMethods.write, function (this: SocketInternals, ...args) {
    const [isVector, chunk, encoding, done] = args;
    if (this.connecting || !(this._handle instanceof SocketHandle)) return writeOnceConnected.apply(this, args);
    return write(this, isVector ? chunk : [{ chunk, encoding }], done);
  });
  patch(prototype, "setTimeout", setIdleTimeout);
  patch(prototype, "resetAndDestroy", function (this: SocketInternals) {
    return this.connecting ? this.once("connect", () => this._reset()) : this._reset();
  });
};

const simulateServers = (): void => {
  const listen = patch(Server.prototype, privateMethods.listen, function (this: ServerInternals, ...args) {
    const [address, port, , , fd] = args;
    if (fd !== undefined && fd !== null) refuse("the option fd of listen");
    this._handle ??= new ServerHandle(address || "::", port);
    return listen.apply(this, args);
  });
};

const noTls = "TLS is left out, and HTTPS runs without its encryption";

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
  ];
  return Object.assign(socket, {
    ...Object.fromEntries(refused.map((name) => [name, refusing(`TLSSocket.${name}`, noTls)])),
    encrypted: true,
    authorized: true,
    alpnProtocol: false,
    getSession: () => undefined,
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

const simulateTls = (): void => {
  const tls = builtin<typeof import("node:tls")>("tls");
  patch(tls, "connect", connectSecurely);
  const emit = patch(tls.Server.prototype, "emit", function (event, ...args) {
    if (event !== "connection") return emit.call(this, event, ...args);
    if (this.requestCert) refuse("the option requestCert", noTls);
    // The first listener is Node's, which would start the handshake.
    for (const listener of this.rawListeners(event).slice(1)) listener.apply(this, args);
    return emit.call(this, "secureConnection", asSecure(args[0]));
  });
};

/** What programs get in place of these exports of `node:tls`. */
export const tlsRefusals: { readonly [name: string]: NodeFunction } = {
  createServer: refusing("tls.createServer", noTls),
  TLSSocket: refusing("tls.TLSSocket", noTls),
};

export const simulateNet = (): void => {
  simulateSockets();
  simulateServers();
  simulateTls();
};
