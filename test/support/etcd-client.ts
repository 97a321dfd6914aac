// A small gRPC client for etcd's API. Start its cluster with `LocalReplicas.start({ etcd: "plain" })`, or with
// `{ etcd: "tls", open: false }`.
import { readFileSync } from "node:fs";
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
} from "node:http2";
import type { ConnectionOptions } from "node:tls";
import type { CertificateFiles } from "../../src/host/index.ts";
import type { NodeId } from "../../src/model/index.ts";
import { etcdUrlOf } from "../../src/server/config/etcd-configuration.ts";
import { FrameReader, frameOf } from "../../src/server/frontends/etcd/grpc/framing.ts";
import { type Route, routes } from "../../src/server/frontends/etcd/grpc/routes.ts";
import type { Decoded, Encodable } from "../../src/server/frontends/etcd/schema/message-types.ts";
import { grpcPathOf, type MethodName, type methods } from "../../src/server/frontends/etcd/schema/methods.ts";
import { type LocalCluster, readReplicaConfiguration } from "../../src/server/index.ts";
import { readClusterFile } from "../../src/wire/index.ts";

type Request<Name extends MethodName> = Encodable<(typeof methods)[Name][2]>;
type Response<Name extends MethodName> = Decoded<(typeof methods)[Name][3]>;

/** A call ended with a status other than OK. A reset stream or connection has code -1. */
export class GrpcError extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

export const etcdUrlIn = ({ replicaFiles }: LocalCluster, id: NodeId = 0): string =>
  etcdUrlOf(readReplicaConfiguration(replicaFiles.get(id)!))!;

export const tlsOptionsOf = ({ authorityFile, certificateFile, keyFile }: CertificateFiles): ConnectionOptions => ({
  ca: readFileSync(authorityFile),
  cert: readFileSync(certificateFile),
  key: readFileSync(keyFile),
});

/** One call. Responses are read only on demand, so a test can be a client that does not read. */
export class EtcdCall<Name extends MethodName> {
  readonly stream: ClientHttp2Stream;
  readonly #route: Route;
  readonly #reader = new FrameReader(2 ** 31);
  readonly #chunks: AsyncIterator<Buffer>;
  #status: IncomingHttpHeaders = {};

  constructor(session: ClientHttp2Session, method: Name, metadata: OutgoingHttpHeaders) {
    const path = grpcPathOf(method);
    this.#route = routes.get(path)!;
    this.stream = session.request({
      ":method": "POST",
      ":path": path,
      "content-type": "application/grpc",
      ...metadata,
    });
    const keep = (headers: IncomingHttpHeaders): void => {
      this.#status = headers;
    };
    this.stream.on("response", keep).on("trailers", keep);
    this.stream.on("error", () => undefined);
    this.#chunks = this.stream.iterator({ destroyOnReturn: false });
  }

  send(request: Request<Name>): this {
    this.stream.write(frameOf(this.#route.request, request));
    return this;
  }

  end(): this {
    this.stream.end();
    return this;
  }

  cancel(): void {
    this.stream.destroy();
  }

  /** The next response; null if the call has ended well. @throws GrpcError. */
  async next(): Promise<Response<Name> | null> {
    for (;;) {
      const bytes = this.#reader.next();
      if (bytes !== null) return this.#route.response.decode(bytes) as unknown as Response<Name>;
      const chunk = await this.#chunks.next().catch(() => null);
      if (chunk === null || chunk.done === true) break;
      this.#reader.add(chunk.value);
    }
    const { "grpc-status": code = -1, "grpc-message": message = "the call was reset" } = this.#status;
    if (code === "0") return null;
    throw new GrpcError(Number(code), decodeURIComponent(String(message)));
  }
}

/** One HTTP/2 connection. */
export class EtcdClient implements Disposable {
  readonly session: ClientHttp2Session;

  constructor(url: string, tls: ConnectionOptions = {}) {
    this.session = connect(url, tls).on("error", () => undefined);
  }

  /** Connects to a replica, with the certificate of the cluster file unless another one is given. */
  static of(cluster: LocalCluster, id: NodeId = 0, files?: CertificateFiles): EtcdClient {
    const { security } = readClusterFile(cluster.clusterFile);
    const own = files ?? (security.kind === "tls" ? security : undefined);
    return new EtcdClient(etcdUrlIn(cluster, id), own && tlsOptionsOf(own));
  }

  open<Name extends MethodName>(method: Name, metadata: OutgoingHttpHeaders = {}): EtcdCall<Name> {
    return new EtcdCall(this.session, method, metadata);
  }

  /** Calls a unary method. @throws GrpcError. */
  async call<Name extends MethodName>(
    method: Name,
    request: Request<Name>,
    metadata: OutgoingHttpHeaders = {},
  ): Promise<Response<Name>> {
    const call = this.open(method, metadata).send(request).end();
    const response = await call.next();
    await call.next();
    return response!;
  }

  [Symbol.dispose](): void {
    this.session.destroy();
  }
}

/** The metrics of a plain listener, without their prefix `quorate_etcd_`. */
export const etcdMetricsAt = async (url: string): Promise<Readonly<Record<string, number>>> => {
  const lines = (await (await fetch(`${url}/metrics`)).text()).matchAll(/^quorate_etcd_(\w+) (\d+)$/gm);
  return Object.fromEntries([...lines].map(([, name, value]) => [name, Number(value)]));
};
