import assert from "node:assert/strict";
import { packageVersion } from "../../src/service/wire/package-version.ts";
import type { Ended } from "../judges/run.ts";
import { Machines } from "./runbook-machines.ts";
import { sections } from "./runbook-page.ts";

const prelude = "Prepare your shell";
const setUp = "Set up three machines";

/** The operator's shell, with the runbook's functions. Disposing it destroys all machines. */
export class Operator implements AsyncDisposable {
  /** The headings of the sections that have run. */
  readonly followed = new Set([prelude]);
  readonly #machines: Machines;

  private constructor(machines: Machines) {
    this.#machines = machines;
  }

  /** Sets up the runbook's cluster, which then has the key `greeting`. The machine `backup1` is still empty. */
  static async withCluster(): Promise<Operator> {
    const operator = new Operator(await Machines.open());
    try {
      await operator.run(`touch quorate-${packageVersion}.tgz
        for host in db1 db2 db3 backup1; do new_machine $host; done`);
      await operator.follow(setUp);
      return operator;
    } catch (error) {
      await operator[Symbol.asyncDispose]();
      throw error;
    }
  }

  attempt(commands: string): Promise<Ended> {
    return this.#machines.run(`${sections.get(prelude)![0]}${commands}`);
  }

  /** Returns the standard output. Throws with all output if a command fails. */
  async run(commands: string): Promise<string> {
    const { code, stdout, output } = await this.attempt(commands);
    assert(code === 0, `${commands}\nended with ${code}:\n${output}`);
    return stdout.trim();
  }

  /** Runs all commands of a section. */
  follow(heading: string): Promise<string> {
    this.followed.add(heading);
    return this.run(sections.get(heading)!.join(""));
  }

  /** Runs `quorate` as the application `web`, and returns all its output, also if it fails. */
  async asClient(line: string): Promise<string> {
    return (await this.attempt(`quorate ${line} --cluster orders/clients/web/cluster.json`)).output.trim();
  }

  /** etcdctl verifies that the certificate names the host. */
  etcdctlGet(host: string, key: string): Promise<string> {
    const tls = "--cacert=authority.crt --cert=client-web.crt --key=client-web.key";
    return this.run(
      `cd orders/clients/web; etcdctl --endpoints=https://${host}:2379 ${tls} get ${key} --print-value-only`,
    );
  }

  async metricOf(host: string, name: string): Promise<number> {
    const metrics = await this.run(`exec 3<>/dev/tcp/${host}/7800
      printf 'GET /metrics HTTP/1.0\\r\\nHost: ${host}:7800\\r\\n\\r\\n' >&3
      cat <&3`);
    return Number(new RegExp(`^${name} (\\d+)$`, "m").exec(metrics)![1]);
  }

  /** Waits until the replica on a host has exited, and returns its exit code. */
  async exitCodeOn(host: string): Promise<number> {
    return Number(await this.run(`on ${host} 'await_exit quorate.service; cat /var/log/quorate.service.status'`));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#machines[Symbol.asyncDispose]();
  }
}
