import { encode } from "../../../src/model/index.ts";
import type { ReplicaLink } from "../../../src/service/client/connection/replica-link.ts";
import { socketConnector } from "../../../src/service/client/connection/socket-connector.ts";
import type { Address, Security } from "../../../src/service/host/index.ts";
import { livenessCheckMs } from "../../../src/service/wire/frame-socket.ts";

// biome-ignore lint/suspicious/noExplicitAny: tests read any message.
export type Message = any;

/** Speaks the native protocol to one replica, so that a test chooses every field. A follower forwards its commands. */
export class RawClient implements Disposable {
  session: number | undefined;
  sequence = 0;
  #link!: ReplicaLink;
  readonly #inbox: Message[] = [];
  #wake: () => void = () => undefined;
  #lastId = 0;
  #heartbeats: NodeJS.Timeout | undefined;

  static async open(security: Security, member: number, address: Address): Promise<RawClient> {
    const client = new RawClient();
    const connect = await socketConnector(security, "test");
    const receive = (message: Message): void => {
      client.#inbox.push(message);
      client.#wake();
    };
    client.#link = await connect(
      { member, address, signal: new AbortController().signal, timeoutMs: undefined },
      { onOpen: () => receive({ kind: "welcome" }), onMessage: receive, onEnd: () => receive({ kind: "ended" }) },
    );
    await client.next();
    // The replica closes a connection that has begun heartbeats and then stays silent.
    client.#heartbeats = setInterval(() => client.#link.checkLiveness(), livenessCheckMs).unref();
    client.send({ kind: "forward" });
    return client;
  }

  send(message: object): void {
    this.#link.send(message);
  }

  /** The next message that answers a request. Its kind is `ended` if the replica has closed the connection. */
  async next(): Promise<Message> {
    for (;;) {
      if (this.#inbox.length === 0)
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      const message = this.#inbox.shift();
      if (message.kind !== "progress" && message.kind !== "redirect") return message;
    }
  }

  ask(message: object): Promise<Message> {
    this.send(message);
    return this.next();
  }

  /** Returns the outcome of one command. */
  async run(command: unknown, session: number, first: number, more: object = {}): Promise<Message> {
    const run = { session, doneBelow: first, first, count: 1, commands: encode([command]), ...more };
    const reply = await this.ask({ kind: "execute", run });
    return reply.ends?.[0] ?? reply;
  }

  async execute(command: unknown): Promise<Message> {
    this.session ??= (await this.ask({ kind: "open", token: 1 })).session as number;
    const end = await this.run(command, this.session, this.sequence++);
    if (end.kind !== "answer") throw new Error(`the command failed: ${JSON.stringify(end)}`);
    return end.answer;
  }

  /** Returns the first result, or `held`. */
  async query(query: unknown, consistency = "linearizable", follows = false): Promise<Message> {
    const reply = await this.ask({ kind: "query", ids: [++this.#lastId], queries: [query], consistency, follows });
    return reply.results?.[0] ?? reply;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#heartbeats);
    this.#link.destroy();
  }
}
