import { type StdioOptions, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { assertHolds } from "quorate/testing";
import { expect, it, onTestFinished } from "vitest";
import { parseReplay } from "#tools";
import { compiledLibrary } from "../../src/programs/databases/library.ts";
import { command, quorate, startQuorate } from "../e2e/cli/command.ts";
import { type Files, writeFiles } from "../support/project.ts";
import { firstSeed, runsOf } from "../support/scale.ts";
import { testFolder } from "./like-node.ts";
import { servedTrace } from "./served-trace.ts";
import { sharedWorker } from "./shared-worker.ts";

const searchFiles = sharedWorker(1);

/** The projects of the tests have no packages but quorate. */
const pathOf = (name: string): string => JSON.stringify(createRequire(import.meta.url).resolve(name));

const systemText = (host: string, test: string, faults = "{}"): string => `import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import { system } from "quorate/programs";
const connect = async (url = "postgres://postgres@db") => {
  const client = new (await import(${pathOf("pg")})).Client(url).on("error", () => {});
  await client.connect();
  return client;
};
const redis = async (url = "redis://db") => new (await import(${pathOf("ioredis")})).Redis(url).on("error", () => {});
const value = async (db, sql) => Object.values((await db.query(sql)).rows[0])[0];
const takes = async (ms, work) => {
  const from = Date.now();
  const result = await work().catch((error) => error.code);
  assert(Date.now() - from >= ms && Date.now() - from < ms + 150, "it takes " + (Date.now() - from));
  return result;
};
export default system({ hosts: { db: ${host} }, faults: ${faults}, async test(sim) { ${test} } });`;

const [postgres, redis] = ["{ postgres: {} }", "{ redis: {} }"];
const withTable = '{ postgres: { init: "./init.sql" } }';
const init = "CREATE TABLE t (n int); INSERT INTO t VALUES (0);";

const search = (host: string, test: string, { faults = "{}", runs = 3, files = {} } = {}) =>
  searchFiles({ "system.mjs": systemText(host, test, faults), "init.sql": init, ...files }, runs);

const says = (status: number, ...texts: string[]) => ({
  status,
  text: expect.toSatisfy((text: string) => texts.every((part) => text.includes(part)), texts.join(" … ")),
});
const call = 'await sim.call("end", () => 1);';

const project = (host: string, test: string, faults?: string): string => {
  const cwd = testFolder();
  writeFileSync(join(cwd, "system.mjs"), systemText(host, test, faults));
  writeFileSync(join(cwd, "init.sql"), `${init} CREATE TABLE seeded AS SELECT now(), gen_random_uuid();`);
  return cwd;
};

it("Postgres follows the virtual clock, and the verdict names the faults that don't reach it", async () => {
  const test = `const [a, b] = [await connect(), await connect("postgres://postgres@db?sslmode=no-verify")];
    assert(Math.abs((await value(a, "SELECT now()")) - Date.now()) < 20);
    assert.match(new Date().toISOString(), /^2027-01-15T08:00:0/);
    assert.equal(await value(a, "SELECT inet_client_addr()"), null);
    await takes(60_000, () => a.query("SELECT pg_sleep(60)"));
    await a.query("SELECT pg_advisory_lock(1)");
    assert.equal(await takes(3_000, () => b.query("SET lock_timeout = 3000; SELECT pg_advisory_lock(1)")), "55P03");
    await a.query("LISTEN news");
    await Promise.all([new Promise((done) => a.once("notification", done)), b.query("NOTIFY news")]);
    assert.equal((await a.query("SELECT $1::text AS big", ["x".repeat(600_000)])).rows[0].big.length, 600_000);
    await b.end();
    await a.query("CREATE DATABASE other TEMPLATE postgres");
    await Promise.all([connect(), connect(), connect()]);
    const readings = Number(await value(a, "SELECT count(DISTINCT clock_timestamp()) FROM generate_series(1, 100000)"));
    assert(readings > 9_900 && readings <= 10_000, "the clock stands still after " + readings + " readings");
    assert((await value(a, "SELECT now()")) <= Date.now());
    assert.deepEqual(await sim.stop("db"), { code: 0, signal: null }); ${call}`;
  expect(await search("{ postgres: { settings: { max_connections: 4 } } }", test)).toEqual(
    says(0, "lost writes, full or damaged disks and descriptor limits on db", "races in the middle of a query"),
  );
});

it("Redis follows the virtual clock, and takes any user, password and TLS", async () => {
  const test = `const [a, b] = [await redis("redis://:secret@db"), await redis("rediss://app:secret@db")];
    assert.equal(await a.auth("other"), "OK");
    await b.set("k", "v", "PX", 1_000);
    await takes(2_000, () => a.blpop("list", 2));
    assert.equal(await a.get("k"), null);
    await a.set("text", "# Server\\r\\nname:db\\r\\n");
    const [[, text], [, info]] = await a.multi().get("text").info().exec();
    assert.deepEqual([text.length, /used_memory/.test(info + (await a.info("memory")))], [19, false]);
    assert.match(info, /_version:.*role:master.*db0:keys=1/s);
    await b.bgsave();
    await sleep(500);
    await takes(0, async () => { for (let left = 10; left > 0; left--) await Promise.all([a.ping(), b.ping()]); });
    assert.deepEqual(await sim.stop("db"), { code: 0, signal: null }); ${call}`;
  expect(await search(redis, test)).toEqual(says(0));
});

it("init takes a dump with COPY and includes, and each run starts from its data", async () => {
  const files = {
    "sql/init.sql":
      "\ufeffCREATE TABLE t (name text, at timestamptz DEFAULT now());\r\nALTER TABLE t OWNER TO postgres;\r\n\\i rows.sql\r\n",
    "sql/rows.sql": "COPY t (name) FROM stdin;\ncafé\ntea\n\\.\n",
  };
  const test = `const db = await connect("postgres://my-app:any@db/Shop");
    assert.equal(await value(db, "SELECT upper(string_agg(name, ' ')) FROM t"), "CAFÉ TEA");
    assert(await value(db, "SELECT bool_and(now() - at BETWEEN '0' AND '12 s') FROM t"));
    assert.equal(await value(db, "SELECT min(letter) FROM unnest('{a,B}'::text[]) letter"), "B");
    await db.query("DROP TABLE t; CREATE TABLE u (); CHECKPOINT"); ${call}`;
  const host = '{ postgres: { user: "my-app", database: "Shop", init: "./sql/init.sql" } }';
  expect(await search(host, test, { files })).toEqual(says(0));
});

it("Postgres has the documented defaults, which only settings can change", async () => {
  const test = `const db = await connect("postgres://app@db/app");
    assert.deepEqual((await db.query("SELECT rolname FROM pg_roles WHERE rolsuper ORDER BY 1")).rows, [{ rolname: "app" }, { rolname: "postgres" }]);
    await db.query("ALTER SYSTEM SET autovacuum = on");
    await db.query("SELECT pg_reload_conf(), pg_sleep(1)");
    const shown = [];
    for (const name of ["shared_buffers", "autovacuum", "jit", "max_worker_processes", "max_files_per_process"])
      shown.push(await value(db, "SHOW " + name));
    assert.deepEqual(shown, ["8MB", "off", "off", "0", "100"]);
    await db.query("COPY (SELECT WHERE false) TO PROGRAM 'test $(id -u) = ${process.getuid!() || 65_534}'"); ${call}`;
  const host = '{ postgres: { user: "app", settings: { max_files_per_process: 100 } } }';
  expect(await search(host, test, { runs: 1 })).toEqual(says(0));
});

it("a commit takes up to 1, 5 or 30 ms, depending on the run", async () => {
  const test = `const db = await connect();
    const clock = "SELECT extract(epoch FROM clock_timestamp()) * 1000 AS ms";
    let longestMs = 0;
    for (let left = 20; left > 0; left--) {
      const [, before, , after] = await db.query("UPDATE t SET n = 1; " + clock + "; COMMIT; " + clock);
      longestMs = Math.max(longestMs, after.rows[0].ms - before.rows[0].ms);
    }
    await sim.call("bound", () => [1, 5, 30].find((ms) => longestMs > 0.7 * ms && longestMs < ms + 0.1));`;
  const { text } = await search(withTable, test, { runs: 12 });
  expect(text.match(/\w+(?= ×)/g)!.sort(), text).toEqual(["1", "30", "5"]);
});

it("finds a race between single statements, and shows how long the later one waited", async () => {
  const test = `const insert = "INSERT INTO t SELECT 7 WHERE NOT EXISTS (SELECT FROM t WHERE n = 7)";
    await Promise.all([await connect(), await connect()].map((db) => sim.call("insert", () => db.query(insert))));
    assert.equal(await value(await connect(), "SELECT count(*) FROM t WHERE n = 7"), "1");`;
  expect(await search(withTable, test, { runs: 5 })).toEqual(says(1, "count=2", "1 row (after "));
});

it("Redis loses its data in a crash, unless it has appendonly", async () => {
  const test = `const hosts = ["db", "kept"];
    for (const host of hosts) {
      const before = await redis("redis://" + host);
      await before.set("k", "v");
      before.disconnect();
      await sim.stop(host, "SIGKILL");
      await sim.start(host);
    }
    await sleep(1_000);
    assert.deepEqual(await Promise.all(hosts.map(async (host) => (await redis("redis://" + host)).get("k"))), [null, "v"]); ${call}`;
  const hosts = `${redis}, kept: { redis: { settings: { appendonly: "yes" } } }`;
  expect(await search(hosts, test, { runs: 1 })).toEqual(says(0));
});

it.each([
  ["clockSteps", "Math.abs((await db.time())[0] * 1_000 - Date.now()) < 1_100"],
  ["pauses", "await Promise.race([db.ping(), sleep(100, false)])"],
])("Redis is hit by %s", async (kind, isWell) => {
  const test = `const db = await redis();
    for (let left = 5; left > 0; left--) await sim.call("probe", async () => assert(${isWell}, "it is hit"));`;
  expect(await search(redis, test, { faults: `{ ${kind}: 3 }`, runs: 30 })).toEqual(says(1, "it is hit"));
});

it("Postgres gives up on a silent client after the tcp_keepalives of its settings", async () => {
  const host =
    "{ postgres: { settings: { tcp_keepalives_idle: 1, tcp_keepalives_interval: 1, tcp_keepalives_count: 1 } } }";
  const test = `const db = await connect();
    await sim.call("idle", () => sleep(1_000));
    await sim.healed();
    await db.query("SELECT 1");`;
  expect(await search(host, test, { faults: "{ partitions: 3 }", runs: 12 })).toEqual(
    says(1, "the connection with test times out"),
  );
});

it("is undecided if only a server could get the faults of disks and descriptors", async () => {
  const test = `const db = await redis(); await sim.call("set", () => db.set("k", "v"));`;
  const faults = "{ fullDisks: 9, damagedDisks: 9, descriptorLimits: 9 }";
  expect(await search(redis, test, { faults, runs: 12 })).toEqual(
    says(2, "never injected: full disk, damaged disk, descriptor limit"),
  );
});

const add = (
  lock: string,
): string => `await Promise.all([await connect(), await connect()].map((db) => sim.call("add", async () => {
    await db.query("BEGIN");
    await db.query("UPDATE t SET n = $1", [1 + (await value(db, "SELECT n FROM t${lock}"))]);
    await db.query("COMMIT");
  })));
  assert.equal(await value(await connect(), "SELECT n FROM t"), 2);`;

it("finds a lost update, which FOR UPDATE repairs", async () => {
  expect(await search(withTable, add(""))).toEqual(says(1, "#1 BEGIN; SELECT n FROM t → n=0", "$1 [1] → 1 row"));
  expect(await search(withTable, add(" FOR UPDATE"), { runs: 10 })).toEqual(says(0));
});

it("names the holder of a lock for which a statement waits forever", async () => {
  const test = `const [a, b] = [await connect(), await connect()];
    await a.query("BEGIN; LOCK t");
    const gone = await connect();
    await sim.call("leave", () => gone.query("BEGIN").then(() => gone.query("SELECT pg_sleep(0.2)")));
    gone.connection.stream.destroy();
    await sim.call("read", () => b.query("TABLE t"));`;
  expect(await search(withTable, test, { runs: 1 })).toEqual(
    says(1, "#2 waits for a lock held by #1", "#3 SELECT → pg_sleep=", "closes the connection #3 in a transaction"),
  );
});

it("finds the commit whose reply is lost", async () => {
  const test = `const db = await connect();
    await db.query("BEGIN; UPDATE t SET n = 1");
    const { status } = await sim.call("commit", () => db.query("COMMIT"));
    await sim.healed();
    assert.equal(await value(await connect(), "SELECT n FROM t"), status === "fulfilled" ? 1 : 0);`;
  const found = await search(withTable, test, { faults: "{ resets: 1 }", runs: 30 });
  expect(found).toEqual(says(1, "lost, connection reset: #1 COMMIT → ok"));
});

it("an asynchronous commit is lost in a crash, and a synchronous one is recovered", async () => {
  const test = (
    setting: string,
  ) => `await (await connect()).query("SET synchronous_commit = ${setting}; UPDATE t SET n = 1");
    await sim.stop("db", "SIGKILL");
    await sim.start("db");
    await sleep(1_000);
    await sim.call("read", async () => assert.equal(await value(await connect(), "SELECT n FROM t"), 1));`;
  expect(await search(withTable, test("off"))).toEqual(says(1, "SELECT n FROM t → n=0"));
  expect(await search(withTable, test("on"))).toEqual(says(0));
});

it.each([
  ["PGDMP\x01", "convert it with pg_restore"],
  ["ALTER SCHEMA public OWNER TO app;", "Make the dump with --no-owner"],
])("refuses the dump %j, with the remedy", async (dump, remedy) =>
  expect(await search(withTable, call, { files: { "init.sql": dump } })).toEqual(says(64, remedy)),
);

it("reports a bad row of a COPY in init with its line", async () => {
  const files = { "init.sql": "CREATE TABLE t (n int);\nCOPY t FROM stdin;\n1\nx\n\\.\n" };
  expect(await search(withTable, call, { files })).toEqual(says(64, "init.sql fails", "init.sql:5: ERROR", "line 2"));
});

const withProgram = `{ postgres: { user: "app", init: {
  run: "./db/migrate.mjs", cwd: "./db", args: ["steps.sql"], env: { URL: "postgres://app:secret@db/app" }, nodeOptions: ["--env-file=vars"],
} } }`;

/** A migration program, which ends with `last`. */
const programFiles = (last: string) => ({
  "db/vars": "NAME=ann",
  "db/steps.sql": "CREATE TABLE t (name text, at timestamptz, id uuid DEFAULT gen_random_uuid(), draw float)",
  "db/migrate.mjs": `import { readFileSync } from "node:fs";
    import pg from ${pathOf("pg")};
    const db = new pg.Client(process.env.URL);
    await db.connect();
    await db.query(readFileSync(process.argv[2], "utf8"));
    await db.query("INSERT INTO t (name, at, draw) VALUES ($1, $2, $3)", [process.env.NAME, new Date(), Math.random()]);
    console.log("migrated");
    ${last}`,
});

it("init takes a program, and each run starts from its data", async () => {
  const test = `const db = await connect("postgres://app@db/app");
    assert.equal(await value(db, "SELECT string_agg(name, ' ') FROM t"), "ann");
    assert(await value(db, "SELECT now() - at BETWEEN '9 min' AND '11 min' FROM t"));
    await db.query("DROP TABLE t; CHECKPOINT"); ${call}`;
  // The file of a system may import an application, which must not run beside init.
  const early = 'setTimeout(() => connect("postgres://app@db/app").then((db) => db.query("DELETE FROM t")), 5_000);';
  const files = {
    ...programFiles("await db.query('SELECT pg_sleep(20)'); await db.end();"),
    "system.mjs": systemText(withProgram, test) + early,
  };
  expect(await search(withProgram, test, { files })).toEqual(says(0));
});

it("a program as init gives every command the same data, and its files count in the replay string", () => {
  const test = `assert.fail(await value(await connect("postgres://app@db/app"), "SELECT t::text FROM t"));`;
  const cwd = project(withProgram, test);
  const found = (files: Files) => {
    writeFiles(cwd, files);
    const options = ["--runs", "1", "--shrink-steps", "1", "--workers", "1", "--json"];
    const { stdout } = quorate(["run", "system.mjs", ...options], { cwd });
    return { row: /\(ann,[^)]*/.exec(stdout)![0], id: parseReplay(JSON.parse(stdout).verdicts[0].replay).scenario };
  };
  const files = programFiles("await db.end();");
  const first = found(files);
  const edited = found(programFiles("await db.end(); // edited"));
  expect(edited.row).toBe(first.row);
  expect(edited.id).not.toBe(first.id);
  expect(found({ ...files, "db/steps.sql": `${files["db/steps.sql"]}; CREATE TABLE u ()` }).id).not.toBe(first.id);
});

it.each([
  ["exits with an error", "process.exit(3);", ["exits with 3"]],
  ["throws", 'await db.query("TABLE absent");', ["at migrate.mjs:8", "| STATEMENT:  TABLE absent"]],
  ["never exits", "", ["does not exit within 10 virtual minutes"]],
  ["starts a process", '(await import("node:child_process")).execSync("true");', ["execSync", "pg_dump"]],
])("says why a program as init has failed if it %s, with its last lines", async (_, last, texts) =>
  expect(await search(withProgram, call, { files: programFiles(last) })).toEqual(
    says(64, "its init ./db/migrate.mjs", "| migrated", ...texts),
  ),
);

it("names the stand-ins of init, both the used and the unused ones", async () => {
  const host = withProgram.replace("cwd:", 'standIns: { dns: "./fake.cjs", typo: "./fake.cjs" }, cwd:');
  const files = { ...programFiles('await import("dns"); await db.end();'), "fake.cjs": "" };
  expect(await search(host, call, { files, runs: 1 })).toEqual(
    says(0, "the real dns on db-init", "never loaded: typo on db-init"),
  );
});

it("shows the log of a server that is stuck in init", async () => {
  const files = { "init.sql": "SELECT pg_sleep(20);" };
  expect(await search(withTable, call, { files })).toEqual(
    says(64, "needs over 10 virtual seconds", "Its log ends with:"),
  );
});

it("finds a command that the driver sends twice", async () => {
  const test = `const db = await redis();
    await db.ping();
    await sim.call("add", async () => assert.equal(await db.incr("n"), 1));`;
  const found = await search(redis, test, { faults: "{ resets: 1 }", runs: 30 });
  expect(found).toEqual(says(1, "lost, connection reset: #1 INCR → 1", "#2 INCR n → 2"));
});

const racing = {
  Postgres: [
    withTable,
    `await (await connect()).query('CREATE EXTENSION "uuid-ossp"');
    const sql = "UPDATE t SET n = n + 1 RETURNING n, clock_timestamp(), random(), uuid_generate_v4(), uuid_generate_v1(), pg_backend_pid(), (SELECT s::text FROM seeded s)";
    await Promise.all([1, 2, 3].map(() => sim.call("add", async () => (await connect()).query(sql))));
    await sim.healed();
    await (await connect()).query(sql);`,
  ],
  Redis: [
    "{ redis: { settings: { appendonly: true } } }",
    `const db = await redis();
    await db.sadd("set", Array.from({ length: 200 }, (_, at) => "m" + at));
    await sim.call("work", () => Promise.all([db.spop("set"), db.bgrewriteaof(), db.xadd("s", "*", "k", "v"), db.unlink("set")]));
    await sim.healed();
    await Promise.all([db.time(), db.info(), db.xrange("s", "-", "+")]);`,
  ],
} as const;

it.each(Object.entries(racing))("%s repeats its runs on one and two workers, with crashes", (_, [host, test]) => {
  const cwd = project(host, test, "{ crashes: 1, resets: 1, pauses: 1, clockSteps: 1, durationMsMax: 500 }");
  const hashWith = (workers: string) => {
    const seeds = ["--seed", `${firstSeed}`, "--runs", `${runsOf(20, 1_000)}`];
    const { status, stdout, stderr } = quorate(["run", "system.mjs", ...seeds, "--workers", workers, "--verbose"], {
      cwd,
    });
    expect(status, stdout + stderr).toBe(0);
    return /hash (\w+)/.exec(stdout)![1];
  };
  expect(hashWith("2")).toBe(hashWith("1"));
});

it("a replay string names the server's version, and is refused once init has changed", () => {
  const cwd = project(withTable, "assert.fail();");
  const options = ["--runs", "1", "--shrink-steps", "1", "--workers", "1", "--json"];
  const [{ replay }] = JSON.parse(quorate(["run", "system.mjs", ...options], { cwd }).stdout).verdicts;
  expect(parseReplay(replay).scenario).toMatch(/-node\d+-postgres\d+\.\d+-/);
  writeFileSync(join(cwd, "init.sql"), init);
  expect(quorate(["replay", replay, "system.mjs"], { cwd }).stderr.replace(/\s+/g, " ")).toContain(
    "another Node, database server or init",
  );
});

it("a replay string repeats a run with a database", () => {
  const cwd = project(withTable, add(""));
  const { stdout } = quorate(["run", "system.mjs", "--runs", "3", "--shrink-steps", "1"], { cwd });
  const replay = ["replay", /replay (run-\w+)/.exec(stdout)![1]!, "system.mjs"];
  expect(quorate(replay, { cwd }).stdout).toContain("Test is violated");
});

it("shards, the studio and assertHolds take a system with a database", async () => {
  const cwd = project(withTable, add(""));
  const options = ["system.mjs", "--runs", "20", "--shrink-steps", "1", "--json"];
  for (const at of [1, 2])
    writeFileSync(join(cwd, `${at}.json`), quorate(["run", ...options, "--shard", `${at}/2`], { cwd }).stdout);
  expect(quorate(["merge", "1.json", "2.json"], { cwd }).status).toBe(1);
  const error = await assertHolds(pathToFileURL(join(cwd, "system.mjs")), { runs: 4 }).catch((thrown) => thrown);
  expect(error.message).toContain("SELECT n FROM t → n=0");
  expect(await servedTrace(cwd, error.replay, "system.mjs")).toContain("SELECT n FROM t → n=0");
});

it("a server can't reach a real port", async () => {
  let connections = 0;
  const real = createServer(() => connections++).listen(0, "127.0.0.1");
  onTestFinished(() => void real.close());
  await once(real, "listening");
  const test = `const db = await redis();
    await db.set("k", "v");
    await assert.rejects(db.migrate("127.0.0.1", ${Object(real.address()).port}, "k", 0, 1_000), /IOERR/); ${call}`;
  expect([await search(redis, test), connections]).toEqual([says(0), 0]);
});

it("is undecided if a server exits with an error, and shows its log", async () => {
  const host = '{ redis: { settings: { "enable-debug-command": "yes", "crash-log-enabled": "no" } } }';
  const test = `await sim.call("end", async () => (await redis()).call("DEBUG", "ASSERT"));`;
  expect(await search(host, test)).toEqual(
    says(2, "the host db (", "Its log ends with:", "is ended by SIGABRT", "Suspect RAM error"),
  );
});

it("a server that never waits again leaves the verdict undecided", async () => {
  const test = `await sim.call("loop", async () => (await connect()).query("DO $$ BEGIN LOOP END LOOP; END $$"));`;
  expect(await search(postgres, test)).toEqual(says(2, "computes for over 30 real seconds", "Its log ends with:"));
});

it.each([
  ["a script", "is a script", (path: string) => writeFileSync(path, "#!/bin/sh\n", { mode: 0o755 })],
  [
    "linked statically",
    "does not load",
    (path: string) => spawnSync("cc", ["-static", "-xc", "-", "-o", path], { input: "int main() {}" }),
  ],
])("refuses a server that is %s, since it would run without the library", (_, text, create) => {
  const cwd = project(redis, call);
  create(join(cwd, "redis-server"));
  expect(
    quorate(["run", "system.mjs"], { cwd, env: { QUORATE_DATABASE_PATH: cwd } }).stderr.replace(/\s+/g, " "),
  ).toContain(text);
});

it("is undecided if something else kills a process of the server", async () => {
  const test = `await sim.call("kill", async () => (await connect()).query("COPY (SELECT 1) TO PROGRAM 'kill -KILL $PPID'").catch(() => {}));
    await sleep(1_000);`;
  expect(await search(postgres, test)).toEqual(says(2, "has crashed or was killed"));
});

it("is undecided if the real disk is full", async () => {
  const test = `await sim.call("copy", async () => (await connect()).query("COPY (SELECT 1) TO '/dev/full'"));`;
  expect(await search(postgres, test)).toEqual(says(2, "has filled the real disk"));
  const quoted = `await assert.rejects((await connect()).query("SELECT 'No space left on device'::int")); ${call}`;
  expect(await search(postgres, quoted)).toEqual(says(0));
});

it("is undecided if Redis can't save", async () => {
  const host = '{ redis: { settings: { "enable-protected-configs": "yes" } } }';
  const test = `const db = await redis();
    await db.config("SET", "dir", "/proc");
    await db.bgsave();
    await sleep(500);
    await sim.call("set", () => db.set("k", "v"));`;
  expect(await search(host, test)).toEqual(says(2, "has filled the real disk"));
});

it.each(['sim.output("db")', 'sim.onDisk("db", () => 1)', 'await sim.stop("db"); await sim.start("db", { args: [] })'])(
  "refuses %s, which would not reach the server",
  async (test) => expect(await search(redis, test)).toEqual(says(2, "doesn't work for the database host db")),
);

it("shows how long a statement waits for the lock of a commit", async () => {
  const test = `const [a, b] = [await connect(), await connect()];
    await a.query("SET commit_delay = 50000; SET commit_siblings = 0; BEGIN; UPDATE t SET n = 1");
    await sim.call("both", () => Promise.all([a.query("COMMIT"), sleep(20).then(() => b.query("UPDATE t SET n = 2"))]));
    assert.fail();`;
  expect(await search(withTable, test, { runs: 1 })).toEqual(says(1, "SET n = 2 → 1 row (after"));
});

it("two hosts get different random values from one init", async () => {
  const files = { "init.sql": "CREATE TABLE t AS SELECT gen_random_uuid();" };
  const test = `const ids = ["db", "other"].map(async (host) => value(await connect("postgres://postgres@" + host), "TABLE t"));
    assert.notEqual(...(await Promise.all(ids))); ${call}`;
  expect(await search(`${withTable}, other: ${withTable}`, test, { files, runs: 1 })).toEqual(says(0));
});

it("is undecided if a result shows the real machine", async () => {
  const test = `await sim.call("read", async () => (await connect()).query("SELECT pg_read_file('/proc/self/stat')"));`;
  expect(await search(postgres, test)).toEqual(says(2, "gave two different runs", "ready to accept connections"));
});

it.each([
  ['{ postgres: { databse: "x" } }', 'Did you mean "database"?'],
  ['{ postgres: {}, run: "./x.js" }', 'has no field "run"'],
  ['{ postgres: { settings: { Listen_Addresses: "*" } } }', "can't set Listen_Addresses"],
  ['{ redis: { settings: { aclfile: "users.acl" } } }', "can't set aclfile"],
  ["{ redis: { settings: { port: 1 } } }", "can't set port"],
  ['{ postgres: { init: "./none.sql" } }', "there is no file"],
  ['{ postgres: { init: { run: "./none.mjs" } } }', "there is no file"],
  ['{ postgres: { init: { run: "./system.mjs", arg: [] } } }', 'Did you mean "args"?'],
  ['{ postgres: { init: "./system.mjs" } }', "system.mjs:1: ERROR:  syntax error"],
  ["{ postgres: { settings: { work_mme: 1 } } }", 'unrecognized configuration parameter "work_mme"'],
  ['{ redis: { settings: { apendonly: "yes" } } }', "apendonly"],
])("refuses %s", async (host, text) => expect(await search(host, call)).toEqual(says(64, text)));

it("refuses to run without the server or a compiler, with the remedy", () => {
  const cwd = project(redis, call);
  const complaint = () =>
    quorate(["run", "system.mjs"], {
      cwd,
      env: { PATH: join(cwd, "bin"), XDG_CACHE_HOME: cwd, QUORATE_DATABASE_PATH: "" },
    }).stderr.replace(/\s+/g, " ");
  expect(complaint()).toContain(
    "redis-server or valkey-server is not installed: install it (apt install redis-server)",
  );
  mkdirSync(join(cwd, "bin"));
  writeFileSync(join(cwd, "bin/redis-server"), "#!/bin/sh\n", { mode: 0o755 });
  expect(complaint()).toContain("there is no cc: install GCC 16");
  writeFileSync(join(cwd, "bin/cc"), '#!/bin/sh\ncase "$*" in *-std=gnu23*) exit 1; esac\n', { mode: 0o755 });
  expect(complaint()).toContain("need a compiler for C23, but cc is too old for -std=gnu23: install GCC 16");
  writeFileSync(join(cwd, "bin/cc"), "#!/bin/sh\necho broken >&2; exit 1\n");
  expect(complaint()).toContain("glibc 2.28 or newer. Its output ends with: | broken");
  writeFileSync(join(cwd, "bin/redis-server"), "#!/bin/sh\necho no libssl >&2; exit 1\n");
  expect(complaint()).toContain("--version fails (no libssl): repair its installation");
  expect(readdirSync(join(cwd, "quorate"))).toContain("libraries");
});

const processesIn = (folder: string): string[] =>
  readdirSync("/proc").filter((pid) => {
    try {
      return readlinkSync(`/proc/${pid}/cwd`).startsWith(folder);
    } catch {
      return false;
    }
  });

const temporaryFolder = (): string => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  chmodSync(folder, 0o1777);
  return folder;
};

