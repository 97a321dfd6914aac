// What each option of a host, each method of `sim` and each fault does, as the test of a system sees it.
import { expect, it } from "vitest";
import { sharedWorker } from "./shared-worker.ts";

// Shrinking would take most of the time.
const searchFiles = sharedWorker(0);

const search = (program: string, fields: string, test: string, runs = 1) => {
  const system = `import assert from "node:assert/strict";
    import fs from "node:fs";
    import { setTimeout as sleep } from "node:timers/promises";
    import { system } from "quorate/programs";
    const run = "./main.mjs";
    export default system({ ${fields}, async test(sim) { await sim.call("begin", () => {}); ${test} } });`;
  return searchFiles({ "main.mjs": `import fs from "node:fs"; ${program}`, "system.mjs": system }, runs);
};

const holds = { status: 0, text: expect.any(String) };

it("restarts a program after a second, if restart says so", async () => {
  const program = `console.log("up"); if (Date.now() < Number(process.env.UNTIL)) process.exit(Number(process.argv[2]));`;
  const hosts = `faults: {}, hosts: Object.fromEntries([[0], [3], [0, "on-failure"], [0, "always"], [3, "never"]].map(
    ([code, restart], at) => ["h" + at, { run, manual: true, args: [String(code)], restart }]))`;
  const test = `const hosts = ["h0", "h1", "h2", "h3", "h4"];
    for (const host of hosts) await sim.start(host, { env: { UNTIL: String(Date.now() + 2_500) } });
    await sleep(3_500);
    assert.deepEqual(hosts.map((host) => sim.output(host).match(/up/g).length), [1, 4, 1, 4, 1]);`;
  expect(await search(program, hosts, test)).toEqual(holds);
});

it("starts hosts in order, 100 ms apart, each with its own arguments, environment and disk", async () => {
  const program = `console.log(JSON.stringify([Date.now(), process.argv.slice(2), process.env, fs.existsSync("/data")]));
    fs.writeFileSync("/tmp/name", process.argv[2] ?? "none");`;
  const test = `const [[oneMs, ...one], [twoMs, ...two]] = ["one", "two"].map((host) => JSON.parse(sim.output(host)));
    assert.deepEqual([one, two], [[["x", "y"], { A: "1" }, true], [[], {}, false]]);
    assert.deepEqual([twoMs - oneMs, Date.now() - twoMs].map((ms) => Math.round(ms / 100)), [1, 11]);
    assert.deepEqual(["one", "two"].map((host) => sim.onDisk(host, () => fs.readFileSync("/tmp/name", "utf8"))), ["x", "none"]);
    assert(!fs.existsSync("/tmp/name"));`;
  const hosts = 'hosts: { one: { run, args: ["x", "y"], env: { A: "1" }, disk: "/data" }, two: { run } }, faults: {}';
  expect(await search(program, hosts, test)).toEqual(holds);
});

it("gives each host a name and an address, and a cluster its replicas and its file", async () => {
  const test = `const { lookup } = await import("node:dns/promises");
    const found = await Promise.all(["test", "API.", "store-0", "localhost"].map((name) => lookup(name)));
    assert.deepEqual(found.map(({ address }) => address), ["10.0.0.1", "10.0.0.2", "10.0.0.3", "127.0.0.1"]);
    await assert.rejects(lookup("unknown"), { code: "ENOTFOUND", syscall: "getaddrinfo", hostname: "unknown" });
    assert.deepEqual([fs.existsSync("/root"), process.getuid()], [true, 0]);
    const { cluster, members } = sim.onDisk("api", () => JSON.parse(fs.readFileSync("/etc/quorate/store.json", "utf8")));
    assert.deepEqual([cluster, members], ["store", [{ id: 0, client: "store-0:7700" }]]);
    assert((await fetch("http://store-0:7700/kv/a", { method: "PUT", body: "1" })).ok);`;
  expect(await search("", "hosts: { api: { run }, store: { cluster: 1 } }, faults: {}", test)).toEqual(holds);
});

it("has one crash, partition, reset, delay and pause by default", async () => {
  // A single run of a program that does nothing meets no fault, so the report lists them all.
  const { text } = await search("", "hosts: { api: { run } }", "");
  const [, untried] = /never injected: (.*?); faults without a budget/.exec(text)!;
  expect(untried).toBe("crash, full partition, reset, delay, pause");
});

it("keeps the last million characters of a program's output", async () => {
  const program = 'process.stdout.write("a" + " ".repeat(999_998) + "z");';
  const test = 'assert(sim.output("api") === " ".repeat(999_998) + "z\\n");';
  expect(await search(program, "hosts: { api: { run } }, faults: {}", test)).toEqual(holds);
});

it("lets a reading of the clock take a microsecond, and a program block for 100 ms but no longer", async () => {
  const blocking = (ms: number): string => `const before = process.hrtime.bigint();
    assert.equal(process.hrtime.bigint() - before, 1_000n);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${ms});`;
  expect(await search("", "hosts: {}, faults: {}", blocking(99.9))).toEqual(holds);
  expect((await search("", "hosts: {}, faults: {}", blocking(100.1))).status).toBe(2);
});

