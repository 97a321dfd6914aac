import { Buffer } from "node:buffer";
import type { NodeId } from "../../model/index.ts";
import { type Remarks, withoutIds } from "../../tools/simulator/campaign/box-summary.ts";
import type { Segment } from "../network/connection.ts";
import { greeting } from "../network/greeting.ts";
import { requestLine, statusLine } from "../network/http-message.ts";
import { shortened } from "../shortened.ts";

const idleHosts = "Hosts that never accept a connection";
const closedPorts = "Ports that never accept a connection";
const failingRequests = "Requests that only get error statuses";

const headBytes = 400;

/** Watches the segments of every run, for the wiring that never works: hosts, ports and paths. */
export class Traffic {
  readonly #names: readonly string[];
  readonly #remarks: Remarks;
  /** By the number of the connection: the host and port that it was opened to, and the request that awaits its reply. */
  readonly #targets = new Map<number, string>();
  readonly #requests = new Map<number, string>();

  constructor(names: readonly string[], remarks: Remarks) {
    this.#names = names;
    this.#remarks = remarks;
  }

  sent(from: NodeId, to: NodeId, { key, payload }: Segment): void {
    const connection = key >> 1;
    if (payload.kind === "syn" && typeof payload.to.port === "number") {
      const target = `${this.#names[to]}:${payload.to.port}`;
      this.#targets.set(connection, target);
      this.#remarks.add(closedPorts, target);
    } else if (payload.kind === "accept" && this.#targets.has(connection)) {
      this.#remarks.refute(closedPorts, this.#targets.get(connection));
      if (from !== to) this.#remarks.refute(idleHosts, this.#names[from]);
    } else if (payload.kind === "data") {
      const { buffer, byteOffset, length } = payload.bytes;
      const head = Buffer.from(buffer, byteOffset, length).toString("latin1", 0, headBytes).replace(greeting, "");
      if (key % 2 === 1) this.#asked(connection, to, head);
      else this.#answered(connection, head);
    }
  }

  #asked(connection: number, server: NodeId, head: string): void {
    const [, method, path] = requestLine.exec(head) ?? [];
    if (path !== undefined) this.#requests.set(connection, `${method} ${this.#names[server]}${path.split("?")[0]}`);
  }

  #answered(connection: number, head: string): void {
    const request = this.#requests.get(connection);
    if (request === undefined) return;
    const [, status] = statusLine.exec(head) ?? [];
    if (status === "100") return;
    this.#requests.delete(connection);
    if (status !== undefined)
      this.#remarks.add(
        failingRequests,
        withoutIds(request),
        status < "400" ? null : `${shortened(request)} → ${status}`,
      );
  }

  /** The test has passed, although these hosts may have got nothing to do. */
  passed(hosts: readonly string[]): void {
    for (const name of hosts) this.#remarks.add(idleHosts, name);
  }
}