const databaseFolders = (folder: string) => readdirSync(folder).filter((name) => name.startsWith("quorate-database-"));

/** One run of a project. `before` is a command that starts quorate. */
const runAfter = (before: readonly string[], cwd: string, env: NodeJS.ProcessEnv, stdio: StdioOptions = "pipe") => {
  const [program, ...args] = [...before, process.execPath, command, "run", "system.mjs", "--runs=1", "--workers=1"];
  const options = { cwd, stdio, env: { ...process.env, ...env }, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(program!, args, options);
  return { status, text: stdout + stderr };
};

it("Postgres starts for a user without a name, and in a terminal that passes on its descriptors", () => {
  const fd = openSync("/dev/null", "r");
  onTestFinished(() => closeSync(fd));
  // Node itself keeps its children from inheriting the descriptors up to the first gap after 15.
  const stdio: StdioOptions = ["ignore", "pipe", "pipe", ...Array(16).fill("ignore"), ...Array(8).fill(fd)];
  const cwd = project(postgres, 'await sim.call("select", async () => value(await connect(), "SELECT 1"));');
  expect(runAfter(["unshare", "--map-user=12345", "--map-group=12345"], cwd, {}, stdio)).toEqual(says(0));
});

const asRoot = ["unshare", "--map-root-user"];

it.each([
  [
    "has no capabilities",
    [...(process.getuid!() === 0 ? [] : asRoot), "setpriv", "--bounding-set=-all", "--inh-caps=-all"],
  ],
  ["is the only user", asRoot],
])("if root %s, Redis runs, Postgres names the remedy, and no folder stays", async (_, before) => {
  const TMPDIR = temporaryFolder();
  expect(runAfter(before, project(redis, call), { TMPDIR })).toEqual(says(0));
  expect(runAfter(before, project(postgres, call), { TMPDIR })).toEqual(says(69, "CHOWN"));
  await expect.poll(() => databaseFolders(TMPDIR)).toEqual([]);
});

/** Runs a system whose Redis is a C program with this body. */
const runFakeServer = (body: string) => {
  const folder = temporaryFolder();
  const headers = ["errno", "stdio", "sys/mman", "unistd"].map((name) => `#include <${name}.h>\n`).join("");
  const input = `${headers}int main(int count, char **args) { if (count == 2) return 0; ${body} }`;
  spawnSync("cc", ["-xc", "-", "-o", join(folder, "redis-server")], { input });
  return runAfter([], project(redis, call), { QUORATE_DATABASE_PATH: folder });
};

it("a server sees neither the kernel's settings nor MADV_FREE, and its last lines stay whole", () => {
  const body = String.raw`void *page = mmap(0, 4096, PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    printf("lacks MADV_FREE: %d\n", madvise(page, 4096, MADV_FREE) < 0 && errno == EINVAL);
    printf("overcommit: %d\n", fgetc(fopen("/proc/sys/vm/overcommit_memory", "r")));
    printf("%05000d\n", 7);
    return 1;`;
  expect(runFakeServer(body)).toEqual(
    says(64, `\n  | lacks MADV_FREE: 1\n  | overcommit: -1\n  | ${"7".padStart(5_000, "0")}\n`),
  );
});

it("gives up on a start that hangs after ten seconds", () => {
  const { status, text } = runFakeServer('dprintf(2, "waiting\\n"); pause();');
  expect({ status, text: text.replace(/\s+/g, " ") }).toEqual(
    says(64, "does not start", "10 real seconds", "| waiting"),
  );
});

it.each(["SIGINT", "SIGKILL"] as const)("nothing is left after %s, even of a server that computes", async (signal) => {
  const TMPDIR = temporaryFolder();
  const endless = "CREATE TABLE t (); CHECKPOINT; COPY t TO PROGRAM 'touch ../busy'; DO $$ BEGIN LOOP END LOOP; END $$";
  const cwd = project(postgres, `await (await connect()).query(${JSON.stringify(endless)});`);
  const { child, finished } = startQuorate(["run", join(cwd, "system.mjs"), "--workers", "1"], [], { TMPDIR });
  const folders = () => databaseFolders(TMPDIR);
  await expect.poll(() => folders().flatMap((name) => readdirSync(join(TMPDIR, name)))).toContain("busy");
  expect(processesIn(TMPDIR)).not.toEqual([]);
  child.kill(signal);
  await finished;
  await expect.poll(() => [...folders(), ...processesIn(TMPDIR)]).toEqual([]);
});

it("nothing is left after a SIGKILL during initdb, which runs to its end", async () => {
  const TMPDIR = temporaryFolder();
  const { child } = startQuorate(["run", join(project(postgres, call), "system.mjs"), "--workers", "1"], [], {
    TMPDIR,
  });
  const segments = () =>
    readFileSync("/proc/sysvipc/shm", "utf8")
      .split("\n")
      .map((line) => line.trim().split(/ +/));
  const ours = new Set<string>();
  const hasSegment = () => {
    for (const pid of processesIn(TMPDIR)) ours.add(pid);
    return segments().some(([, , , , creator]) => ours.has(creator!));
  };
  await expect.poll(hasSegment, { interval: 5 }).toBe(true);
  child.kill("SIGKILL");
  await expect.poll(() => [hasSegment(), ...databaseFolders(TMPDIR), ...processesIn(TMPDIR)]).toEqual([false]);
});

it("the gate for C rejects a warning, a wrong format and a fault that the linter finds", () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ["scripts/gates/c.mjs", "test/repository/gates/c"], {
    encoding: "utf8",
  });
  expect({ status, text: stdout + stderr }).toEqual(
    says(1, "unused parameter", "clang-format-violations", "NullDereference"),
  );
});

it("the library replaces the waits that its header says it does, and none of the others", async () => {
  const header = readFileSync("src/programs/databases/turns/turns.h", "utf8");
  const [, replaced, kept] = /These waits end the turn:(.*)Every other wait keeps the turn(.*?)\n\/\/\n/s.exec(header)!;
  const symbols = spawnSync("nm", ["-D", "--defined-only", await compiledLibrary()], { encoding: "utf8" }).stdout;
  const defined = (text: string) => text.match(/\w+/g)!.filter((name) => symbols.includes(` T ${name}\n`));
  expect(defined(replaced!)).toEqual(replaced!.match(/\w+/g));
  // These two are replaced only to learn the id of a connection.
  expect(defined(kept!)).toEqual(["accept", "accept4"]);
});
