import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { NodeId } from "../../../src/model/index.ts";
import { ServiceConnection } from "../../../src/service/client/index.ts";
import { freePorts, type ReplicaEvent, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { quorateHere } from "../cli/command.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

const fileOf = (replicas: LocalReplicas, id: NodeId): string => replicas.cluster.replicaFiles.get(id)!;

const restart = async (replicas: LocalReplicas, id: NodeId): Promise<void> => {
  await replicas.stopOne(id);
  await replicas.startOne(id);
};

/** Waits until these replicas agree on a leader. */
const agree = (replicas: LocalReplicas, ids: readonly NodeId[]): Promise<void> =>
  eventually(`${ids.join()} have one leader`, () => {
    const leaders = new Set(ids.map((id) => replicas.servers.get(id)?.status().leader ?? null));
    return leaders.size === 1 && !leaders.has(null);
  });

/** The content of a replica's `members.json`. */
const storedBy = (
  replicas: LocalReplicas,
  id: NodeId,
): { readonly removed?: readonly NodeId[]; readonly removedBy?: NodeId | null } => {
  const path = join(readReplicaConfiguration(fileOf(replicas, id)).directory, "members.json");
  return existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {};
};

describe("members that move or leave", () => {
  it("moved members are found at their new address across restarts, and removed ones are no longer contacted", async () => {
    const events: ReplicaEvent[] = [];
    await using replicas = await LocalReplicas.start({ onEvent: (event) => void events.push(event as ReplicaEvent) });
    const { clusterFile } = replicas.cluster;
    await agree(replicas, [0, 1, 2]);
    await replicas.stopOne(2);
    const [peer, client] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    const own = JSON.parse(readFileSync(fileOf(replicas, 2), "utf8"));
    const members = own.members.map((member: { readonly id: NodeId }) =>
      member.id === 2 ? { id: 2, peer, client } : member,
    );
    writeFileSync(fileOf(replicas, 2), JSON.stringify({ ...own, members }));
    await replicas.startOne(2);
    const moved = await quorateHere([
      "member",
      "move",
      "2",
      "--peer",
      peer!,
      "--client",
      client!,
      "--cluster",
      clusterFile,
    ]);
    expect([moved.status, moved.stderr]).toEqual([0, ""]);
    await agree(replicas, [0, 1, 2]);
    // The files of the others still have the old address.
    for (const id of [0, 1, 2]) await replicas.stopOne(id);
    for (const id of [0, 1, 2]) await replicas.startOne(id);
    await agree(replicas, [0, 1, 2]);

    const removed = await quorateHere(["member", "remove", "2", "--cluster", clusterFile]);
    expect([removed.status, removed.stderr]).toEqual([0, ""]);
    await eventually("it learns that it was removed", () => events.some(({ kind }) => (kind as string) === "removed"));
    events.length = 0;
    await restart(replicas, 2);
    expect(events.map(({ kind }) => kind as string)).toContain("removed");
    // A follower applies the removal later than the leader, and contacts the replica until then.
    await eventually("both have applied it", () => [0, 1].every((id) => storedBy(replicas, id).removed?.includes(2)));
    for (const id of [0, 1]) await restart(replicas, id);
    await agree(replicas, [0, 1]);
    events.length = 0;
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect(events.filter(({ kind }) => (kind as string) === "connection refused")).toEqual([]);
  });

  it("a removed replica stays removed if a member that missed the removal connects, until it is added again", async () => {
    const kinds: string[] = [];
    const onEvent = ({ kind }: { readonly kind: string }): void => void kinds.push(kind);
    await using replicas = await LocalReplicas.start({ replicas: 4, only: [0, 1, 2] });
    const saysRemovedAtStart = async (): Promise<boolean> => {
      await replicas.stopOne(3);
      kinds.length = 0;
      await replicas.startOne(3, { onEvent });
      return kinds.includes("removed");
    };
    await replicas.startOne(3, { onEvent });
    await agree(replicas, [0, 1, 2, 3]);
    await replicas.stopOne(1);
    await using connection = await ServiceConnection.open({ cluster: replicas.cluster.clusterFile });
    await connection.changeMembers({ removed: [3] });
    await connection.setAddress(3, null);
    await eventually("it learns that it was removed", () => kinds.includes("removed"));
    for (const id of [0, 2]) await replicas.stopOne(id);
    kinds.length = 0;
    await replicas.startOne(1);
    await eventually("the outdated member connects", () => kinds.includes("session opened"));
    expect(await saysRemovedAtStart()).toBe(true);

    for (const id of [0, 2]) await replicas.startOne(id);
    const { peer, client } = readReplicaConfiguration(fileOf(replicas, 3)).members.find(({ id }) => id === 3)!;
    await connection.setAddress(3, { peer: `${peer.host}:${peer.port}`, client: `${client.host}:${client.port}` });
    await connection.changeMembers({ learners: [3] });
    await eventually("it is a member again", () => storedBy(replicas, 3).removedBy === null);
  });

  it("a leader that lacks the address of a lost voter can still change the membership", async () => {
    await using replicas = await LocalReplicas.start();
    await using connection = await ServiceConnection.open({ cluster: replicas.cluster.clusterFile });
    await agree(replicas, [0, 1, 2]);
    await replicas.stopOne(2);
    // Writes the configuration into the log.
    await connection.changeMembers({ voters: [0] });
    for (const id of [0, 1]) {
      const own = JSON.parse(readFileSync(fileOf(replicas, id), "utf8"));
      writeFileSync(fileOf(replicas, id), JSON.stringify({ ...own, members: own.members.slice(0, 2) }));
      await restart(replicas, id);
    }
    await agree(replicas, [0, 1]);
    await connection.changeMembers({ voters: [1] });
    expect(replicas.servers.get(0)!.status().configuration.voters).toEqual([0, 1, 2]);
    await expect(connection.changeMembers({ learners: [7] })).rejects.toMatchObject({ why: "impossible" });
  });

  it("members are refused if restarted from an older copy of their directory, also on later starts", async () => {
    await using replicas = await LocalReplicas.start();
    await agree(replicas, [0, 1, 2]);
    const { directory } = readReplicaConfiguration(fileOf(replicas, 2));
    await replicas.stopOne(2);
    cpSync(directory, `${directory}-copy`, { recursive: true });
    await replicas.startOne(2);
    await agree(replicas, [0, 1, 2]);
    await replicas.stopOne(2);
    rmSync(directory, { recursive: true });
    cpSync(`${directory}-copy`, directory, { recursive: true });
    await replicas.startOne(2);
    await eventually("it stops", () => replicas.failures.length === 1);
    const older = { code: "DIRECTORY_REFUSED", message: expect.stringContaining("is an older copy") };
    expect(replicas.failures[0]).toMatchObject(older);
    // The replica reports its failure before it has released the directory.
    await replicas.stopOne(2);
    await expect(replicas.startOne(2)).rejects.toMatchObject(older);
  });

  it("a member that reuses its id with a new disk cannot be promoted, and the error says so", async () => {
    await using replicas = await LocalReplicas.start({ raft: { catchUpMs: 500 } });
    const { clusterFile } = replicas.cluster;
    await agree(replicas, [0, 1, 2]);
    const { members, directory } = readReplicaConfiguration(fileOf(replicas, 2));
    await replicas.stopOne(2);
    await using connection = await ServiceConnection.open({ cluster: clusterFile });
    await connection.changeMembers({ removed: [2] });
    await connection.setAddress(2, null);
    rmSync(directory, { recursive: true });
    const own = JSON.parse(readFileSync(fileOf(replicas, 2), "utf8"));
    writeFileSync(fileOf(replicas, 2), JSON.stringify({ ...own, joins: true }));
    await replicas.startOne(2);
    const { peer, client } = members.find(({ id }) => id === 2)!;
    await connection.setAddress(2, { peer: `${peer.host}:${peer.port}`, client: `${client.host}:${client.port}` });
    await connection.changeMembers({ learners: [2] });
    const { status, stderr } = await quorateHere(["member", "promote", "2", "--cluster", clusterFile]);
    expect([status, stderr]).toEqual([
      64,
      expect.stringMatching(/came back with another disk.*an id that was never used/),
    ]);
    await eventually("it stops", () => replicas.failures.length === 1);
    const refusal = { code: "DIRECTORY_REFUSED", message: expect.stringMatching(/knows it with another one/) };
    expect(replicas.failures[0]).toMatchObject(refusal);
    await replicas.stopOne(2);
    await expect(replicas.startOne(2)).rejects.toMatchObject(refusal);
  });
});