it("signals, stops and starts a program, and keeps the changes of a start", async () => {
  const program = `console.log(process.argv[2], process.env.A); setInterval(() => {}, 1_000);
    process.on("SIGHUP", () => console.error("reload")).on("SIGINT", () => process.exit(7));`;
  const test = `sim.signal("api", "SIGHUP"); await sleep(10);
    assert.deepEqual(await sim.stop("api"), { code: null, signal: "SIGTERM" });
    await sleep(5_000);
    assert.deepEqual(await sim.exited("api"), { code: null, signal: "SIGTERM" });
    await sim.start("api", { args: ["new"] }); await sleep(10);
    sim.signal("api", "SIGINT");
    assert.deepEqual(await sim.exited("api"), { code: 7, signal: null });
    await sleep(1_500);
    assert.deepEqual(await sim.stop("api", "SIGKILL"), { code: null, signal: "SIGKILL" });
    assert.equal(sim.output("api"), "old 1\\nreload\\nnew 1\\nnew 1\\n");
    assert.deepEqual(await sim.call("sum", [1, 2], () => 3), { status: "fulfilled", value: 3 });
    assert.deepEqual(await sim.call("sum", () => Promise.reject("no")), { status: "rejected", reason: "no" });
    const draws = Array.from({ length: 60 }, () => sim.draw(3));
    assert.deepEqual([...new Set(draws)].sort(), [0, 1, 2]);`;
  const hosts = 'hosts: { api: { run, args: ["old"], env: { A: "1" } } }, faults: {}';
  expect(await search(program, hosts, test)).toEqual(holds);
});

it.each([
  ['sim.start("api")', "api is running already"],
  ['sim.start("job", { arg: [] })', 'sim.start has no field "arg"'],
  ['sim.exited("job")', "job has not been started"],
  ['sim.signal("api", "TERM")', "there is no signal TERM"],
  ['sim.output("test")', 'there is no host "test"'],
  ["sim.draw(0)", "sim.draw takes a whole number from 1 to 2 ** 32, not 0"],
  ['sim.call("get")', "sim.call takes a name"],
  ["process.exit(0)", "the test ends its process"],
])("is undecided after %s", async (call, sentence) => {
  const hosts = "hosts: { api: { run }, job: { run, manual: true } }, faults: {}";
  expect(await search("setInterval(() => {}, 1_000);", hosts, `await ${call};`)).toEqual({
    status: 2,
    text: expect.stringContaining(sentence),
  });
});

/** Answers each connection with what it has noticed, or with "well". */
const probe = `import { createServer } from "node:net";
  const offsetMs = () => Date.now() - performance.now();
  const [firstOffsetMs, text] = [offsetMs(), "a".repeat(99)];
  const isRestarted = fs.existsSync("/data/file");
  if (!isRestarted) fs.writeFileSync("/data/file", text, { flush: true });
  fs.fsyncSync(fs.openSync("/data"));
  const symptom = () => {
    if (fs.readFileSync("/data/file", "utf8") !== text) return "damaged";
    fs.appendFileSync("/tmp/log", "x".repeat(99_999));
    [1, 2, 3].map(() => fs.openSync("/tmp/log")).forEach((file) => fs.closeSync(file));
    return isRestarted ? "restarted" : Math.abs(offsetMs() - firstOffsetMs) > 50 ? "stepped" : "well";
  };
  createServer((socket) => socket.on("error", () => {}).once("data", () => {
    try { socket.end(symptom()); } catch (error) { socket.end(error.code === "ENOENT" ? "damaged" : error.code); }
  })).listen(80);`;

const ask = `const { connect } = await import("node:net");
  const ask = (host) => new Promise((done) => {
    let [startMs, text] = [performance.now(), ""];
    connect(80, host).end("?").on("data", (data) => { text += data; }).on("error", ({ code }) => done(code))
      .on("close", () => done(performance.now() - startMs > 500 ? "slow" : text));
  });`;

const probes = (budget: string): string =>
  `hosts: { api: { run, disk: "/data" }, spared: { run, disk: "/data" } }, faults: { ${budget}, hosts: ["api"] }`;

