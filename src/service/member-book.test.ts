import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { MemberBook } from "./member-book.ts";

const at = (host: string) => ({ peer: `${host}:1`, client: `${host}:2` });
const configuration = { voters: [0, 1, 2], votersOutgoing: [], learners: [] };

it("a replica that restarts from an older snapshot still reaches members that joined or moved since", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-members-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const before = await MemberBook.open(0, directory, []);
  before.learn(
    new Map([
      [1, at("moved")],
      [2, at("joined")],
    ]),
    configuration,
  );
  await before.saved();
  const after = await MemberBook.open(0, directory, []);
  after.learn(new Map([[1, at("first")]]), configuration);
  await after.saved();
  expect(after.peers.addresses.get(2)?.host).toBe("joined");
  expect(after.peers.alternates.get(1)?.host).toBe("moved");
});
