import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { isOneSentence, quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const full = join(folder, "full");
mkdirSync(full);
writeFileSync(join(full, "letter.txt"), "not ours");
writeFileSync(join(folder, "empty.mjs"), "export const nothing = null;");

const upNew = ["up", "--data", join(folder, "new")];
const member = { id: 0, peer: "127.0.0.1:7600", client: "127.0.0.1:7700" };
const replica = {
  format: 1,
  cluster: "orders",
  member: 0,
  directory: "data",
  members: [member],
  security: { kind: "open" },
};

const refusalOf = async (...args: readonly string[]): Promise<string> => {
  const finished = await quorateHere(args);
  expect([args, finished.status, finished.stdout]).toEqual([args, 64, ""]);
  return finished.stderr;
};

describe("cluster commands with invalid input", () => {
  it.each([
    [["kv", "cas", "key", "new"], /the new value is missing/],
    [["kv", "cas", "key", "old", "new", "--absent"], /--absent takes no expected value/],
    [
      ["kv", "get", "key", "--data", join(folder, "none")],
      /there is no cluster in .*none: start one with `npx quorate up/,
    ],
    [["kv", "get", "key", "--cluster", join(folder, "none.json")], /none\.json cannot be read/],
    [["kv", "put", "key"], /give either a value or --file/],
    [["kv", "get", "key", "--raw", "--json"], /--raw and --out write the bytes of a single value/],
    [["kv", "import", join(folder, "none")], /none cannot be read/],
    [["kv", "import", join(full, "letter.txt")], /letter\.txt is not a backup/],
    [["certs", join(folder, "none"), "--cluster", "order service"], /"order service" is not a valid cluster name/],
    [["log", "dump", join(folder, "none")], /none cannot be read/],
    [["log", "dump", full], /full is not the data directory of a replica/],
    [["up", "--data", full], /full has files but no cluster\.json/],
    [["up", "--data", join(folder, "new"), "--consensus", "pbft", "--etcd"], /PBFT cannot serve etcd's API/],
    [[...upNew, "--replicas", "4"], /Raft with 4 replicas tolerates no more failures than one with 3: use 1 or 3 or 5/],
    [[...upNew, "--consensus", "pbft", "--replicas", "5"], /PBFT with 5 replicas .* one with 4: use 4 or 7/],
    [[...upNew, "--consensus", "pbft", "--replicas", "3"], /at least 4/],
    [[...upNew, "--consensus", "pbft", "--machine", "m.ts"], /PBFT runs the key-value store/],
    [[...upNew, "--consensus", "pbft", "--retention", "1h"], /a cluster on PBFT has no history/],
    [[...upNew, "--machine", "m.ts", "--retention", "1h"], /a custom state machine has no history/],
    [[...upNew, "--machine", "m.ts", "--etcd"], /a custom state machine cannot serve etcd's API/],
    [["up", "--data", join(full, "letter.txt")], /letter\.txt cannot be created/],
    [["up", "--data", join(folder, "new"), "--machine", join(folder, "none.mjs")], /none\.mjs cannot be loaded/],
    [
      ["up", "--data", join(folder, "new"), "--machine", join(folder, "empty.mjs")],
      /empty\.mjs exports no state machine/,
    ],
  ])("%j is refused in one sentence", async (args, sentence) => {
    const said = await refusalOf(...args);
    expect(said).toMatch(sentence);
    expect(isOneSentence({ status: 64, stdout: "", stderr: said })).toBe(true);
  });

  it("refused commands leave no files behind", () => {
    expect(readdirSync(full)).toEqual(["letter.txt"]);
    expect(readdirSync(join(folder, "new"))).toEqual([]);
  });

  it.each([
    [["up", "--replicas", "2"], /Allowed choices are 1, 3, 4, 5, 7/],
    [["member", "add", "7", "--peer", "nonsense", "--client", "127.0.0.1:1"], /Give HOST:PORT/],
    [["member", "add", "1001", "--peer", "a:1", "--client", "b:1"], /whole number from 0 to 1000/],
    [["kv", "putt", "a", "b"], /unknown command 'putt'\n\(Did you mean put\?\)/],
    [["kv", "put", "a", "b", "--timeout", "0"], /a number of seconds above 0/],
    [["serve"], /required option '--config <FILE>' not specified/],
  ])("%j is refused with a usage error", async (args, sentence) => {
    expect(await refusalOf(...args)).toMatch(sentence);
  });

  it.each([
    ["[", /line 1, column 2: a ] or a comma is missing/],
    [
      { ...replica, format: 2 },
      /format must be 1: this file was written by a newer version of quorate, use that one; found 2/,
    ],
    [{ ...replica, member: 3 }, /member must be the id of one of the members; found 3/],
    [{ ...replica, members: [member, member] }, /members must be a list of different ids/],
    [
      { ...replica, members: [{ ...member, peer: "here" }] },
      /members\[0\]\.peer must be an address, host:port; found "here"/,
    ],
    [{ ...replica, members: [{ ...member, port: 1 }] }, /unknown field members\[0\]\.port; the fields here are/],
    [
      { ...replica, admin: "127.0.0.1:7700" },
      /member 0 uses the address 127\.0\.0\.1:7700 twice\. Give peer, client and admin different ports/,
    ],
    [{ ...replica, admin: "localhost:7600" }, /uses the address 127\.0\.0\.1:7600 twice/],
    [{ ...replica, members: [member, { ...member, id: 1 }] }, /members 0 and 1 have the same address, 127.0.0.1:7600/],
    [{ ...replica, snapshotEvery: 9 }, /snapshotEvery must be a whole number from 10 to 1000000000; found 9/],
    [{ ...replica, cluster: "" }, /cluster must be a non-empty string; found ""/],
    [{ ...replica, security: { kind: "none" } }, /security\.kind must be one of tls, open; found "none"/],
    [{ ...replica, security: { kind: "tls" } }, /security\.authority must be a non-empty string; found nothing/],
    [{ ...replica, retention: "500M" }, /retention must be off, or up to three bounds .*; found "500M"/],
    [{ ...replica, retention: "1h", machine: "m.ts" }, /retention must be absent with "machine"/],
    [{ ...replica, quotaBytes: 0.5 }, /quotaBytes must be a whole number/],
    [
      { ...replica, adminNames: ["db-0:7800"] },
      /adminNames must be a list of host names without ports; found \["db-0:7800"\]/,
    ],
    [{ ...replica, electionTimeoutMs: 10 }, /electionTimeoutMs must be a whole number from 300 to 60000; found 10/],
    [{ ...replica, quotaByte: 1 }, /unknown field quotaByte; the fields here are/],
    [{ ...replica, machine: "none.mjs" }, /none\.mjs cannot be loaded/],
    [{ ...replica, machine: "empty.mjs" }, /empty\.mjs exports no state machine/],
  ])("serve refuses the replica config %j with the reason", async (content, sentence) => {
    const file = join(folder, "replica.json");
    writeFileSync(file, typeof content === "string" ? content : JSON.stringify(content));
    expect(await refusalOf("serve", "--config", file)).toMatch(sentence);
  });
});
