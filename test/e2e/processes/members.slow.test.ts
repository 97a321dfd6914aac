import { describe, expect, it } from "vitest";
import { prepareMember } from "./prepare-member.ts";
import { eventually, quorate, ReplicaProcesses, reportsAtOneIndex } from "./replica-processes.ts";

const snapshotEvery = 50;
const missed = 300;
const together = 3;
/** Only the test may change the leader, also if a replica gets no CPU time for a second. */
const electionTimeoutMs = 10_000;

describe("members of a cluster of processes", () => {
  it("members catch up by snapshot, join as learners, are promoted, and are removed", async () => {
    await using processes = await ReplicaProcesses.start({ snapshotEvery, electionTimeoutMs });
    const member = (...args: readonly string[]) => quorate("member", ...args, "--data", processes.cluster.directory);
    await using client = await processes.client();
    await client.put("first", "1");
    const [leader, report] = [...(await client.connection.status())].find(([, one]) => one?.role === "leader")!;
    const away = (leader + 1) % 3;
    await processes.end(away);
    // Concurrent commands are batched into one entry, so send only a few at a time to get many entries.
    for (let count = 0; count < missed; count += together)
      await Promise.all(Array.from({ length: together }, (_, at) => client.put(`key ${count + at}`, "value")));
    // Wait until the leader has compacted the entries that the stopped replica lacks.
    await eventually("the log is compacted", async () => {
      const now = (await client.connection.status()).get(leader);
      return (now?.snapshot ?? 0) - snapshotEvery / 2 > report!.commit;
    });
    await processes.startOne(away);
    const reports = await reportsAtOneIndex(client);
    expect(new Set(reports.map(({ stateHash }) => stateHash)).size).toBe(1);

    const addresses = await prepareMember(processes, 3);
    expect(member("add", "3", "--peer", addresses.peer, "--client", addresses.client)).toMatchObject({ status: 0 });
    await processes.startOne(3);
    expect(member("list").output.match(/^\d\t\w+/gm)).toEqual(["0\tvoter", "1\tvoter", "2\tvoter", "3\tlearner"]);
    // Adding an existing member is refused, because it would change its address and demote it.
    const again = member("add", "0", "--peer", addresses.peer, "--client", addresses.client);
    expect(again).toEqual({ status: 64, stdout: "", output: expect.stringContaining("replica 0 is already a member") });
    expect(member("promote", "3")).toMatchObject({ status: 0 });
    expect(member("remove", String(away))).toMatchObject({ status: 0 });
    await processes.end(away);
    expect(member("list").output).toContain(`3\tvoter\t${addresses.peer}\t${addresses.client}`);
    expect(member("list").output).not.toContain(`${away}\tvoter`);

    // A client that connected before the changes must learn the new member's address and follow it as leader.
    expect(member("lead", "3")).toMatchObject({ status: 0 });
    // A follower may forward the put before the client has the address.
    await eventually("the client knows the new member", async () => {
      await client.put("led by the new one", "1");
      return client.connection.endpoints.has(3);
    });
    expect([...client.connection.endpoints.keys()]).toEqual([0, 1, 2, 3].filter((id) => id !== away));

    // After one of the three voters is killed, a majority needs the new member.
    await processes.end([0, 1, 2].find((id) => id !== away && id !== leader)!);
    await using later = await processes.client();
    await later.put("last", "2");
    expect((await later.list("key ")).length).toBe(missed);
  });
});
