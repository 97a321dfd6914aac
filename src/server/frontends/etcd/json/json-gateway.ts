import type { X509Certificate } from "node:crypto";
import { browserRefusalOf } from "../../../admin/admin-listener.ts";
import { etcdSecurityOf } from "../../../config/etcd-configuration.ts";
import type { ReplicaConfiguration } from "../../../config/replica-configuration.ts";
import type { Backend } from "../backend/backend.ts";
import type { Dispatcher } from "../dispatcher.ts";
import { type MethodName, methodNames, methods } from "../schema/methods.ts";
import { codes, ownStatus, Status, statusOf } from "../statuses.ts";
import { timeoutMsOf } from "../timeouts.ts";
import { type Exchange, sendParts, sendStatus, textType } from "./exchange.ts";
import { HealthPages, type Page } from "./health.ts";
import { JsonCall } from "./json-call.ts";

/** The methods by their paths below `/v3/`. */
const routes: ReadonlyMap<string, MethodName> = new Map(
  methodNames.flatMap((name) => methods[name].slice(4).map((path) => [path, name] as const)),
);

const noPage: Page = { status: 404, type: textType, text: "404 page not found\n" };
const onlyGet: Page = { status: 405, type: textType, text: "Method Not Allowed\n" };

/** The host names that requests may use; null with TLS, where the certificate verifies the name. */
const hostNamesOf = (configuration: ReplicaConfiguration): ReadonlySet<string> | null => {
  if (etcdSecurityOf(configuration).kind === "tls") return null;
  const { address, url } = configuration.etcd!;
  const names = [
    "localhost",
    address.host,
    ...(url ? [new URL(url).hostname] : []),
    ...(configuration.adminNames ?? []),
  ];
  return new Set(names.map((name) => name.toLowerCase()));
};

const sendPage = (exchange: Exchange, page: Page): void =>
  sendParts(exchange, page.status, { "content-type": page.type, ...(page === onlyGet && { allow: "GET" }) }, [
    page.text,
  ]);

/** Serves all requests that are not gRPC: the API's methods in JSON, and the pages for probes and metrics. */
export class JsonGateway {
  readonly #dispatcher: Dispatcher;
  readonly #pages: HealthPages;
  readonly #hostNames: ReadonlySet<string> | null;

  constructor(dispatcher: Dispatcher, backend: Backend, metricsText: () => string) {
    this.#dispatcher = dispatcher;
    this.#pages = new HealthPages(backend, metricsText);
    this.#hostNames = hostNamesOf(backend.options.configuration);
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
    const timeoutMs = timeoutMsOf(headers);
    const token = (headers["grpc-metadata-token"] ?? headers.authorization) as string | undefined;
    const head = { method, certificate, token, requiresLeader: headers["grpc-metadata-hasleader"] === "true" };
    new JsonCall(exchange, head, this.#dispatcher).start(timeoutMs);
  }

  #servePage(exchange: Exchange, path: string, query: URLSearchParams): void {
    const page = this.#pages.find(path);
    if (page === undefined) return sendPage(exchange, noPage);
    if (exchange.method !== "GET") return sendPage(exchange, onlyGet);
    // A page counts as a call, so that the limit on calls also bounds pending pages. `/livez` is exempt: it never
    // waits, and must not fail under load.
    if (!path.startsWith("/livez")) {
      const call = this.#dispatcher.begin(null, exchange.connection, () => exchange.reset());
      exchange.output.once("close", () => this.#dispatcher.end(call, codes.ok));
    }
    page(query).then(
      (made) => sendPage(exchange, made),
      (error: unknown) => sendStatus(exchange, statusOf(error)),
    );
  }
}
