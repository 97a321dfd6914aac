// Takes the place of the package thread-stream, through which pino sends its lines to a transport on another thread.
import { EventEmitter } from "node:events";
import { running } from "../process/simulated-process.ts";

export const isThreadStream = (path: string): boolean => path.endsWith("/node_modules/thread-stream/index.js");

/** Writes each line to the host's output. No transport runs. */
class OutputStream extends EventEmitter {
  ready = false;
  closed = false;

  constructor() {
    super();
    const process = running();
    const { machine, events } = process;
    machine.leaveOut(`pino's transports on ${machine.name} (the lines go to its output instead)`);
    // If the process exits before the stream is ready or closed, pino blocks for longer than a program may.
    const close = (): void => this.end();
    events.once("exit", close);
    process.pooled(() => {
      events.off("exit", close);
      this.ready = true;
      this.emit("ready");
    });
  }

  get writable(): boolean {
    return !this.closed;
  }

  write(text: string): boolean {
    const { isAlive, machine } = running();
    if (isAlive) machine.print(String(text));
    return true;
  }

  flush(done?: () => void): void {
    if (typeof done === "function") process.nextTick(done);
  }

  end(): void {
    if (this.closed) return;
    this.closed = true;
    process.nextTick(() => {
      this.emit("finish");
      this.emit("close");
    });
  }

  flushSync(): void {}

  ref(): void {}

  unref(): void {}
}

/** A class for each process, so that a change to it stays there. */
export const threadStreamClass = (): unknown => class ThreadStream extends OutputStream {};
