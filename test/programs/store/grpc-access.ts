// A gRPC client with deadlines and cancellations. It repeats a write whenever any client of etcd would.
import assert from "node:assert";
import { frameOf } from "../../../src/service/server/frontends/etcd/grpc/framing.ts";
import { codecOf } from "../../../src/service/server/frontends/etcd/schema/codec.ts";
import { codes } from "../../../src/service/server/frontends/etcd/statuses.ts";
import { GrpcConnection } from "./grpc-connection.ts";
import { hostOf, ports } from "./layout.ts";
import type { Access } from "./registers.ts";
import { anyOf, below } from "./steps.ts";

const attemptsMax = 3;
/** With these codes, a replica says that a write was not applied, and never will be. */
const refusals: readonly number[] = [
  codes.canceled,
  codes.deadlineExceeded,
  codes.resourceExhausted,
  codes.unavailable,
];

/** The short times end a call between its arrival and its commit. */
const drawMs = (): number => anyOf([1 + below(30), 1 + below(500), 5_000, 5_000]);

export const grpcAccess = (ids: ReadonlySet<number>): Access => {
  const connections = new Map<number, GrpcConnection>();
  const anyConnection = (): GrpcConnection => {
    const id = anyOf([...ids]);
    if (connections.get(id)?.takesCalls !== true) connections.set(id, new GrpcConnection(hostOf(id), ports.etcd));
    return connections.get(id)!;
  };
  const call = async (method: "Put" | "Range", request: object): Promise<Buffer> => {
    const [path, body] = [`/etcdserverpb.KV/${method}`, frameOf(codecOf(`${method}Request`), request)];
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const outcome = await anyConnection().call({ path, body, timeoutMs: drawMs(), patienceMs: drawMs() });
      if (outcome.kind === "lost") throw new Error("the call was canceled, or lost its connection");
      if (outcome.kind === "unprocessed" || refusals.includes(outcome.code)) continue;
      if (outcome.code === codes.ok) return outcome.body.subarray(5);
      const isUnknown = outcome.code === codes.unknown && !outcome.text.includes("internal error");
      assert(isUnknown, `${method} fails with code ${outcome.code}: ${outcome.text}`);
      throw new Error(outcome.text);
    }
    throw Object.assign(new Error("every attempt was refused"), { happened: "no" });
  };
  return {
    async get(key) {
      const { kvs } = codecOf("RangeResponse").decode(await call("Range", { key: Buffer.from(key) })) as never as {
        readonly kvs: readonly { readonly value: Buffer }[];
      };
      return kvs[0]?.value ?? null;
    },
    put: (key, value) => call("Put", { key: Buffer.from(key), value: Buffer.from(value) }),
  };
};
