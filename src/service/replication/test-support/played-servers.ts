import { ensure, ensureEqual } from "../../../../test/support/for-seeds.ts";
import { SteppedNode, stubPort } from "../../../../test/support/stepped-node.ts";
import { stack } from "../../../model/index.ts";
import type { Client, ServiceClientOptions } from "../client/client-options.ts";
import { serviceClient } from "../client/service-client.ts";
import type { ToClient, ToReplica } from "../service-messages.ts";

export const servers: readonly number[] = [1, 2, 3];
export const tickMs = 500;

/** A message of the client, and its receiver. */
export interface Request {
  readonly to: number;
  readonly message: ToReplica<unknown>;
}

/** A client with fake servers that the test controls. */
export class PlayedServers {
  readonly node: SteppedNode;
  readonly s: Client;
  readonly connected = new Set<number>();
  /** What the client has sent and indicated. The test empties these lists. */
  readonly requests: Request[] = [];
  readonly ends: (readonly [call: number, outcome: unknown])[] = [];

  constructor(options: Partial<ServiceClientOptions> = {}) {
    const client = serviceClient({
      servers,
      timeoutMs: 1e9,
      retryMs: tickMs,
      join: (parts) => parts.join(),
      ...options,
    });
    const send = (_: unknown, to: number, message: ToReplica<unknown>): void => {
      ensure(this.connected.has(to) && servers.includes(to), "a request goes to a connected server");
      this.requests.push({ to, message });
    };
    const end = (call: number, outcome: unknown) => this.ends.push([call, outcome]);
    this.node = new SteppedNode(stack(client, { servers: stubPort({ send }) }), {
      upon: { outcome: end, result: end },
    });
    this.node.machine.boot();
    this.s = this.node.stateAt<Client>();
  }

  connect(server: number, isOpen = true): void {
    if (isOpen) this.connected.add(server);
    else this.connected.delete(server);
    this.node.indicate("servers", isOpen ? "opened" : "ended", server, 1);
    ensureEqual(
      this.s.target !== null,
      servers.some((one) => this.connected.has(one)),
      "has a target",
    );
  }

  reply(from: number, message: ToClient<unknown, unknown>): void {
    this.node.indicate("servers", "deliver", from, message);
  }
}
