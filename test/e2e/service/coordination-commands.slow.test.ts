import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { KeyValueClient } from "quorate/client";
import { type TestCluster, testCluster } from "quorate/testing";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { isOneSentence, quorateHere, startQuorate } from "../cli/command.ts";

let cluster: TestCluster<KeyValueClient>;

beforeEach(async () => {
  cluster = await testCluster();
});
afterEach(() => cluster.close());

const run = (line: string, ...more: readonly string[]) =>
  quorateHere([...line.split(" "), "--cluster", cluster.file, ...more]);
const start = (line: string, ...more: readonly string[]) =>
  startQuorate([...line.split(" "), "--cluster", cluster.file, ...more]);

const txn = (content: string | Buffer) => {
  const file = join(dirname(cluster.file), "txn.json");
  writeFileSync(file, content);
  return run("kv txn", file);
};

describe("the command line", () => {
  it("a transaction read from a UTF-16 file runs one branch", async () => {
    const claim = `{ "if": [{ "key": "owner", "exists": false }],\r
      "then": [{ "put": "owner", "value": "ä" }],\r
      "else": [{ "if": [{ "key": "owner", "version": 2, "is": "<" }], "then": [{ "get": "o", "prefix": true }] }] }`;
    expect((await txn(Buffer.from(`\ufeff${claim}`, "utf16le"))).status).toBe(0);
    const { status, stdout } = await txn(claim);
    expect(JSON.parse(stdout).results).toMatchObject([{ succeeded: true, results: [{ entries: [{ value: "ä" }] }] }]);
    expect(status).toBe(1);
  });

  it("an invalid transaction changes nothing", async () => {
    const put = '{ "put": "a", "value": "" }';
    for (const [content, cause] of [
      [`{ "iff": [], "then": [${put}] }`, /unknown field iff/],
      [`{ "if": [{ "key": "a", "version": 0, "lease": 1 }], "then": [${put}] }`, /unknown field if\[0\].lease/],
      [`{ "then": [${put},] }`, /comma/],
      [`{ "then": [${put}, ${put}] }`, /twice/],
      [`${'{ "then": ['.repeat(5_000)}${put}${"] }".repeat(5_000)}`, /too many operations/],
    ] as const) {
      const finished = await txn(content);
      expect(finished).toMatchObject({ status: 64, stderr: expect.stringMatching(cause) });
      expect(isOneSentence(finished)).toBe(true);
    }
    expect(await cluster.client.get("a")).toBeNull();
  });

  it("the history of a leased key can be watched and read until it is compacted", async () => {
    const id = (await run("lease grant 600")).stdout.trim();
    const { revision } = JSON.parse((await run(`kv put a/1 x\ny --lease ${id} --json`)).stdout);
    expect((await run("lease list")).stdout).toBe(`${id}\n`);
    expect((await run(`lease renew ${id}`)).stdout).toBe("renewed for 600 s\n");
    expect((await run(`lease show ${id}`)).stdout).toMatch(/of 600 s left, 1 key\n"a\/1"\n$/);
    expect((await run(`lease revoke ${id}`)).status).toBe(0);
    expect((await run(`lease renew ${id}`)).status).toBe(1);
    const watch = `kv watch a/ --prefix --previous --from ${revision} --limit 2`;
    expect((await run(watch)).stdout).toBe(`${revision} put "a/1" "x\\ny"\n${revision + 1} delete "a/1" was "x\\ny"\n`);
    for (const keys of ["a/1", "a/ --prefix"])
      expect((await run(`kv get ${keys} --revision ${revision} --json`)).stdout).toContain('"value": "x\\ny"');
    expect((await run(`compact ${revision + 1}`)).status).toBe(0);
    expect(await run(watch)).toMatchObject({ status: 64, stderr: expect.stringContaining("compacted") });
    expect((await run("kv watch a --from 999")).status).toBe(64);
  });

  it("kv del --prefix deletes the keys of a prefix, but refuses the empty prefix", async () => {
    for (const key of ["a/1", "a/2", "b"]) await cluster.client.put(key, "");
    expect((await run("kv del --prefix", "")).status).toBe(64);
    expect((await run("kv del a/ --prefix")).stdout).toBe("deleted 2 keys\n");
  });

  it("quorate lock runs a command while it holds the lock, passes the token, and returns the command's exit code", async () => {
    const first = await cluster.client.lock("job");
    const command = ["--", process.execPath, "-e", `process.exit(process.env.QUORATE_TOKEN > ${first.token} ? 7 : 8)`];
    for (const seconds of [0, 0.1]) expect((await run(`lock job --wait ${seconds}`, ...command)).status).toBe(75);
    await first.release();
    expect((await run("lock job", ...command)).status).toBe(7);
    expect((await run("lock job", "--", "no-such-program")).status).toBe(69);
    expect(await cluster.client.tryLock("job")).not.toBeNull();
  });

  it("quorate lock ends the command and its children when the lock is lost", async () => {
    const { child, finished } = start("lock job --ttl 2", "--", "sh", "-c", "sleep 200 & echo running; wait");
    await once(child.stdout!, "data");
    // The pipe closes only when `sleep` has ended too.
    const closed = once(child.stdout!, "close");
    cluster.cut(cluster.file);
    expect(await finished).toMatchObject({ status: 75, stderr: expect.stringContaining("is not held") });
    await closed;
  });

  it("quorate elect leads until SIGTERM, and then resigns", async () => {
    const { child, finished } = start("elect boss --value a --ttl 600");
    await once(child.stdout!, "data");
    const shown = await run("elect boss --show");
    child.kill("SIGTERM");
    expect(shown.stdout).toMatch(/^"a" leads with token \d+\n$/);
    expect((await finished).status).toBe(130);
    expect(await run("elect boss --show")).toMatchObject({ status: 1, stdout: "no leader\n" });
  });

  it("quorate elect --observe prints each new leader", async () => {
    const { child, finished } = start("elect boss --observe");
    let output = "";
    child.stdout!.on("data", (chunk) => (output += chunk));
    for (const value of ["a", "b"]) {
      await using _leading = await cluster.client.elect("boss", value);
      await expect.poll(() => output).toContain(`"${value}" leads`);
    }
    child.kill("SIGTERM");
    expect((await finished).status).toBe(130);
  });
});
