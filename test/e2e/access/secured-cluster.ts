import { randomBytes, scryptSync, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "vitest";
import type { NodeId } from "../../../src/model/index.ts";
import { type ConnectOptions, KeyValueClient } from "../../../src/service/client/index.ts";
import { type CertificateFiles, issueCertificates, type Security } from "../../../src/service/host/index.ts";
import type { ReplicaServerOptions } from "../../../src/service/server/index.ts";
import { type AccessChange, operatorRole, type Permission } from "../../../src/service/store/auth/access-types.ts";
import { serialOf } from "../../../src/service/store/auth/principal.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { until } from "../../support/until.ts";
import { LocalReplicas } from "../service/local-replicas.ts";
import { RawClient } from "./raw-client.ts";

/** The password of the user `writer`. */
export const password = "correct: horse";

const certified = ["root", "operator", "reader", "blind", "idle", "stranger", "thief"] as const;

/** `stranger` has no user. `thief` has the role root, and a revoked certificate. */
export type Certified = (typeof certified)[number];

/** A stored hash that doesn't record its cost. A login with it takes a fifth of the usual time. */
export const hashWithoutCost = (text: string): string => {
  const salt = randomBytes(16).toString("base64url");
  return `scrypt$${salt}$${scryptSync(`${text}\x01`, salt, 32).toString("base64url")}`;
};

const onApp = (role: string, allows: Permission["allows"]): AccessChange[] => [
  { kind: "add role", role },
  { kind: "grant permission", role, key: "app/", end: "app0", allows },
];

const userWith = (user: string, role: string, hash: string | null = null): AccessChange[] => [
  { kind: "add user", user, password: hash },
  { kind: "grant role", user, role },
];

/** A cluster with TLS, the etcd API and access control. Its users have rights on the keys below `app/`. */
export class SecuredCluster implements AsyncDisposable {
  readonly local: LocalReplicas;
  readonly #files: ReadonlyMap<string, CertificateFiles>;
  /** Connected to the first leader. */
  root!: RawClient;

  private constructor(local: LocalReplicas, files: ReadonlyMap<string, CertificateFiles>) {
    this.local = local;
    this.#files = files;
  }

  static async start(
    replicas = 3,
    etcd: "tls" | "plain" = "tls",
    more: Partial<ReplicaServerOptions> = {},
  ): Promise<SecuredCluster> {
    const local = await LocalReplicas.start({ replicas, open: false, etcd, ...more });
    const { authorityFile } = readClusterFile(local.cluster.clusterFile).security as CertificateFiles;
    const plan = { cluster: "test", directory: dirname(authorityFile), members: [], clients: certified };
    const cluster = new SecuredCluster(local, (await issueCertificates(plan)).clients);
    cluster.root = await cluster.raw("root", await cluster.withRole("leader"));
    await cluster.change(
      ...onApp("reads", "read"),
      ...onApp("writes", "write"),
      ...onApp("both", "readwrite"),
      ...userWith("root", "root"),
      ...userWith("thief", "root"),
      ...userWith("operator", operatorRole),
      ...userWith("reader", "reads"),
      ...userWith("blind", "writes"),
      ...userWith("writer", "both", hashWithoutCost(password)),
      { kind: "add user", user: "idle", password: null },
      { kind: "revoke certificate", serial: cluster.serialOf("thief") },
      { kind: "enable" },
    );
    return cluster;
  }

  /** Waits until all replicas follow a leader that has begun its term. */
  withRole(role: "leader" | "follower"): Promise<NodeId> {
    const find = () => {
      const all = [...this.local.servers].map(([id, server]) => ({ id, ...server.status() }));
      const isSettled = all.every(({ leader, origin }) => origin !== undefined && this.local.servers.has(leader!));
      return isSettled && all.find((status) => status.role === role);
    };
    return until(find).then(({ id }) => id);
  }

  filesOf(name: Certified): Security & CertificateFiles {
    return { kind: "tls", ...this.#files.get(name)! };
  }

  serialOf(name: Certified): string {
    return serialOf(new X509Certificate(readFileSync(this.filesOf(name).certificateFile)).serialNumber);
  }

  raw(name: Certified, member: NodeId): Promise<RawClient> {
    return RawClient.open(this.filesOf(name), member, this.local.servers.get(member)!.clientAddress);
  }

  client(name: Certified, more: Partial<ConnectOptions> = {}): Promise<KeyValueClient> {
    const cluster = { ...readClusterFile(this.local.cluster.clusterFile), security: this.filesOf(name) };
    return KeyValueClient.open({ cluster, ...more });
  }

  async change(...changes: readonly AccessChange[]): Promise<void> {
    for (const change of changes)
      expect(await this.root.execute({ kind: "access", change })).toMatchObject({ kind: "access" });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.root[Symbol.dispose]();
    await this.local[Symbol.asyncDispose]();
    expect(this.local.failures).toEqual([]);
  }
}
