import { generateKeyPairSync, randomUUID } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { freePorts } from "../../../src/service/server/local-cluster/free-ports.ts";
import type { EtcdAccess } from "../cluster.ts";
import { kubernetesProgram } from "../programs.ts";
import { type Ended, Running, run } from "../run.ts";

/** The fields of Kubernetes' objects and lists that the judges read. */
export interface KubeObject {
  readonly metadata: {
    readonly name: string;
    readonly resourceVersion: string;
    readonly continue?: string;
    readonly remainingItemCount?: number;
  };
  readonly data: Readonly<Record<string, string>>;
  readonly items: readonly KubeObject[];
  /** Of an error. */
  readonly code?: number;
}

export interface KubeEvent {
  readonly type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK" | "ERROR";
  readonly object: KubeObject;
}

export interface KubeReply {
  readonly status: number;
  readonly text: string;
  readonly object: KubeObject;
}

const storeFlags = ({ endpoints, tls }: EtcdAccess): readonly string[] => [
  `--etcd-servers=${endpoints.join(",")}`,
  ...(tls === undefined
    ? []
    : [`--etcd-cafile=${tls.authority}`, `--etcd-certfile=${tls.certificate}`, `--etcd-keyfile=${tls.key}`]),
];

/** A kube-apiserver on loopback, and an administrator's client for it. */
export class ApiServer implements AsyncDisposable {
  readonly #folder = mkdtempSync(join(tmpdir(), "quorate-kubernetes-"));
  /** The server signs this certificate itself. */
  readonly #certificate = join(this.#folder, "apiserver.crt");
  readonly #token = randomUUID();
  readonly #agent = new Agent({ keepAlive: true });
  readonly #url: string;
  readonly #running: Running;

  private constructor(program: string, port: number, flags: readonly string[]) {
    this.#url = `https://127.0.0.1:${port}`;
    const [key, tokens] = [join(this.#folder, "accounts.key"), join(this.#folder, "tokens.csv")];
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    writeFileSync(key, privateKey.export({ type: "sec1", format: "pem" }));
    writeFileSync(tokens, `${this.#token},judge,1,system:masters\n`);
    this.#running = new Running(program, [
      ...["--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", `--secure-port=${port}`],
      // The reconciler refuses to advertise a loopback address.
      ...["--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.96.0.0/24"],
      ...[`--cert-dir=${this.#folder}`, `--token-auth-file=${tokens}`, "--authorization-mode=RBAC"],
      ...[`--service-account-key-file=${key}`, `--service-account-signing-key-file=${key}`],
      `--service-account-issuer=${this.#url}`,
      ...flags,
    ]);
  }

  /** Starts the server on a store, and waits until it is ready. */
  static async start(store: EtcdAccess, flags: readonly string[] = []): Promise<ApiServer> {
    const program = await kubernetesProgram("kube-apiserver");
    const server = new ApiServer(program, (await freePorts(1))[0]!, [...storeFlags(store), ...flags]);
    try {
      await server.#running.until("it has a certificate", () => existsSync(server.#certificate));
      await server.answers(200, "GET", "/readyz");
      return server;
    } catch (error) {
      await server[Symbol.asyncDispose]();
      throw error;
    }
  }

  async call(method: string, path: string, body?: object): Promise<KubeReply> {
    const response = await this.#send(method, path, body);
    const content = await text(response);
    const isJson = response.headers["content-type"] === "application/json";
    return { status: response.statusCode!, text: content, object: isJson ? JSON.parse(content) : undefined };
  }

  /** Repeats a call until it has this status. */
  answers(status: number, method: string, path: string, body?: object): Promise<void> {
    return this.#running.until(`${method} ${path} answers ${status}`, async () => {
      const reply = await this.call(method, path, body).catch(() => null);
      return reply?.status === status || sleep(250, false);
    });
  }

  /** Resolves once the watch is open. `path` has a query. */
  async watch(path: string): Promise<AsyncGenerator<KubeEvent>> {
    const response = await this.#send("GET", `${path}&watch=true`);
    return (async function* () {
      try {
        if (response.statusCode !== 200) yield { type: "ERROR", object: JSON.parse(await text(response)) };
        else for await (const line of createInterface({ input: response })) yield JSON.parse(line);
      } finally {
        response.destroy();
      }
    })();
  }

  async kubectl(args: readonly string[], input = ""): Promise<Ended> {
    const access = [`--server=${this.#url}`, `--certificate-authority=${this.#certificate}`, `--token=${this.#token}`];
    const isolated = ["--kubeconfig=/dev/null", `--cache-dir=${join(this.#folder, "kubectl")}`];
    return run(await kubernetesProgram("kubectl"), [...access, ...isolated, ...args], { input });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#agent.destroy();
    await this.#running[Symbol.asyncDispose]();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #send(method: string, path: string, body?: object): Promise<IncomingMessage> {
    const headers = { authorization: `Bearer ${this.#token}`, "content-type": "application/json" };
    return new Promise((resolve, reject) => {
      request(this.#url + path, { method, headers, agent: this.#agent, ca: readFileSync(this.#certificate) }, resolve)
        .on("error", reject)
        .end(body && JSON.stringify(body));
    });
  }
}
