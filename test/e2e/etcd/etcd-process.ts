import type { ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort, start, terminate } from "../../../bench/service/processes.ts";
import type { CertificateFiles } from "../../../src/service/host/index.ts";
import { newestEtcd } from "../../judges/programs.ts";
import { EtcdClient, tlsOptionsOf } from "../../support/etcd-client.ts";
import { eventually } from "../processes/replica-processes.ts";

/** The files of a server that demands certificates, and those of a client. */
interface Certificates {
  readonly server: CertificateFiles;
  readonly client: CertificateFiles;
}

const tlsArgs = ({ authorityFile, certificateFile, keyFile }: CertificateFiles): readonly string[] => [
  ...["--cert-file", certificateFile, "--key-file", keyFile],
  ...["--trusted-ca-file", authorityFile, "--client-cert-auth"],
];

/** A new cluster of the newest etcd, with one member. */
export class EtcdProcess implements AsyncDisposable {
  readonly url: string;
  readonly #folder = mkdtempSync(join(tmpdir(), "quorate-etcd-"));
  readonly #certificates: Certificates | undefined;
  readonly #child: ChildProcess;

  private constructor(program: string, port: number, peer: string, certificates?: Certificates) {
    this.url = `${certificates === undefined ? "http" : "https"}://127.0.0.1:${port}`;
    this.#certificates = certificates;
    this.#child = start(program, [
      ...["--data-dir", this.#folder, "--unsafe-no-fsync", "--bcrypt-cost", "4"],
      ...["--listen-client-urls", this.url, "--advertise-client-urls", this.url],
      ...["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", `default=${peer}`],
      ...(certificates === undefined ? [] : tlsArgs(certificates.server)),
    ]);
  }

  static async start(certificates?: Certificates): Promise<EtcdProcess> {
    const program = await newestEtcd();
    const etcd = new EtcdProcess(program, await freePort(), `http://127.0.0.1:${await freePort()}`, certificates);
    try {
      await eventually("etcd serves", () => etcd.#serves());
      return etcd;
    } catch (error) {
      await etcd[Symbol.asyncDispose]();
      throw error;
    }
  }

  connect(): EtcdClient {
    return new EtcdClient(this.url, this.#certificates && tlsOptionsOf(this.#certificates.client));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await terminate(this.#child);
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #serves(): Promise<boolean> {
    using client = this.connect();
    return await client.call("Range", { key: Uint8Array.of(1) }).then(Boolean, () => false);
  }
}
