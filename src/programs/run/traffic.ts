import { Buffer } from "node:buffer";
import type { NodeId } from "../../model/index.ts";
import { type CallTally, type Remarks, withoutIds, withTally } from "../../tools/simulator/campaign/box-summary.ts";
import type { Segment } from "../network/connection.ts";
import { dataText } from "../network/data-text.ts";
import { greeting } from "../network/greeting.ts";
import { HttpMessage, requestLine, statusLine } from "../network/http-message.ts";
import { shortened } from "../shortened.ts";

const idleHosts = "Hosts that never accept a connection";
const closedPorts = "Ports that never accept a connection";
const failingRequests = "Requests that only get error statuses";

const headBytes = 4_000;
const bodyLengthMax = 40;

/** Watches the segments of every run, for the wiring that never works: hosts, ports and paths. */
export class Traffic {
  /** The replies to the requests that the test makes outside of calls, such as those of its checks. */
  replies: readonly CallTally[] = [];
  readonly #names: readonly string[];
  readonly #remarks: Remarks;
  /** By the number of the connection: the host and port that it was opened to, and the request that awaits its reply. */
  readonly #targets = new Map<number, string>();
  readonly #requests = new Map<number, string>();
  readonly #checks = new Set<number>();

  constructor(names: readonly string[], remarks: Remarks) {
    this.#names = names;
    this.#remarks = remarks;
  }

  /** `isCheck` says that the test sends the segment outside of any call. */
  sent(from: NodeId, to: NodeId, { key, payload }: Segment, isCheck: boolean): void {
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
      if (key % 2 === 1) this.#asked(connection, to, head, isCheck);
      else this.#answered(connection, head);
    }
  }

  #asked(connection: number, server: NodeId, head: string, isCheck: boolean): void {
    const [, method, path] = requestLine.exec(head) ?? [];
    if (path === undefined) return;
    this.#requests.set(connection, `${method} ${this.#names[server]}${path.split("?")[0]}`);
    if (isCheck) this.#checks.add(connection);
    else this.#checks.delete(connection);
  }

  #answered(connection: number, head: string): void {
    const request = this.#requests.get(connection);
    if (request === undefined) return;
    const [, status] = statusLine.exec(head) ?? [];
    if (status === "100") return;
    this.#requests.delete(connection);
    if (status !== undefined && this.#checks.has(connection)) this.#tally(request, status, head);
    if (status !== undefined)
      this.#remarks.add(
        failingRequests,
        withoutIds(request),
        status < "400" ? null : `${shortened(request)} → ${status}`,
      );
  }

  /** Only the first segment of a reply is read. If that ends inside a short body, the status stands alone. */
  #tally(request: string, status: string, head: string): void {
    const message = new HttpMessage("until close");
    const { body } = message.read(head);
    const isKnown = message.hasEnded || body.length > bodyLengthMax;
    const text = `${status} ${!isKnown ? "…" : body === "" ? "" : (dataText(body, bodyLengthMax) ?? "…")}`.trim();
    this.replies = withTally(this.replies, { name: shortened(request), outcomes: [{ kind: "value", text, count: 1 }] });
  }

  /** The test has passed, although these hosts may have got nothing to do. */
  passed(hosts: readonly string[]): void {
    for (const name of hosts) this.#remarks.add(idleHosts, name);
  }
}
