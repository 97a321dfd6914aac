import { resolve } from "node:path";
import { debianEtcdctl } from "../judges/programs.ts";
import { type Ended, Running, run } from "../judges/run.ts";

const namespaces = ["--user", "--net", "--mount"];

/**
 * Named machines on a private network that has no route out. Everything runs in one PID namespace, so the kernel ends
 * all of it with the first process, and that process ends with the test's process.
 */
export class Machines implements AsyncDisposable {
  readonly #first: Running;

  private constructor(first: Running) {
    this.#first = first;
  }

  /** Starts only the operator's machine. `new_machine` of runbook-network.bash adds the others. */
  static async open(): Promise<Machines> {
    const script = 'source test/deploy/runbook-network.bash; open_network "$@"; echo ready; read';
    const first = new Running("unshare", [
      ...namespaces,
      ...["--map-root-user", "--pid", "--kill-child", "--mount-proc"],
      ...["bash", "--norc", "-e", "-c", script, "bash", resolve("."), process.execPath, await debianEtcdctl()],
    ]);
    await first.until("the network is ready, which needs user namespaces, util-linux and iproute2", () =>
      first.stdout.includes("ready"),
    );
    return new Machines(first);
  }

  /** Runs commands on the operator's machine, until one of them fails. */
  run(commands: string): Promise<Ended> {
    const { pid } = this.#first.child;
    const enter = [
      `--target=${pid}`,
      ...namespaces,
      `--pid=/proc/${pid}/ns/pid_for_children`,
      "--preserve-credentials",
    ];
    const env = {
      BASH_ENV: "/run/package/test/deploy/runbook-programs.bash",
      PATH: "/run/bin:/usr/sbin:/usr/bin:/sbin:/bin",
      HOME: "/root",
      NODE_COMPILE_CACHE: "/run/compiled",
      NODE_EXTRA_CA_CERTS: "",
      QUORATE_PASSWORD: "unused without access control",
    };
    // An outermost bash whose stdin is a socket would read ~/.bashrc in place of BASH_ENV.
    return run("nsenter", [...enter, "bash", "--norc", "-e", "-o", "pipefail", "-c", `cd /root\n${commands}`], { env });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#first.child.stdin.end();
    await this.#first.ended;
  }
}