it.each([
  ["crashes", "restarted", /crash \d.*is killed.*starts again/],
  ["powerLosses", "restarted", /power loss \d.*loses power.*starts again/],
  ["partitions", "slow", /partition \d.*partition/],
  ["resets", "ECONNRESET", /reset \d.*reset/],
  ["delays", "slow", /delay \d.*data from (api|test) is delayed by (\d{3} ms|\d+\.\d s)/],
  ["pauses", "slow", /pause \d.*pause/],
  ["clockSteps", "stepped", /clock-step \d.*clock/],
  ["fullDisks", "ENOSPC", /full disk \d.*its disk is full/],
  ["damagedDisks", "damaged", /damaged disk \d.*is killed, and .*\/data\/file/],
  ["descriptorLimits", "EMFILE", /descriptor limit \d.*may open only \d+ descriptors for/],
])("with %s, a client gets %s, and the story names the fault", async (kind, symptom, story) => {
  const test = `${ask} for (let left = 3; left > 0; left--) {
      const { value } = await sim.call("ask", () => ask("api"));
      if (value === "${symptom}") assert.fail("noticed " + sim.faults().map(({ kind }) => kind));
      if (value !== "well") await sleep(10_000); }`;
  const { status, text } = await search(probe, probes(`${kind}: 1`), test, 200);
  expect([status, text]).toEqual([1, expect.stringContaining(`the test fails: noticed ${kind},`)]);
  expect(text).toMatch(story);
});

it("steps a clock both ways, by at most 10 seconds unless durationMsMax says otherwise", async () => {
  const program = `const offsetMs = () => Date.now() - performance.now();
    const firstMs = offsetMs(); setInterval(() => fs.writeFileSync("/tmp/step", String(offsetMs() - firstMs)), 100);`;
  const test = `await sleep(300); await sim.healed(); await sleep(200);
    const stepMs = Number(sim.onDisk("api", () => fs.readFileSync("/tmp/step", "utf8")));
    assert(Math.abs(stepMs) <= 10_001);
    if (Math.abs(stepMs) > 7_000) await sim.call("far", () => (stepMs > 0 ? "forwards" : "backwards"));`;
  const { status, text } = await search(program, "hosts: { api: { run } }, faults: { clockSteps: 1 }", test, 150);
  expect([status, text.match(/\w+wards/g)?.sort()]).toEqual([0, ["backwards", "forwards"]]);
});

it("lets faults hit the replicas of a cluster by its name", async () => {
  const hosts = 'hosts: { api: { run }, store: { cluster: 1 } }, faults: { pauses: 5, hosts: ["store"] }';
  const test = 'await sleep(1_000); for (const { host } of sim.faults()) assert.fail("it hits " + host);';
  expect((await search("setInterval(() => {}, 100);", hosts, test, 10)).text).toContain("it hits store-0");
});

it("damages only files below the folder of a host's disk", async () => {
  const program = `if (!fs.existsSync("/tmp/kept")) for (const path of ["/data/file", "/tmp/kept"]) fs.writeFileSync(path, "whole");
    setInterval(() => {}, 1_000);`;
  const test = `await sleep(20_000); await sim.healed();
    assert.equal(sim.onDisk("api", () => fs.readFileSync("/tmp/kept", "utf8")), "whole");`;
  const hosts = 'hosts: { api: { run, disk: "/data" } }, faults: { damagedDisks: 1 }';
  expect(await search(program, hosts, test, 20)).toEqual(holds);
});

it("keeps faults within their budget, their hosts and their duration, and ends them all in healed", async () => {
  const kinds = ["crashes", "powerLosses", "partitions", "pauses", "fullDisks", "descriptorLimits"];
  const test = `${ask}
    for (let left = 3; left > 0; left--) await sim.call("ask", () => Promise.race([ask("api"), sleep(100)]));
    const { length } = sim.faults(); await sleep(300);
    assert(sim.faults().slice(0, length).every(({ kind, isOver }) => isOver || kind === "fullDisks"));
    await sim.healed();
    const faults = sim.faults();
    assert.deepEqual(faults, [...new Set(faults.map(({ kind }) => kind))].map((kind) => ({ kind, host: "api", isOver: true })));
    assert.match(await ask("api"), /well|restarted/);
    assert.equal(await ask("spared"), "well");
    assert.deepEqual(sim.faults(), faults);`;
  const budget = `${kinds.map((kind) => `${kind}: 1`)}, durationMsMax: 300`;
  expect(await search(probe, probes(budget), test, 24)).toEqual(holds);
});

it("tells the story of calls, requests, output and exits", async () => {
  const program = `import { createServer } from "node:http";
    createServer(({ url }, response) => {
      console.log("serves", url);
      if (url === "/quit") process.exit(3);
      response.writeHead(404).end();
    }).listen(80);`;
  const test = `await sim.call("find", { id: 7 }, () => fetch("http://api/item"));
    await sim.call("quit", () => fetch("http://api/quit", { method: "POST" }).catch(() => { throw new Error("gone", { cause: "away" }); }));
    await sleep(1_500); await sim.stop("api"); throw new Error("enough");`;
  const { text } = await search(program, "hosts: { api: { run } }, faults: {}", test);
  const rows = [
    ...["find({ id: 7 })", "▸● GET /item → 404", "> serves /item", "returns status 404"],
    ...["POST /quit", "✕ exits with 3", 'quit() fails: gone: "away"', "▲ starts again"],
    ...["gets SIGTERM", "✕ is ended by SIGTERM", "the test fails: enough, at system.mjs:8"],
  ];
  expect(text).toMatch(new RegExp(rows.map((row) => RegExp.escape(row)).join(".*")));
});
