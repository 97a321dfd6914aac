import type { X509Certificate } from "node:crypto";
import { browserRefusalOf, type Page, type PageMaker, probeMethods } from "../../../admin/admin-listener.ts";
import { etcdAddressesOf, etcdSecurityOf } from "../../../config/etcd-configuration.ts";
import type { ReplicaConfiguration } from "../../../config/replica-configuration.ts";
import type { Dispatcher } from "../dispatcher.ts";
import { type MethodName, methodNames, methods } from "../schema/methods.ts";
import type { Probes } from "../services/probes.ts";
import { codes, ownStatus, Status, statusOf } from "../statuses.ts";
import { timeoutMsOf } from "../timeouts.ts";
import { etcdVersion } from "../version.ts";
import { type Exchange, jsonType, sendParts, sendStatus, textType } from "./exchange.ts";
import { probeAt } from "./health.ts";
import { JsonCall } from "./json-call.ts";

/** The methods by their paths below `/v3/`. */
const routes: ReadonlyMap<string, MethodName> = new Map(
  methodNames.flatMap((name) => methods[name].slice(4).map((path) => [path, name] as const)),
);

const noPage: Page = { status: 404, type: textType, text: "404 page not found\n" };
const wrongMethod: Page = { status: 405, type: textType, text: "Method Not Allowed\n" };
const emptyPage: Page = { status: 200, type: textType, text: "" };
const versionPage: Page = {
  status: 200,
  type: jsonType,
  text: JSON.stringify({
    etcdserver: etcdVersion.server,
    etcdcluster: etcdVersion.cluster,
    storage: etcdVersion.storage,
  }),
};
const metricsType = "text/plain; version=0.0.4; charset=utf-8";

/** Making the page of metrics takes about as long as this many small requests. */
const metricsRequests = 500;

interface JsonGatewayOptions {
  readonly configuration: ReplicaConfiguration;
  readonly metricsText: () => string;
}

/** The host names that requests may use; null with TLS, where the certificate verifies the name. */
const hostNamesOf = (configuration: ReplicaConfiguration): ReadonlySet<string> | null => {
  if (etcdSecurityOf(configuration).kind === "tls") return null;
  const etcd = configuration.etcd!;
  const names = [
    "localhost",
    ...etcdAddressesOf(etcd).map(({ host }) => host),
    ...(etcd.url ? [new URL(etcd.url).hostname] : []),
    ...(configuration.adminNames ?? []),
  ];
  return new Set(names.map((name) => name.toLowerCase()));
};

const sendPage = (exchange: Exchange, page: Page): void =>
  sendParts(
    exchange,
    page.status,
    { "content-type": page.type, ...(page === wrongMethod && { allow: probeMethods.join(", ") }) },
    [page.text],
  );

/** Serves all requests that are not gRPC: the API's methods in JSON, and the pages for probes and metrics. */
export class JsonGateway {
  readonly #dispatcher: Dispatcher;
  readonly #probes: Probes;
  readonly #metricsText: () => string;
  readonly #hostNames: ReadonlySet<string> | null;

  constructor(dispatcher: Dispatcher, probes: Probes, { configuration, metricsText }: JsonGatewayOptions) {
    this.#dispatcher = dispatcher;
    this.#probes = probes;
    this.#metricsText = metricsText;
    this.#hostNames = hostNamesOf(configuration);
  }

  serve(exchange: Exchange, certificate: X509Certificate | null): void {
    const [, path = "", search] = /^([^?]*)(.*)$/s.exec(exchange.url)!;
    const methodPath = /^\/v3(?:beta)?\/(.*)$/.exec(path)?.[1];
    try {
      // Probes use arbitrary host names, and their result is not secret.
      const isProbe = methodPath === undefined && path !== "/metrics";
      const fromBrowser = browserRefusalOf(exchange, isProbe ? null : this.#hostNames);
      if (fromBrowser !== null) throw ownStatus("permissionDenied", fromBrowser.trim());
      if (methodPath === undefined) this.#servePage(exchange, path, new URLSearchParams(search));
      else this.#serveMethod(exchange, methodPath, certificate);
    } catch (error) {
      sendStatus(exchange, statusOf(error));
    }
  }

  #serveMethod(exchange: Exchange, path: string, certificate: X509Certificate | null): void {
    const { headers } = exchange;
    const method = routes.get(path);
    if (method === undefined) throw new Status(codes.notFound, "Not Found");
    if (exchange.method !== "POST") throw new Status(codes.unimplemented, "Method Not Allowed");
    const token = (headers["grpc-metadata-token"] ?? headers.authorization) as string | undefined;
    const head = { method, certificate, token, requiresLeader: headers["grpc-metadata-hasleader"] === "true" };
    try {
      const timeoutMs = timeoutMsOf(headers);
      new JsonCall(exchange, head, this.#dispatcher).start(timeoutMs);
    } catch (error) {
      this.#dispatcher.onRefused(method, statusOf(error));
      throw error;
    }
  }

  #pageAt(path: string): PageMaker | undefined {
    if (path === "/version") return async () => versionPage;
    if (path === "/metrics") return async () => ({ status: 200, type: metricsType, text: this.#metricsText() });
    return probeAt(this.#probes, path);
  }

  #servePage(exchange: Exchange, path: string, query: URLSearchParams): void {
    const page = this.#pageAt(path);
    // etcd accepts `OPTIONS` on every path, and HAProxy's default check asks for `/`.
    if (page === undefined) return sendPage(exchange, exchange.method === "OPTIONS" ? emptyPage : noPage);
    if (!probeMethods.includes(exchange.method)) return sendPage(exchange, wrongMethod);
    // `/livez` never waits, and must not fail under load.
    const made = path.startsWith("/livez") ? page(query) : this.#makeAsCall(exchange, path, () => page(query));
    made.then(
      (one) => one && sendPage(exchange, one),
      (error: unknown) => sendStatus(exchange, statusOf(error)),
    );
  }

  /** Subjects a page to the limits on calls, on work and on memory. Null if the call ends first. */
  async #makeAsCall(exchange: Exchange, path: string, make: () => Promise<Page>): Promise<Page | null> {
    const dispatcher = this.#dispatcher;
    const call = dispatcher.begin(null, exchange.connection, () => {
      exchange.reset();
      dispatcher.end(call, codes.canceled);
    });
    exchange.output.onOver(() => dispatcher.end(call, codes.ok));
    if (!(await dispatcher.awaitTurn(call, path === "/metrics" ? metricsRequests : 1))) return null;
    const page = await make();
    call.hold(page.text.length);
    return call.isOver ? null : page;
  }
}
