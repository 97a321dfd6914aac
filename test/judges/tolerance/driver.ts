// A driver is a small program around one gRPC library. It knows no script, so all libraries run the same ones. It reads a
// command from each line of its input, and doesn't wait for the result. Bytes are written in hexadecimal.
//
//   connect HOST:PORT                                      Later calls use a new channel.
//   unary|stream ID PATH REQUEST TIMEOUT_MS NAME=VALUE…    Starts a call. A timeout of 0 means none.
//   cancel ID
//
// It prints `ID message RESPONSE` for each response, and `ID status CODE` when a call ends.
import { createInterface } from "node:readline";
import type { GrpcRequest, GrpcResponse } from "../../../src/service/server/frontends/etcd/grpc/grpc-client.ts";
import { routes } from "../../../src/service/server/frontends/etcd/grpc/routes.ts";
import { grpcPathOf, type MethodName } from "../../../src/service/server/frontends/etcd/schema/methods.ts";
import { Running } from "../run.ts";

export type Command = readonly [program: string, ...args: string[]];
export type Metadata = readonly (readonly [name: string, value: string])[];

interface CallOptions {
  readonly timeoutMs?: number;
  readonly metadata?: Metadata;
}

export interface DrivenCall<Name extends MethodName> {
  readonly responses: readonly GrpcResponse<Name>[];
  /** Resolves to gRPC's status code. */
  readonly status: Promise<number>;
  readonly hasEnded: boolean;
  readonly cancel: () => void;
}

const hexOf = (bytes: Uint8Array | string): string => Buffer.from(bytes).toString("hex");

export class Driver implements AsyncDisposable {
  readonly #process: Running;
  readonly #listeners: ((kind: string, value: string) => void)[] = [];
  #commands = "";

  constructor([program, ...args]: Command) {
    this.#process = new Running(program, args);
    createInterface(this.#process.child.stdout).on("line", (line) => {
      const [id, kind = "", value = ""] = line.split(" ");
      this.#listeners[Number(id)]?.(kind, value);
    });
  }

  /** Rejects when the driver ends. */
  get failure(): Promise<never> {
    return this.#process.ended.then(({ output }) => Promise.reject(new Error(output.slice(-3_000))));
  }

  connect(address: string): void {
    this.#send(`connect ${address}`);
  }

  call<Name extends MethodName>(
    method: Name,
    request: GrpcRequest<Name>,
    { timeoutMs = 0, metadata = [] }: CallOptions = {},
  ): DrivenCall<Name> {
    const [id, path] = [this.#listeners.length, grpcPathOf(method)];
    const route = routes.get(path)!;
    const responses: GrpcResponse<Name>[] = [];
    const status = new Promise<number>((resolve) => {
      this.#listeners.push((kind, value) => {
        if (kind === "message") responses.push(route.response.decode(Buffer.from(value, "hex")) as never);
        else {
          call.hasEnded = true;
          resolve(Number(value));
        }
      });
    });
    const call = { responses, status, hasEnded: false, cancel: () => this.#send(`cancel ${id}`) };
    const words = [
      route.kind === "unary" ? "unary" : "stream",
      id,
      path,
      hexOf(route.request.encode(request).finish()),
    ];
    this.#send([...words, timeoutMs, ...metadata.map(([name, value]) => `${name}=${hexOf(value)}`)].join(" "));
    return call;
  }

  until(what: string, holds: () => boolean): Promise<void> {
    return this.#process.until(what, holds);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#process[Symbol.asyncDispose]();
  }

  /** The commands of one step leave together, so that a cancellation can overtake its call's first frame. */
  #send(command: string): void {
    if (this.#commands === "")
      queueMicrotask(() => {
        this.#process.child.stdin.write(this.#commands);
        this.#commands = "";
      });
    this.#commands += `${command}\n`;
  }
}
