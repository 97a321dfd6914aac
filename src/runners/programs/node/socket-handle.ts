// Stand-ins for libuv's handles. Node's own `net.Socket` and `net.Server` run on top of them.
import { AsyncResource } from "node:async_hooks";
import { resolve } from "node:path";
import { Errno } from "../disk/inode.ts";
import { isLoopback, isWildcard } from "../network/addresses.ts";
import type { Connection, ConnectionOwner, Endpoint } from "../network/connection.ts";
import type { Listener } from "../network/tcp-stack.ts";
import { Hold } from "../process/event-loop.ts";
import { running, type SimulatedProcess } from "../process/simulated-process.ts";
import { passRead, type ReadingHandle } from "./node-internals.ts";
import { errnoOf, refuse } from "./patch.ts";

interface ConnectRequest {
  oncomplete(status: number, handle: object, request: object, isReadable: boolean, isWritable: boolean): void;
}

/** How long Linux waits before it probes a silent peer, unless the program sets a time. */
const keepAliveSecondsDefault = 7_200;

const describeInto = (into: object, { address, port }: Endpoint): number => {
  if (address !== "") Object.assign(into, { address, family: address.includes(":") ? "IPv6" : "IPv4", port });
  return 0;
};

class Handle {
  readonly fd = -1;
  protected readonly process: SimulatedProcess = running();
  protected readonly hold: Hold = new Hold(this.process.loop);
  readonly #scope = new AsyncResource("Socket", { requireManualDestroy: true });
  #hasDescriptor = false;

