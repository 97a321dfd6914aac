// A small gRPC client for etcd's API. Start its cluster with `LocalReplicas.start({ etcd: "plain" })`, or with
// `{ etcd: "tls", open: false }`.
import { readFileSync } from "node:fs";
import type { ClientHttp2Session, OutgoingHttpHeaders } from "node:http2";
import type { ConnectionOptions } from "node:tls";
import type { NodeId } from "../../src/model/index.ts";
import type { CertificateFiles } from "../../src/service/host/index.ts";
import { etcdUrlOf } from "../../src/service/server/config/etcd-configuration.ts";
import {
  connectGrpc,
  GrpcClientCall,
  type GrpcRequest as Request,
  type GrpcResponse as Response,
} from "../../src/service/server/frontends/etcd/grpc/grpc-client.ts";
import type { MethodName } from "../../src/service/server/frontends/etcd/schema/methods.ts";
import type { Status } from "../../src/service/server/frontends/etcd/statuses.ts";
import { type LocalCluster, readReplicaConfiguration } from "../../src/service/server/index.ts";
import { readClusterFile } from "../../src/service/wire/index.ts";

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
export class EtcdCall<Name extends MethodName> extends GrpcClientCall<Name> {
  /** The next response; null if the call has ended well. @throws GrpcError. */
  override next(): Promise<Response<Name> | null> {
    return super.next().catch(({ code, message }: Status) => {
      throw new GrpcError(code, message);
    });
  }
}

/** One HTTP/2 connection. */
export class EtcdClient implements Disposable {
  readonly session: ClientHttp2Session;

  constructor(url: string, tls: ConnectionOptions = {}) {
    this.session = connectGrpc(url, tls);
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
    return this.open(method, metadata).exchange(request);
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
