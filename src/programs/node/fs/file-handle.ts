import { Buffer } from "node:buffer";
import { EventEmitter } from "node:events";
import { createInterface } from "node:readline";
import { builtin } from "../node-internals.ts";
import { type NodeFunction, refusing } from "../patch.ts";
import { callWithPromise } from "./call-forms.ts";
import { Chunks } from "./contents.ts";

const fs = builtin<Record<string, NodeFunction>>("fs");

/** The arguments of `read` with a buffer first, whichever of its forms was used. */
export const withReadBuffer = (args: readonly unknown[]): readonly unknown[] => {
  if (ArrayBuffer.isView(args[0])) return args;
  const options = (args[0] ?? {}) as { readonly buffer?: unknown };
  return [options.buffer ?? Buffer.alloc(16_384), options];
};

/** The data for `writeFile`, which in its form with promises may also be an iterable or a stream. */
export const asData = (data: unknown): unknown => {
  if (typeof data !== "object" || data === null || ArrayBuffer.isView(data)) return data;
  return Symbol.iterator in data || Symbol.asyncIterator in data ? new Chunks(data as Iterable<unknown>) : data;
};

export class FileHandle extends EventEmitter {
  fd: number;
  readonly #pending = new Set<Promise<unknown>>();
  #closing: Promise<void> | undefined;

  constructor(fd: number) {
    super();
    this.fd = fd;
  }

  #call<Result>(name: string, ...args: readonly unknown[]): Promise<Result> {
    if (this.fd === -1)
      return Promise.reject(Object.assign(new Error("file closed"), { code: "EBADF", syscall: name }));
    const call = callWithPromise<Result>(name, this.fd, ...args).finally(() => this.#pending.delete(call));
    this.#pending.add(call);
    return call;
  }

  async read(...given: readonly unknown[]): Promise<object> {
    const args = withReadBuffer(given);
    return { __proto__: null, bytesRead: await this.#call("read", ...args), buffer: args[0] };
  }

  async readv(buffers: unknown, position?: number): Promise<object> {
    return { __proto__: null, bytesRead: await this.#call("readv", buffers, position), buffers };
  }

  async write(buffer: unknown, ...args: readonly unknown[]): Promise<object> {
    return { __proto__: null, bytesWritten: await this.#call("write", buffer, ...args), buffer };
  }

  async writev(buffers: unknown, position?: number): Promise<object> {
    return { __proto__: null, bytesWritten: await this.#call("writev", buffers, position), buffers };
  }

  writeFile(data: unknown, options?: BufferEncoding): Promise<void> {
    return this.#call("writeFile", asData(data), options);
  }

  appendFile(data: unknown, options?: BufferEncoding): Promise<void> {
    return this.writeFile(data, options);
  }

  createReadStream(options?: object): NodeJS.ReadableStream {
    return fs["createReadStream"]!(null, { ...options, fd: this });
  }

  createWriteStream(options?: object): NodeJS.WritableStream {
    return fs["createWriteStream"]!(null, { ...options, fd: this });
  }

  readLines(options?: object): object {
    return createInterface({ input: this.createReadStream(options), crlfDelay: Number.POSITIVE_INFINITY });
  }

  /** Waits for the pending calls first. */
  close(): Promise<void> {
    this.#closing ??= Promise.allSettled(this.#pending).then(() => {
      const { fd } = this;
      this.fd = -1;
      this.emit("close");
      return callWithPromise<void>("close", fd);
    });
    return this.#closing;
  }

  static {
    const plain = { readFile: "readFile", stat: "fstat", sync: "fsync", datasync: "fdatasync", truncate: "ftruncate" };
    for (const [method, name] of Object.entries({ ...plain, chmod: "fchmod", chown: "fchown", utimes: "futimes" }))
      Reflect.set(FileHandle.prototype, method, function (this: FileHandle, ...args: readonly unknown[]) {
        return this.#call(name, ...args);
      });
    Reflect.set(
      FileHandle.prototype,
      "readableWebStream",
      refusing("filehandle.readableWebStream", "use createReadStream"),
    );
    Reflect.set(FileHandle.prototype, Symbol.asyncDispose, FileHandle.prototype.close);
  }
}

/** Creates one of Node's streams, which know only Node's own handles. A stream and its handle close each other. */
export const createStream = (create: NodeFunction, path: unknown, options?: { readonly fd?: unknown }): unknown => {
  const handle = options?.fd;
  if (!(handle instanceof FileHandle)) return create(path, options);
  const close = (_: number, done: (error?: unknown) => void): void => void handle.close().then(() => done(), done);
  const stream = create(path, { ...options, fd: handle.fd, fs: { ...fs, close } });
  handle.on("close", () => stream.close());
  return stream;
};
