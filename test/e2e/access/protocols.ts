// Sends a row of the table over one protocol, and reduces the response to its refusal and its content.
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { inspect } from "node:util";
import type { NodeId } from "../../../src/model/index.ts";
import { isAccessRefusal } from "../../../src/service/replication/access-control.ts";
import { methods } from "../../../src/service/server/frontends/etcd/schema/methods.ts";
import { EtcdClient, etcdUrlIn, type GrpcError, tlsOptionsOf } from "../../support/etcd-client.ts";
import type { Message, RawClient } from "./raw-client.ts";
import type { EtcdRequest, NativeRequest, Row } from "./rows.ts";
import type { Certified, SecuredCluster } from "./secured-cluster.ts";

export const protocols = ["native", "http", "grpc", "json"] as const;

export type Protocol = (typeof protocols)[number];

export interface Login {
  readonly user: string;
  readonly password: string;
  readonly token: () => string;
}

export interface Outcome {
  readonly isRefused: boolean;
  readonly content: string;
}

export const isOffered = ({ native, http, etcd }: Row, protocol: Protocol): boolean =>
  ({ native, http, grpc: etcd, json: etcd && methods[etcd[0]].at(4) })[protocol] !== undefined;

const textOf = (value: unknown): string =>
  JSON.stringify(value, function (this: Message, name, part) {
    return this[name] instanceof Uint8Array ? Buffer.from(this[name]).toString("latin1") : part;
  }) ?? inspect(value);

const etcdOutcomeOf = (content: string): Outcome => ({
  isRefused: /etcdserver: (permission denied|invalid auth token|user name is empty)/.test(content),
  content,
});

/** One user's connections to one replica. */
export class Connections implements Disposable {
  readonly #cluster: SecuredCluster;
  readonly #certificate: Certified;
  readonly #login: Login | undefined;
  readonly #member: NodeId;
  readonly #agent: Agent;
  readonly #grpc: EtcdClient;
  #raw: RawClient | undefined;

  constructor(cluster: SecuredCluster, member: NodeId, certificate: Certified, login?: Login) {
    this.#cluster = cluster;
    this.#certificate = certificate;
    this.#login = login;
    this.#member = member;
    this.#agent = new Agent({ ...tlsOptionsOf(cluster.filesOf(certificate)), keepAlive: true });
    this.#grpc = EtcdClient.of(cluster.local.cluster, member, cluster.filesOf(certificate));
  }

  send({ native, http, etcd }: Omit<Row, "name" | "needs">, protocol: Protocol): Promise<Outcome> {
    if (protocol === "native") return this.#native(native!);
    if (protocol === "http") return this.#http(http!);
    return protocol === "grpc" ? this.#overGrpc(etcd!) : this.#overJson(etcd!);
  }

  [Symbol.dispose](): void {
    this.#agent.destroy();
    this.#grpc[Symbol.dispose]();
    this.#closeRaw();
  }

  #closeRaw(): void {
    this.#raw?.[Symbol.dispose]();
    this.#raw = undefined;
  }

  async #native(asked: NativeRequest): Promise<Outcome> {
    if (this.#raw === undefined) {
      this.#raw = await this.#cluster.raw(this.#certificate, this.#member);
      if (this.#login) await this.#raw.ask({ kind: "log in", user: this.#login.user, password: this.#login.password });
    }
    let reply: Message;
    if ("command" in asked) reply = await this.#raw.execute(asked.command);
    else if ("query" in asked) reply = await this.#raw.query(asked.query, asked.consistency, asked.follows);
    else reply = await this.#raw.ask(asked.message);
    // More messages would follow, and a connection may ask for only one snapshot.
    if (["changes", "held", "snapshot bytes", "snapshot refused"].includes(reply.kind)) this.#closeRaw();
    return { isRefused: isAccessRefusal(reply.why), content: textOf(reply) };
  }

  /** Reads the first line of the body, since a stream does not end. */
  async #fetch(url: string, method: string, headers: object, body = ""): Promise<{ status: number; line: string }> {
    const sent = request(url, { method, headers: { ...headers }, agent: this.#agent }).end(body);
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    let line = "";
    for await (const piece of response) {
      line += piece;
      if (line.includes("\n") && !response.complete) break;
    }
    return { status: response.statusCode!, line };
  }

  async #http([method, path, more]: NonNullable<Row["http"]>): Promise<Outcome> {
    const { host, port } = this.#cluster.local.servers.get(this.#member)!.clientAddress;
    const login = this.#login;
    const basic = login && { authorization: `Basic ${btoa(`${login.user}:${login.password}`)}` };
    const { status, line } = await this.#fetch(`https://${host}:${port}${path}`, method, { ...more, ...basic });
    return { isRefused: status === 401 || status === 403, content: `${status} ${line}` };
  }

  async #overGrpc([method, fields]: EtcdRequest): Promise<Outcome> {
    const call = this.#grpc.open(method, this.#login ? { token: this.#login.token() } : {}).send(fields as never);
    if (methods[method][1] !== "duplex") call.end();
    const content = await call.next().then(textOf, ({ code, message }: GrpcError) => `${code} ${message}`);
    call.cancel();
    return etcdOutcomeOf(content);
  }

  async #overJson([method, fields]: EtcdRequest): Promise<Outcome> {
    const body = JSON.stringify(fields, (_name, part) =>
      part?.type === "Buffer" ? Buffer.from(part.data).toString("base64") : part,
    );
    const url = `${etcdUrlIn(this.#cluster.local.cluster, this.#member)}/v3/${methods[method].at(4)}`;
    const { line } = await this.#fetch(url, "POST", this.#login ? { authorization: this.#login.token() } : {}, body);
    return etcdOutcomeOf(line);
  }
}
