// What the stand-ins for libuv's handles share. Node's own `net.Socket` and `net.Server` run on top of them.
import { AsyncResource } from "node:async_hooks";
import { resolve } from "node:path";
import { Errno } from "../disk/inode.ts";
import type { Endpoint } from "../network/connection.ts";
import { Hold } from "../process/event-loop.ts";
import { running, type SimulatedProcess } from "../process/simulated-process.ts";
import { errnoOf } from "./patch.ts";

/** Answers `getsockname` or `getpeername`. */
export const describeInto = (into: object, { address, port }: Endpoint): number => {
  Object.assign(into, { address, family: address.includes(":") ? "IPv6" : "IPv4", port });
  return 0;
};

export class Handle {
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
export const statusOf = (call: () => string | null): number => {
  try {
    const code = call();
    return code === null ? 0 : errnoOf(code);
  } catch (thrown) {
    if (thrown instanceof Errno) return errnoOf(thrown.code);
    throw thrown;
  }
};
