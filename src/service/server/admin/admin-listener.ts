import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { type AddressInfo, isIP, type Socket } from "node:net";
import { descriptorShortage } from "../../host/descriptors.ts";
import type { Address } from "../../host/index.ts";
import { listenOptionsOf } from "../../host/listen-options.ts";
import { listenErrorOf } from "../../host/transport/listen-error.ts";

export interface Page {
  readonly status: number;
  readonly type: string;
  readonly text: string;
}

export type PageMaker = (query: URLSearchParams) => Promise<Page>;

/** The methods with which load balancers probe. HAProxy uses `OPTIONS` by default. */
export const probeMethods: readonly string[] = ["GET", "HEAD", "OPTIONS"];

/** The content of the pages for operators. It must never include keys or values of users. */
export interface AdminPages {
  /** Whether the replica can serve clients: it knows a leader with a quorum. */
  readonly ready: () => boolean;
  /** Why it is not ready; empty if the only reason is a missing leader. */
  readonly whyNotReady: () => string;
  /** Warnings about a replica that is ready, one per line. */
  readonly warnings: () => readonly string[];
  /** The metrics in Prometheus text format. */
  readonly metrics: () => string;
  /** Resets the maxima in the metrics. */
  readonly resetMaxima: () => void;
  /** The latest events, as lines of the trace format, without message bodies. */
  readonly trace: () => string;
  /** etcd's probe at a path; undefined if there is none, or if the replica does not serve etcd's API. */
  readonly probeAt?: (path: string) => PageMaker | undefined;
}

const connectionsMax = 64;
const requestMsMax = 5_000;
/** Probes of one connection that may be pending. A client that pipelines requests could otherwise start any number. */
const pendingProbesMax = 8;
const pendingProbes = new WeakMap<Socket, number>();

const notFoundText =
  'not found: use /health/live, /health/ready, /metrics or /trace. A replica with an "etcd" section also has /livez, /readyz and /health\n';

/** The host in a `Host` header, without port and brackets; null if it is malformed. */
const hostIn = (header = ""): string | null => {
  const match = /^(?:\[([0-9a-f:.]+)\]|([^\s:[\]]+?)\.?)(?::\d+)?$/i.exec(header);
  return (match?.[1] ?? match?.[2])?.toLowerCase() ?? null;
};

/**
 * Why a request is refused as possibly coming from a web page in the operator's browser; null if it is allowed. Such a
 * page could reach this address through its own host name (DNS rebinding), so unknown host names are refused. IP
 * addresses are safe, since the page's origin would then be this address itself. Without `names`, every host name is
 * allowed.
 */
export const browserRefusalOf = (
  { headers }: Pick<IncomingMessage, "headers">,
  names: ReadonlySet<string> | null,
): string | null => {
  const site = headers["sec-fetch-site"];
  if (headers.origin !== undefined || (site !== undefined && site !== "none"))
    return "cross-origin requests are refused\n";
  if (names === null) return null;
  const host = hostIn(headers.host);
  if (host !== null && (isIP(host) !== 0 || names.has(host))) return null;
  return 'unknown host name: add it to "adminNames" in the configuration file of the replica, or use an IP address\n';
};

const respond = (response: ServerResponse, status: number, type: string, text: string): void => {
  response.writeHead(status, {
    "content-type": `${type}; charset=utf-8`,
    "content-length": Buffer.byteLength(text),
    "x-content-type-options": "nosniff",
    "cache-control": "no-store",
  });
  response.end(text);
};

const answerProbe = async ({ socket }: IncomingMessage, response: ServerResponse, make: () => Promise<Page>) => {
  const pending = pendingProbes.get(socket) ?? 0;
  if (pending >= pendingProbesMax) return void socket.destroy();
  pendingProbes.set(socket, pending + 1);
  const { status, text } = await make().catch(() => ({ status: 500, text: "internal error\n" }));
  pendingProbes.set(socket, pendingProbes.get(socket)! - 1);
  respond(response, status, "text/plain", text);
};

const answer = (
  request: IncomingMessage,
  response: ServerResponse,
  pages: AdminPages,
  names: ReadonlySet<string>,
): void => {
  const [, path = "", search] = /^([^?]*)(.*)$/s.exec(request.url ?? "")!;
  const probe = pages.probeAt?.(path);
  const isProbe = probe !== undefined || path.startsWith("/health/");
  if (!(isProbe ? probeMethods : ["GET", "HEAD"]).includes(request.method ?? ""))
    return respond(response, 405, "text/plain", "only GET is supported\n");
  // Health checks use arbitrary host names, and their result is not secret.
  const refusal = path.startsWith("/health/") ? null : browserRefusalOf(request, isProbe ? null : names);
  if (refusal !== null) return respond(response, 403, "text/plain", refusal);
  const query = new URLSearchParams(search);
  if (probe !== undefined) return void answerProbe(request, response, () => probe(query));
  switch (path) {
    // Liveness depends only on this process, because restarting it would not help if other replicas have failed.
    case "/health/live":
      return respond(response, 200, "text/plain", "live\n");
    case "/health/ready":
      return pages.ready()
        ? respond(response, 200, "text/plain", ["ready", ...pages.warnings(), ""].join("\n"))
        : respond(response, 503, "text/plain", `${["not ready", pages.whyNotReady()].filter(Boolean).join(": ")}\n`);
    case "/metrics": {
      const text = pages.metrics();
      if (query.get("maxima") === "reset") pages.resetMaxima();
      return respond(response, 200, "text/plain; version=0.0.4", text);
    }
    case "/trace":
      return respond(response, 200, "application/jsonl", pages.trace());
    default:
      return respond(response, 404, "text/plain", notFoundText);
  }
};

/** Serves health, metrics and the trace over HTTP, on a separate address. */
export class AdminListener {
  readonly address: Address;
  readonly #server: Server;

  private constructor(server: Server, address: Address) {
    this.#server = server;
    this.address = address;
  }

  /**
   * `names` are the host names allowed for everything but health checks, besides `localhost` and IP addresses.
   *
   * @throws ListenError if it cannot listen on the address.
   */
  static open(address: Address, pages: AdminPages, names: readonly string[] = []): Promise<AdminListener> {
    const known = new Set(["localhost", address.host, ...names].map((name) => name.toLowerCase()));
    const server = createServer({ requestTimeout: requestMsMax, headersTimeout: requestMsMax }, (request, response) =>
      answer(request, response, pages, known),
    );
    server.maxConnections = connectionsMax;
    server.on("connection", (socket) => {
      if (descriptorShortage(socket, "operator") !== null) socket.destroy();
    });
    return new Promise((resolve, reject) => {
      // Later errors come from `accept`, and must not end the replica.
      server.on("error", (cause) => reject(listenErrorOf(address, cause)));
      server.listen(listenOptionsOf(address), () => {
        const { port } = server.address() as AddressInfo;
        resolve(new AdminListener(server, { host: address.host, port }));
      });
    });
  }

  close(): Promise<void> {
    this.#server.closeAllConnections();
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }
}
