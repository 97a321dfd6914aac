import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { MemberRegistry } from "./member-registry.ts";

const at = (host: string) => ({ peer: `${host}:1`, client: `${host}:2` });
const configuration = { voters: [0, 1, 2], votersOutgoing: [], learners: [] };

it("after a restart from an old snapshot, a replica still knows the addresses of members that joined or moved later", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-members-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const before = await MemberRegistry.open(0, directory, []);
  before.learn(
    new Map([
      [1, at("moved")],
      [2, at("joined")],
    ]),
    configuration,
    true,
  );
  await before.saved();
  for (let restart = 0; restart < 2; restart++) {
    const after = await MemberRegistry.open(0, directory, []);
    after.learn(new Map([[1, at("first")]]), configuration, false);
    await after.saved();
    expect([1, 2].map((id) => after.peers.addresses.get(id)?.host)).toEqual(["moved", "joined"]);
  }
});

it("a removal is withdrawn only by the member that reported it, or by a leader that connects later", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-members-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const members = await MemberRegistry.open(2, directory, []);
  members.onSessionOpened(1);
  members.onRemoved(0);
  members.onLeader(1);
  members.onSessionOpened(1);
  expect(members.removedBy).toBe(0);
  members.onLeader(1);
  expect(members.removedBy).toBe(null);
  members.onRemoved(0);
  members.onLeader(1);
  expect(members.removedBy).toBe(0);
  members.onSessionOpened(0);
  expect(members.removedBy).toBe(null);
  await members.saved();
});
