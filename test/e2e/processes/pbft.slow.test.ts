import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { lyingStack } from "../../../src/entries/testing/lying-replica.ts";
import type { KeyValueClient } from "../../../src/service/client/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import {
  type AnyService,
  ReplicaServer,
  type ReplicaServerOptions,
  readReplicaConfiguration,
  withOverrides,
} from "../../../src/service/server/index.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { quorateHere } from "../cli/command.ts";
import { expectNoCoordination } from "../service/without-coordination.ts";
import { ReplicaProcesses, reportsAtOneIndex } from "./replica-processes.ts";

const textOf = async (client: KeyValueClient, key: string): Promise<string | null> => {
  const entry = await client.get(key);
  return entry === null ? null : Buffer.from(entry.value).toString();
};

let processes: ReplicaProcesses;
beforeAll(async () => {
  processes = await ReplicaProcesses.start({}, 4, { consensus: "pbft", later: [0] });
});
afterAll(() => processes[Symbol.asyncDispose]());

const termsOf = async (client: KeyValueClient): Promise<readonly number[]> =>
  [...(await client.connection.status()).values()].flatMap((report) => report?.term ?? []);

describe("four replicas on PBFT, as processes", () => {
  it("PBFT replicas give correct answers with a Byzantine primary, and replace that primary", async () => {
    const options: ReplicaServerOptions = {
      configuration: readReplicaConfiguration(processes.fileOf(0)),
      service: replicatedService(keyValueMachine()) as AnyService,
      onFailure: (error) => expect.unreachable(error.message),
    };
    await using _liar = await ReplicaServer.start(withOverrides(options, { pbftStack: lyingStack }));
    await using client = await processes.client();
    // The client is ready before it has reached the last replica.
    await expect.poll(() => termsOf(client)).toEqual([0, 0, 0, 0]);
    for (let at = 0; at < 20; at++) {
      expect(await client.put("lied/about", String(at))).toBe(2 + at);
      expect(await textOf(client, "lied/about")).toBe(String(at));
    }
    expect(Math.max(...(await termsOf(client)))).toBeGreaterThan(0);
  });

  it("PBFT replicas keep every acknowledged put when the primary is killed, and let it rejoin", async () => {
    await processes.startOne(0);
    await using client = await processes.client();
    // Replica 0 has restarted, which may begin a view change.
    await client.put("first", "one");
    await reportsAtOneIndex(client);
    const primary = [...(await client.connection.status()).values()].find((one) => one?.role === "leader")!.member;
    for (let at = 0; at < 20; at++) await client.put(`before/${at}`, String(at));
    await processes.end(primary);
    for (let at = 0; at < 20; at++) await client.put(`after/${at}`, String(at));
    expect(await client.list("before/")).toHaveLength(20);
    await processes.startOne(primary);
    await client.put("last", "one");
    const reports = await reportsAtOneIndex(client);
    expect(new Set(reports.map(({ stateHash }) => stateHash)).size).toBe(1);
  });

  it("the commands and settings that PBFT does not offer are refused", async () => {
    const config = `--config ${processes.fileOf(1)}`;
    const data = `--data ${processes.cluster.directory}`;
    const file = join(processes.folder, "saved");
    for (const line of [
      `member remove 1 ${data}`,
      `auth enable ${data}`,
      `snapshot save ${file} ${data}`,
      `snapshot restore ${file} ${config}`,
      `recover ${config}`,
      `mark-restored ${config}`,
      `serve --bootstrap ${config}`,
    ])
      expect(await quorateHere(line.split(" ")), line).toMatchObject({
        status: 64,
        stderr: expect.stringContaining("PBFT"),
      });
    const own = JSON.parse(readFileSync(processes.fileOf(1), "utf8"));
    for (const [fields, cause] of [
      [{ etcd: { address: "127.0.0.1:0" } }, "with PBFT a single replica may lie"],
      [{ machine: "bank.ts" }, 'machine must be absent with "consensus": "pbft"'],
      [{ members: own.members.slice(0, 3) }, "at least 4"],
    ] as const) {
      writeFileSync(file, JSON.stringify({ ...own, ...fields }));
      expect(() => readReplicaConfiguration(file)).toThrow(cause);
    }
  });

  it("PBFT replicas offer ranges and transactions, and refuse watches, leases and locks", async () => {
    await using client = await processes.client();
    await expectNoCoordination(client, /uses PBFT, and they need Raft/);
  });
});
