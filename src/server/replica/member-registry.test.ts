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
