import { Buffer } from "node:buffer";
import type { NodeId } from "../../model/index.ts";
import { type CallTally, type Remarks, withTally } from "../../tools/simulator/campaign/box-summary.ts";
import type { Connection, Segment } from "../network/connection.ts";
import { dataText } from "../network/data-text.ts";
import { greeting } from "../network/greeting.ts";
import { HttpMessage, isInterim, requestLine, statusLine } from "../network/http-message.ts";
import { shortened } from "../shortened.ts";

const idleHosts = "Hosts that never accept a connection";
const closedPorts = "Ports that never accept a connection";
const failingRequests = "Requests that only get error statuses";

/** Numbers, and long words with a digit. `v2` and `api1` are no ids. */
const ids = /\b(?:\d+|(?=[a-z]*\d)[a-z\d]{6,})\b/gi;

const headBytes = 4_000;
const bodyLengthMax = 40;

/** A request that awaits its reply. For a check, the reply is read until its body shows. */
interface Exchange {
  readonly request: string;
  readonly check: { readonly name: string; readonly reply: HttpMessage; body: string } | undefined;
  status?: string;
}

/** Watches the connections of every run, for the wiring that never works: hosts, ports and paths. */
export class Traffic {
  /** The hosts that have accepted a connection. */
  readonly servers: Set<NodeId> = new Set();
  #replies: readonly CallTally[] = [];
  readonly #names: readonly string[];
  readonly #remarks: Remarks;
  /** By the number of the connection: the host and port that it was opened to, and the request that awaits its reply. */
  readonly #targets = new Map<number, string>();
  readonly #exchanges = new Map<number, Exchange>();

  constructor(names: readonly string[], remarks: Remarks) {
    this.#names = names;
    this.#remarks = remarks;
  }

  /** Ends all exchanges. Returns the replies to the requests that the test made outside of calls. */
  finish(): readonly CallTally[] {
    for (const connection of [...this.#exchanges.keys()]) this.#end(connection);
    return this.#replies;
  }

  sent(from: NodeId, to: NodeId, { key, payload }: Segment): void {
    const connection = key >> 1;
    if (payload.kind === "syn" && typeof payload.to.port === "number") {
      const target = `${this.#names[to]}:${payload.to.port}`;
      this.#targets.set(connection, target);
      this.#remarks.add(closedPorts, target);
    } else if (payload.kind === "accept" && this.#targets.has(connection)) {
      this.#remarks.refute(closedPorts, this.#targets.get(connection));
      this.servers.add(from);
      if (from !== to) this.#remarks.refute(idleHosts, this.#names[from]);
    }
  }

  /** `isCheck` says that the test writes outside of any call. */
  wrote({ key, side, peer }: Connection, { buffer, byteOffset, length }: Uint8Array, isCheck: boolean): void {
    if (side === 1 && !this.#exchanges.has(key >> 1)) return;
    const head = Buffer.from(buffer, byteOffset, length).toString("latin1", 0, headBytes).replace(greeting, "");
    if (side === 0) this.#asked(key >> 1, peer, head, isCheck);
    else if (head !== "") this.#answered(key >> 1, head);
  }

  #asked(connection: number, server: NodeId, head: string, isCheck: boolean): void {
    const [, method, path] = requestLine.exec(head) ?? [];
    if (path === undefined) return;
    this.#end(connection);
    const name = `${method} ${this.#names[server]}${path}`;
    const check = isCheck ? { name: shortened(name), reply: new HttpMessage("until close"), body: "" } : undefined;
    this.#exchanges.set(connection, { request: name.split("?")[0]!, check });
  }

  #answered(connection: number, head: string): void {
    const exchange = this.#exchanges.get(connection)!;
    const status = exchange.status ?? statusLine.exec(head)?.[1];
    if (status !== undefined && isInterim(status)) return;
    if (status !== undefined) exchange.status = status;
    const { check } = exchange;
    if (check === undefined || status === undefined) return this.#end(connection);
    check.body += check.reply.read(head).body;
    if (check.reply.hasEnded || check.body.length > bodyLengthMax) this.#end(connection);
  }

  #end(connection: number): void {
    const { request = "", status, check } = this.#exchanges.get(connection) ?? {};
    this.#exchanges.delete(connection);
    if (status === undefined) return;
    const failure = status < "400" ? null : `${shortened(request)} → ${status}`;
    this.#remarks.add(failingRequests, request.replace(ids, ""), failure);
    if (check === undefined) return;
    const text = check.body === "" ? status : `${status} ${dataText(check.body, bodyLengthMax) ?? "(binary)"}`;
    this.#replies = withTally(this.#replies, { name: check.name, outcomes: [{ kind: "value", text, count: 1 }] });
  }

  /** The test has passed, although these hosts may have got nothing to do. */
  passed(hosts: readonly string[]): void {
    for (const name of hosts) this.#remarks.add(idleHosts, name);
  }
}
