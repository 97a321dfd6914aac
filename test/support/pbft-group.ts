import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decode, encode, type Message, type NodeId } from "../../src/model/index.ts";
import { ClientAuthenticator } from "../../src/service/client/pbft/client-authenticator.ts";
import type { ClientMessage, Hello, Request } from "../../src/service/consensus/pbft/index.ts";
import type { Authenticator } from "../../src/service/host/index.ts";
import type { ReplicaStatus } from "../../src/service/replication/index.ts";
import { makeLocalCluster, readReplicaConfiguration } from "../../src/service/server/index.ts";
import { pbftStack } from "../../src/service/server/pbft/pbft-stack.ts";
import { pbftHostOptions } from "../../src/service/server/pbft/replica-stack.ts";
import { type KeyValueAnswer, keyValueMachine } from "../../src/service/store/index.ts";
import { readClusterFile } from "../../src/service/wire/index.ts";
import { bytesOfOperation, resultIn } from "../../src/service/wire/pbft/operation.ts";
import { type ManualHost, manualHost } from "./manual-host.ts";

type FromReplica = ClientMessage<Uint8Array, Uint8Array>;

const replicas = [0, 1, 2, 3] as const;
const roundsMax = 40;
const deliveriesMax = 5_000;

/** Copies a message through the codec, so that the receiver shares no object with the sender. */
const wired = (body: unknown): unknown => decode(encode(body));

/** Four PBFT replicas of the store and one client, with real keys, in one process. Timers fire only in `pass`. */
export class PbftGroup {
  /** All messages that the replicas have sent, in order. */
  readonly sent: Message[] = [];
  readonly authenticators: readonly Authenticator[];
  readonly #hosts: readonly ManualHost[];
  readonly #client: ClientAuthenticator;
  #timestamp = 0;

  private constructor(
    hosts: readonly ManualHost[],
    authenticators: readonly Authenticator[],
    client: ClientAuthenticator,
  ) {
    this.#hosts = hosts;
    this.authenticators = authenticators;
    this.#client = client;
    for (const host of hosts) host.machine.boot();
    for (const to of replicas) this.ask(to, { kind: "hello", hello: client.sign<Hello>({ client: client.self, to }) });
    this.run();
  }

  static async make(): Promise<PbftGroup> {
    const directory = mkdtempSync(join(tmpdir(), "quorate-group-"));
    try {
      const cluster = {
        directory,
        cluster: "group",
        replicas: replicas.length,
        consensus: "pbft",
        open: true,
      } as const;
      const { replicaFiles, clusterFile } = await makeLocalCluster(cluster);
      const made = [...replicaFiles.values()].map((file) =>
        pbftHostOptions(readReplicaConfiguration(file), keyValueMachine() as never, undefined, (options, links) =>
          pbftStack({ ...options, checkpointEvery: 8 }, links),
        ),
      );
      const authenticators = made.map(({ signing }) => signing as Authenticator);
      const hosts = made.map(({ stack }, self) =>
        manualHost(stack, { self, nodes: replicas, authenticator: authenticators[self]! }),
      );
      const { security } = readClusterFile(clusterFile);
      return new PbftGroup(hosts, authenticators, await ClientAuthenticator.open(security, "group", replicas));
    } finally {
      rmSync(directory, { recursive: true });
    }
  }

  /** Delivers a message as if replica `from` had sent it. */
  deliver(from: NodeId, to: NodeId, body: unknown): void {
    this.#hosts[to]!.deliver("pbft", from, wired(body));
  }

  /** Sends a client message to a replica. */
  ask(to: NodeId, message: unknown): void {
    this.#hosts[to]!.machine.request("receive", [1, wired(message)]);
  }

  /** Delivers messages until none is left. */
  run(): void {
    for (let count = 0; count < deliveriesMax; count++) {
      const messages = this.#hosts.flatMap((host) => {
        if (host.settledWanted > 0) host.machine.settle();
        host.settledWanted = 0;
        host.gate.advance(host.frames.at(-1)?.position ?? 0);
        return host.messages.splice(0);
      });
      if (messages.length === 0 && this.#hosts.every(({ settledWanted }) => settledWanted === 0)) return;
      this.sent.push(...messages);
      for (const message of messages)
        this.#hosts[message.to]!.machine.deliver({ ...message, body: wired(message.body) });
    }
    throw new Error(`the replicas still talk after ${deliveriesMax} rounds`);
  }

  /** Fires all armed timers, and delivers the resulting messages. */
  pass(): void {
    for (const host of this.#hosts)
      for (const box of host.armed.splice(0)) {
        box.armed = false;
        host.machine.fire(box);
      }
    this.run();
  }

  /** Puts a value, and gives the revision that f + 1 replicas agree on. */
  put(key: string, value: string): number {
    const operation = bytesOfOperation({ commands: [{ kind: "put", key, value }], queries: [] });
    const body: Request<Uint8Array> = { client: this.#client.self, timestamp: ++this.#timestamp, operation };
    for (let round = 0; round < roundsMax; round++) {
      const request = this.#client.sign(body);
      for (const to of replicas) this.ask(to, { kind: "request", request });
      this.run();
      const revisions = this.#hosts.flatMap((host) => this.#revisionsIn(host.answers.splice(0)));
      const agreed = revisions.find((one, at) => revisions.indexOf(one) !== at);
      if (agreed !== undefined) return agreed;
      this.pass();
    }
    throw new Error(`no result after ${roundsMax} retries`);
  }

  /** The hash of the state of each replica. */
  get stateHashes(): readonly (number | null)[] {
    return this.#hosts.map((host) => {
      host.answers.splice(0);
      host.machine.request("askStatus", []);
      return (host.answers.find(({ name }) => name === "status")!.args[0] as ReplicaStatus).stateHash;
    });
  }

  #revisionsIn(answers: ManualHost["answers"]): readonly number[] {
    return answers.flatMap(({ name, args }) => {
      const message = args[1] as FromReplica;
      if (name !== "reply" || message.kind !== "reply") return [];
      const { timestamp, outcome } = message.reply.body;
      if (timestamp !== this.#timestamp || outcome.kind !== "result" || !this.#client.verify(message.reply)) return [];
      const [end] = resultIn(outcome.result).commands;
      return end?.kind === "answer" ? (end.answer as KeyValueAnswer).revision : [];
    });
  }
}
