import { connect, createServer, type Server, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { type CommandError, KeyValueClient } from "../../../src/service/client/index.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { eventually, ReplicaProcesses } from "./replica-processes.ts";

const machine = fileURLToPath(new URL("session-machine.mjs", import.meta.url));

/** A TCP proxy between a client and a replica that can drop the responses, or all traffic. */
class DroppingProxy {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  readonly port: number;
  lets: "all" | "questions" | "nothing" = "all";

  private constructor(server: Server, port: number) {
    this.#server = server;
    this.port = port;
  }

  static open(target: number): Promise<DroppingProxy> {
    return new Promise((resolve) => {
      const server = createServer().listen(0, "127.0.0.1", () => {
        const proxy = new DroppingProxy(server, (server.address() as { readonly port: number }).port);
        server.on("connection", (client) => proxy.#carry(client, target));
        resolve(proxy);
      });
    });
  }

  /** Closes all connections, and refuses new ones until `lets` is changed. */
  cut(): void {
    this.lets = "nothing";
    for (const socket of this.#sockets) socket.destroy();
  }

  close(): void {
    this.cut();
    this.#server.close();
  }

  #carry(client: Socket, target: number): void {
    if (this.lets === "nothing") return void client.destroy();
    const replica = connect(target, "127.0.0.1");
    for (const [one, other] of [
      [client, replica],
      [replica, client],
    ] as const) {
      this.#sockets.add(one);
      one
        .on("error", () => other.destroy())
        .on("close", () => {
          this.#sockets.delete(one);
          other.destroy();
        });
    }
    client.on("data", (bytes) => void replica.write(bytes));
    replica.on("data", (bytes) => {
      if (this.lets === "all") client.write(bytes);
    });
  }
}

describe("an expired client session", () => {
  it("if a session expires after a response is lost, the command fails as unknown and is not applied again", async () => {
    await using processes = await ReplicaProcesses.start({ machine });
    const cluster = readClusterFile(processes.cluster.clusterFile);
    const proxies = await Promise.all(cluster.members.map(({ client }) => DroppingProxy.open(client.port)));
    const members = cluster.members.map((member, at) => ({
      ...member,
      client: { host: "127.0.0.1", port: proxies[at]!.port },
    }));
    await using direct = await processes.client();
    await using client = await KeyValueClient.open({ cluster: { ...cluster, members }, timeoutMs: 20_000 });
    await client.put("a", "1");

    for (const proxy of proxies) proxy.lets = "questions";
    const failure = client.put("a", "2").then(
      () => null,
      (error: CommandError) => error,
    );
    await eventually("the command is applied", async () => (await direct.get("a"))?.version === 2);
    for (const proxy of proxies) proxy.cut();
    await sleep(1_800);
    for (const proxy of proxies) proxy.lets = "all";

    expect(await failure).toMatchObject({ code: "COMMAND", why: "session expired", happened: "maybe" });
    expect((await direct.get("a"))?.version).toBe(2);
    await client.put("a", "3");
    expect((await direct.get("a"))?.version).toBe(3);
    for (const proxy of proxies) proxy.close();
  });
});
