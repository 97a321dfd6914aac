import type { ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { Agent, type IncomingMessage, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { freePort, start, terminate } from "../../../bench/service/processes.ts";
import { eventually } from "../processes/replica-processes.ts";

// biome-ignore lint/suspicious/noExplicitAny: the JSON of another program.
export type Json = any;

/** One etcd process, reached through its JSON gateway. */
export class EtcdGateway implements AsyncDisposable {
  readonly #folder = mkdtempSync(join(tmpdir(), "quorate-etcd-"));
  readonly #agent = new Agent({ keepAlive: true });
  readonly #url: string;
  readonly #child: ChildProcess;

  private constructor(client: string, peer: string) {
    this.#url = client;
    this.#child = start("etcd", [
      ...["--data-dir", this.#folder, "--unsafe-no-fsync", "--initial-cluster", `default=${peer}`],
      ...["--listen-client-urls", client, "--advertise-client-urls", client],
      ...["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer],
    ]).on("error", () => undefined);
  }

  static async start(): Promise<EtcdGateway> {
    const etcd = new EtcdGateway(`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`);
    try {
      if (etcd.#child.pid === undefined) throw new Error("this test needs etcd on the PATH: install etcd-server");
      await eventually(
        "etcd serves",
        () =>
          etcd.call("kv/range", { key: btoa("a") }).then(
            (reply) => "header" in reply,
            () => false,
          ),
        60_000,
      );
      return etcd;
    } catch (error) {
      await etcd[Symbol.asyncDispose]();
      throw error;
    }
  }

  stream(path: string, body: object): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      request(`${this.#url}/v3/${path}`, { method: "POST", agent: this.#agent }, resolve)
        .on("error", reject)
        .end(JSON.stringify(body));
    });
  }

  async call(path: string, body: object): Promise<Json> {
    return json(await this.stream(path, body));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#agent.destroy();
    if (this.#child.pid !== undefined) await terminate(this.#child);
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
