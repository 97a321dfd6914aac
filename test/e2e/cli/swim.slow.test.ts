import { once } from "node:events";
import { describe, expect, it } from "vitest";
import type { MemberList } from "../../../src/cli/commands/learn/swim/belief-table.ts";
import { readDatagram } from "../../../src/cli/commands/learn/swim/swim-socket.ts";
import { quorateHere, startQuorate } from "./command.ts";

describe("quorate swim", () => {
  it("follows a real process that joins, is killed and restarts", async () => {
    const { stdout, stderr } = await quorateHere(["swim", "--members", "3", "--kills", "1", "--json"]);
    expect(stderr).toBe("");
    const { stages } = JSON.parse(stdout) as { stages: { lists: MemberList[] }[] };
    const beliefs = stages.map(({ lists }) => lists[1]!.list!.find(([node]) => node === lists[0]!.member)!);
    expect([0, 2, 3].map((stage) => beliefs[stage]![1])).toEqual(["alive", "dead", "alive"]);
    expect(beliefs[3]![2]).toBeGreaterThan(beliefs[2]![2]);
  });

  it("a member is listed as alive, keeps a second member off its port, and leaves on SIGTERM", async () => {
    const { child, finished } = startQuorate(["swim", "join", "--json"]);
    try {
      const { self } = JSON.parse(String((await once(child.stdout!, "data"))[0])) as { self: number };
      expect((await quorateHere(["swim", "members", `${self}`])).stdout).toMatch(new RegExp(`^${self} +alive$`, "m"));
      expect(await quorateHere(["swim", "join", "--port", `${self}`])).toMatchObject({ status: 75 });
    } finally {
      child.kill("SIGTERM");
    }
    expect(await finished).toMatchObject({ status: 0, stdout: expect.stringContaining('"left"') });
  });

  it.each([
    "",
    "null",
    '{"kind":"ping"}',
    '{"kind":"sync","target":1}',
    '{"kind":"list","gossip":[[70000,"alive",0]]}',
    '{"kind":"list","gossip":[[1,"asleep",0]]}',
  ])("ignores the datagram %j", (text) => {
    expect(readDatagram(Buffer.from(text))).toBeUndefined();
  });
});
