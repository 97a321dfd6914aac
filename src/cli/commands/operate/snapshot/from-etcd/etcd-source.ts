import type { ClientHttp2Session } from "node:http2";
import { setTimeout as sleep } from "node:timers/promises";
import {
  connectGrpc,
  GrpcClientCall,
  type GrpcRequest,
  type GrpcResponse,
  noStatus,
} from "../../../../../service/server/frontends/etcd/grpc/grpc-client.ts";
import { codes, Status, statusOfRefusal } from "../../../../../service/server/frontends/etcd/statuses.ts";
import { CliError, usage } from "../../../../../tools/errors/cli-error.ts";
import { exitUnavailable, exitUsage } from "../../../../../tools/errors/exit-code.ts";
import { escapeControls } from "../../../../../tools/reports/text/terminal-text.ts";
import type { EtcdOptions } from "./etcd-options.ts";

/** A longer response is refused as soon as its first bytes arrive, which bounds the memory that copying needs. */
const responseBytesMax = 67_108_864;
const attemptsPerEndpoint = 3;
const retryMs = 200;

type Method =
  | "Authenticate"
  | "Range"
  | "LeaseLeases"
  | "LeaseTimeToLive"
  | "AuthStatus"
  | "UserList"
  | "UserGet"
  | "RoleList"
  | "RoleGet";

/** The gRPC status that caused an error of `EtcdSource.call`; undefined if the error has another cause. */
export const statusIn = (error: unknown): Status | undefined =>
  error instanceof CliError && error.cause instanceof Status ? error.cause : undefined;

/** Whether an error of `EtcdSource.call` says that the response was too long. */
export const isTooLong = (error: unknown): boolean => statusIn(error)?.message.includes("larger than max") === true;

/**
 * Advice for a handshake that failed because of a certificate, in which case a retry can't help; null for other
 * failures.
 */
const certificateFaultOf = ({ code, message }: Status): string | null => {
  if (code !== noStatus) return null;
  if (/alert certificate required/.test(message)) return "requires a client certificate: give --cert and --key";
  if (/alert (\w+ certificate|certificate \w+|unknown ca)/.test(message))
    return "rejects the client certificate, or requires one: give --cert and --key of an authority that it trusts";
  if (
    /self.signed certificate|unable to (verify|get).* certificate|certificate has expired|certificate's altnames/.test(
      message,
    )
  )
    return `has a certificate that can't be verified (${escapeControls(message)}): check --cacert and --endpoints`;
  return null;
};

const isTemporary = ({ code, message }: Status): boolean =>
  code === noStatus ||
  code === codes.unavailable ||
  code === codes.unauthenticated ||
  /too many requests/.test(message);

const errorOf = (url: string, status: Status): CliError => {
  const text = escapeControls(status.message);
  const fault = certificateFaultOf(status);
  if (fault !== null) return usage(`${url} ${fault}`);
  if (status.message === statusOfRefusal({ why: "compacted" }).message)
    return new CliError(
      exitUnavailable,
      "etcd has compacted the revision that was being copied: stop the clients that write to it, then copy again",
    );
  if (status.code === codes.permissionDenied || /user name (is empty|not found)|authentication/.test(text))
    return new CliError(
      exitUsage,
      `${url} refuses the copy: ${text}. If etcd has users, give one with the role root; otherwise give none`,
      { cause: status },
    );
  if (status.code === noStatus)
    return new CliError(
      exitUnavailable,
      `${url} does not respond: ${text}. Check that etcd runs there, and the options --cacert, --cert and --key`,
    );
  return new CliError(exitUnavailable, `${url} refuses the copy: ${text}`, { cause: status });
};

/** One connection, and the token that it has obtained. */
interface Connection {
  readonly url: string;
  readonly session: ClientHttp2Session;
  token?: Promise<string>;
}

/** Reads from an etcd cluster. After a temporary failure it continues at the next endpoint, and logs in again. */
export class EtcdSource implements Disposable {
  readonly #options: EtcdOptions;
  #connection: Connection | null = null;
  #connections = 0;
  #clusterId: string | undefined;
  #isClosed = false;

  constructor(options: EtcdOptions) {
    this.#options = options;
  }

  /** @throws CliError. */
  async call<Name extends Method>(method: Name, request: GrpcRequest<Name>): Promise<GrpcResponse<Name>> {
    for (let attempt = 1; ; attempt++) {
      const connection = this.#connect();
      try {
        const token = await this.#tokenOf(connection);
        return await this.#exchange(connection, method, request, token);
      } catch (error) {
        if (!(error instanceof Status)) throw error;
        const isLast = attempt === attemptsPerEndpoint * this.#options.urls.length;
        if (isLast || !isTemporary(error) || certificateFaultOf(error) !== null) throw errorOf(connection.url, error);
        if (this.#connection === connection) this.#disconnect();
        await sleep(retryMs);
        if (this.#isClosed) throw errorOf(connection.url, error);
      }
    }
  }

  [Symbol.dispose](): void {
    this.#isClosed = true;
    this.#disconnect();
  }

  #disconnect(): void {
    this.#connection?.session.destroy();
    this.#connection = null;
  }

  #connect(): Connection {
    if (this.#connection !== null) return this.#connection;
    const { urls, tls } = this.#options;
    const url = urls[this.#connections++ % urls.length]!;
    this.#connection = { url, session: connectGrpc(url, tls) };
    return this.#connection;
  }

  #tokenOf(connection: Connection): Promise<string> | undefined {
    const { login } = this.#options;
    if (login === null) return undefined;
    connection.token ??= this.#exchange(connection, "Authenticate", login).then(({ token }) => token);
    return connection.token;
  }

  async #exchange<Name extends Method>(
    { url, session }: Connection,
    method: Name,
    request: GrpcRequest<Name>,
    token?: string,
  ): Promise<GrpcResponse<Name>> {
    if (session.destroyed || session.closed) throw new Status(noStatus, "the connection has ended");
    const call = new GrpcClientCall(session, method, token === undefined ? {} : { token }, responseBytesMax);
    const timer = setTimeout(() => call.cancel(new Error("the request timed out")), this.#options.timeoutMs);
    try {
      const response = await call.exchange(request);
      const clusterId = (response as GrpcResponse<Method>).header?.cluster_id.toString();
      if (clusterId === undefined) throw new Status(noStatus, "its response has no header");
      this.#clusterId ??= clusterId;
      if (clusterId !== this.#clusterId) throw usage(`${url} belongs to another cluster: give the endpoints of one`);
      return response;
    } finally {
      clearTimeout(timer);
      call.cancel();
    }
  }
}
