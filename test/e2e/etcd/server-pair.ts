import type { OutgoingHttpHeaders } from "node:http2";
import { isDeepStrictEqual } from "node:util";
import { expect } from "vitest";
import type { GrpcRequest } from "../../../src/service/server/frontends/etcd/grpc/grpc-client.ts";
import { routes } from "../../../src/service/server/frontends/etcd/grpc/routes.ts";
import { grpcPathOf, type MethodName } from "../../../src/service/server/frontends/etcd/schema/methods.ts";
import { type EtcdClient, GrpcError } from "../../support/etcd-client.ts";

// biome-ignore lint/suspicious/noExplicitAny: messages of any type, as plain objects.
export type Plain = any;

/** These name a cluster or its log, so they differ. */
const ownFields: ReadonlySet<string> = new Set(["cluster_id", "member_id", "raft_term"]);

/** A message with all its fields, and with texts for integers and bytes. */
export const plainOf = (method: MethodName, side: "request" | "response", message: object): Plain => {
  const codec = routes.get(grpcPathOf(method))![side];
  const object = codec.toObject(codec.fromObject(message), { longs: String, bytes: String, defaults: true });
  return JSON.parse(JSON.stringify(object, (name, value) => (ownFields.has(name) ? undefined : value)));
};

const forbidden = /permission denied|user name is empty|invalid auth token/;

/** If a request is both, etcd reports that a call is invalid and that a watch is forbidden. quorate does the opposite. */
const isForbiddenAndInvalid = (theirs: Plain, ours: Plain): boolean =>
  (/is (not )?provided|duplicate key|too many operations|invalid sort|does not support|key not found/.test(
    theirs.error,
  ) &&
    forbidden.test(ours.error)) ||
  (forbidden.test(theirs.cancel_reason) && /range is empty|duplicate watch ID/.test(ours.cancel_reason));

/** A connection to one server, and the metadata of its calls. */
export interface Side {
  readonly client: EtcdClient;
  metadata: OutgoingHttpHeaders;
}

/** Sends the same requests to etcd and to quorate, and expects the same responses. */
export class ServerPair {
  readonly sides: readonly [etcd: Side, quorate: Side];
  /** Each method with each of its outcomes. */
  readonly outcomes: Set<string> = new Set();
  requests = 0;

  constructor(etcd: EtcdClient, quorate: EtcdClient) {
    this.sides = [
      { client: etcd, metadata: {} },
      { client: quorate, metadata: {} },
    ];
  }

  /** Compares what `run` returns or throws on the two sides. Returns that. */
  async compare(describe: () => unknown, run: (side: Side) => Promise<Plain>): Promise<Plain> {
    const [theirs, ours] = await Promise.all(
      this.sides.map((side) =>
        run(side).catch((error: unknown) => {
          if (!(error instanceof GrpcError)) throw error;
          return { code: error.code, error: error.message };
        }),
      ),
    );
    this.requests++;
    if (!isDeepStrictEqual(ours, theirs) && !isForbiddenAndInvalid(theirs, ours))
      expect(ours, `request ${this.requests}: ${JSON.stringify(describe())}`).toStrictEqual(theirs);
    return theirs;
  }

  /** Makes a call with one request and one response. `comparable` removes what may differ from a response. */
  async call<Name extends MethodName>(
    method: Name,
    request: GrpcRequest<Name>,
    comparable: (response: Plain, side: Side) => Plain = (response) => response,
  ): Promise<Plain> {
    const reply = await this.compare(
      () => [method, plainOf(method, "request", request)],
      async (side) =>
        comparable(plainOf(method, "response", await side.client.call(method, request, side.metadata)), side),
    );
    this.outcomes.add(`${method}: ${reply.code === undefined ? "done" : reply.error.replace("etcdserver: ", "")}`);
    return reply;
  }
}