  /** Returns false if the process has no descriptor left. */
  protected takeDescriptor(): boolean {
    const { process } = this;
    this.#hasDescriptor = process.isAlive && process.descriptors < process.machine.descriptorsMax;
    if (this.#hasDescriptor) process.descriptors++;
    return this.#hasDescriptor;
  }

  protected release(done?: () => void): void {
    if (this.#hasDescriptor) this.process.descriptors--;
    this.#hasDescriptor = false;
    this.hold.isActive = false;
    if (done !== undefined) this.later(done);
  }

  /** Runs a callback of the event loop now. */
  protected callBack(work: () => void): void {
    this.process.run(() => this.#scope.runInAsyncScope(work));
  }

  /** Runs a callback in the next turn of the event loop. */
  protected later(work: () => void): void {
    const { loop } = this.process;
    loop.holds++;
    loop.soon(() => {
      loop.holds--;
      this.#scope.runInAsyncScope(work);
    });
  }

  /** The key of a Unix socket. It is its inode, so that the socket can be renamed. */
  protected socketAt(path: string, creates: boolean): string {
    if (path.startsWith("\0")) return path;
    const { files, folder } = this.process;
    const { directory, name, inode } = files.find(resolve(folder, path), true);
    if (creates === (inode !== undefined)) throw new Errno(creates ? "EADDRINUSE" : "ENOENT");
    const socket = inode ?? files.newSocket();
    if (creates) files.rename([directory, name, socket]);
    return `inode ${socket.number}`;
  }

  getAsyncId(): number {
    return this.#scope.asyncId();
  }

  ref(): void {
    this.hold.hasRef = true;
  }

  unref(): void {
    this.hold.hasRef = false;
  }

  hasRef(): boolean {
    return this.hold.hasRef;
  }
}

/** Runs a system call, and returns 0 or libuv's number for its error. */
const statusOf = (call: () => string | null): number => {
  try {
    const code = call();
    return code === null ? 0 : errnoOf(code);
  } catch (thrown) {
    if (thrown instanceof Errno) return errnoOf(thrown.code);
    throw thrown;
  }
};

/** One end of a connection. */
export class SocketHandle extends Handle implements ReadingHandle {
  declare onread?: NonNullable<ReadingHandle["onread"]>;
  /** Node sets it, and reads it. */
  reading = false;
  bytesRead = 0;
  bytesWritten = 0;
  #connection: Connection | null = null;
  #bound: Endpoint | null = null;
  #keepAliveUs = 0;
  #userBuffer: Uint8Array | null = null;
  #isReading = false;
  #hasReadEnd = false;
  #onConnected: ((error: string | null) => void) | null = null;
  #onWritten: ((error: string | null) => void) | null = null;

  readonly #owner: ConnectionOwner = {
    connected: (error) => this.callBack(() => this.#finish("connect", error)),
    written: (error) => this.callBack(() => this.#finish("write", error)),
    readable: () => {
      for (let more = true; more && this.#isReading && this.process.isAlive; )
        this.callBack(() => {
          more = this.#readOnce();
        });
    },
  };

  /** The handle of an accepted connection; undefined if the process has no descriptor for it. */
  static accepting(connection: Connection): SocketHandle | undefined {
    const handle = new SocketHandle();
    if (!handle.takeDescriptor()) return undefined;
    handle.#adopt(connection);
    return handle;
  }

  /** Orders the connections of a server. */
  get key(): number {
    return this.#connection?.key ?? 0;
  }

  get writeQueueSize(): number {
    return this.#connection?.unsentBytes ?? 0;
  }

  #adopt(connection: Connection): void {
    this.#connection = connection;
    connection.owner = this.#owner;
    connection.keepAliveUs = this.#keepAliveUs;
  }

  /** A pending request keeps the process alive, even if its handle is not referenced. */
  #begin(what: "connect" | "write", done: (error: string | null) => void): void {
    this.process.loop.holds++;
    if (what === "connect") this.#onConnected = done;
    else this.#onWritten = done;
  }

  #finish(what: "connect" | "write", error: string | null): void {
    const done = what === "connect" ? this.#onConnected : this.#onWritten;
    if (done === null) return;
    if (what === "connect") this.#onConnected = null;
    else this.#onWritten = null;
    this.process.loop.holds--;
    done(error);
  }

  bind(address: string, port: number): number {
    this.#bound = { address, port };
    return 0;
  }

  bind6(address: string, port: number): number {
    return this.bind(address, port);
  }

  /** Without a port, the address is the path of a Unix socket. */
  connect(request: ConnectRequest, address: string, port?: number): number {
    const { machine } = this.process;
    const { addresses, tcp, node } = machine;
    return statusOf(() => {
      const peer = port === undefined ? node : addresses.nodeAt(address, node);
      if (peer === undefined) {
        machine.leaveOut(`connections to ${address}, which is no host of the system`);
        return "ENETUNREACH";
      }
      const target = isWildcard(address) ? "127.0.0.1" : address;
      const to = port === undefined ? { address: "", port: this.socketAt(address, false) } : { address: target, port };
      const own = port === undefined || isLoopback(target) ? to.address : addresses.of(node);
      if (!this.takeDescriptor()) return "EMFILE";
      this.#adopt(tcp.connect(peer, { address: own, port: this.#bound?.port || tcp.freePort() }, to));
      this.#begin("connect", (error) =>
        request.oncomplete(error === null ? 0 : errnoOf(error), this, request, true, true),
      );
      return null;
    });
  }

  connect6(request: ConnectRequest, address: string, port: number): number {
    return this.connect(request, address, port);
  }

  /** Takes over the bytes, which the caller must not change. */
  write(bytes: Uint8Array, done: (error: string | null) => void): void {
    if (this.process.isAlive) this.process.machine.moment();
    if (!this.process.isAlive) return;
    this.bytesWritten += bytes.length;
    const result = this.#connection?.write(bytes) ?? "EPIPE";
    if (result === "pending") this.#begin("write", done);
    else done(result === "done" ? null : result);
  }

  shutdown(request: { oncomplete(status: number): void }): number {
    if (this.process.isAlive) this.#connection?.shutDown();
    this.later(() => request.oncomplete(0));
    return 0;
  }

  useUserBuffer(buffer: Uint8Array): void {
    this.#userBuffer = buffer;
  }

  readStart(): number {
    this.#setReading(!this.#hasReadEnd);
    const readAll = (): void => {
      if (this.#isReading && this.#readOnce()) this.later(readAll);
    };
    if (this.#connection?.isReadable === true) this.later(readAll);
    return 0;
  }

  readStop(): number {
    this.#setReading(false);
    return 0;
  }

  #setReading(isReading: boolean): void {
    this.#isReading = isReading;
    this.hold.isActive = isReading;
  }

  /** Returns whether there is more to read. */
  #readOnce(): boolean {
    const connection = this.#connection;
    const read = connection?.read(this.#userBuffer?.length) ?? null;
    if (read === null) return false;
    if (typeof read === "string") {
      this.#hasReadEnd = true;
      this.#setReading(false);
      passRead(this, errnoOf(read));
      return false;
    }
    this.bytesRead += read.length;
    this.#userBuffer?.set(read);
    if (this.#userBuffer === null) passRead(this, read);
    else this.#userBuffer = passRead(this, read.length) ?? this.#userBuffer;
    return connection!.isReadable;
  }

  close(done?: () => void, resets?: boolean): void {
    if (this.process.isAlive) this.#connection?.close(resets);
    this.#setReading(false);
    if (this.#onConnected !== null || this.#onWritten !== null)
      this.later(() => {
        this.#finish("connect", "ECANCELED");
        this.#finish("write", "ECANCELED");
      });
    this.release(done);
  }

  reset(done: () => void): number {
    this.close(done, true);
    return 0;
  }

  setKeepAlive(isOn: boolean, seconds: number): number {
    this.#keepAliveUs = isOn ? (seconds || keepAliveSecondsDefault) * 1e6 : 0;
    if (this.#connection !== null) this.#connection.keepAliveUs = this.#keepAliveUs;
    return 0;
  }

  /** Writes are never merged here, which is what this option asks for. */
  setNoDelay(): number {
    return 0;
  }

  getsockname(into: object): number {
    return this.#connection === null ? 0 : describeInto(into, this.#connection.local);
  }

  getpeername(into: object): number {
    return this.#connection?.state === "open" ? describeInto(into, this.#connection.remote) : errnoOf("ENOTCONN");
  }
}

/** A listening socket. A port of -1 makes the address the path of a Unix socket. */
export class ServerHandle extends Handle {
  declare onconnection?: (status: number, handle: SocketHandle) => void;
  /** Node tells a Unix socket by the lack of it. */
  readonly getsockname: ((into: object) => number) | undefined;
  readonly #address: string;
  readonly #port: number;
  #listener: Listener | null = null;

  constructor(address: string, port: number) {
    super();
    this.#address = address;
    this.#port = port;
    this.getsockname = port === -1 ? undefined : (into) => describeInto(into, this.#listener!);
  }

  listen(): number {
    const { tcp } = this.process.machine;
    return statusOf(() => {
      if (!this.takeDescriptor()) return "EMFILE";
      const endpoint =
        this.#port === -1
          ? { address: "", port: this.socketAt(this.#address, true) }
          : { address: this.#address, port: this.#port || tcp.freePort() };
      const listener = { ...endpoint, accept: (connection: Connection) => this.#accept(connection) };
      const error = tcp.listen(listener);
      if (error === null) this.#listener = listener;
      this.hold.isActive = error === null;
      return error;
    });
  }

  #accept(connection: Connection): void {
    this.callBack(() => {
      const handle = SocketHandle.accepting(connection);
      // Without a descriptor, libuv closes the connection and tells nobody.
      if (handle === undefined) connection.close();
      else this.onconnection?.(0, handle);
    });
  }

  close(): void {
    const { machine, files, folder, isAlive } = this.process;
    if (this.#listener !== null && isAlive) {
      machine.tcp.stopListening(this.#listener);
      if (this.#port === -1 && !this.#address.startsWith("\0"))
        statusOf(() => {
          const { directory, name, inode } = files.find(resolve(folder, this.#address), false);
          if (inode !== undefined) files.rename([directory, name, undefined]);
          return null;
        });
    }
    this.#listener = null;
    this.release();
  }

  fchmod(): never {
    return refuse("the option readableAll or writableAll of listen");
  }
}
