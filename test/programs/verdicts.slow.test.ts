import { expect, it } from "vitest";
import { sharedWorker } from "./shared-worker.ts";

const searchFiles = sharedWorker();

const server = (handler: string): string => `import { createServer } from "node:http";
let value = null;
createServer((request, response) => {
  ${handler}
}).listen(80);`;

/** Searches a system whose test is on line 6. */
const search = (program: string, test: string, fields = "faults: {}", host = "", runs = 12) => {
  const text = `import assert from "node:assert";
import { specifications } from "quorate/check";
import { system } from "quorate/programs";
const get = async (path = "") => (await fetch("http://api/" + path)).text();
export default system({ hosts: { api: { run: "./api.mjs", ${host} } }, ${fields},
  async test(sim) { ${test} } });`;
  return searchFiles({ "api.mjs": program, "system.mjs": text }, runs);
};

const answers = server('response.end("yes");');
const call = 'await sim.call("get", () => get());';
const sleeps = (seconds: number): string => `await new Promise((done) => setTimeout(done, ${seconds}_000));`;
const says = (status: number, text: string) => ({ status, text: expect.stringContaining(text) });
const holds = says(0, "");

it("holds for a correct program, and says that it had no faults", async () =>
  expect(await search(answers, call)).toEqual(says(0, 'No fault is injected. get: "yes" ×12')));

it("is violated by a call that never ends, and names its line", async () =>
  expect(await search(server(""), call)).toEqual(
    says(1, "get() does not end within 120 s (timeoutMs), at system.mjs:6"),
  ));

it("gives a call the system's timeoutMs", async () => {
  const waiting = (ms: number): string =>
    `await sim.call("wait", () => new Promise((done) => setTimeout(done, ${ms})));`;
  expect(await search(answers, waiting(2_900), "timeoutMs: 3_000, faults: {}", "", 1)).toEqual(holds);
  expect(await search(answers, waiting(3_100), "timeoutMs: 3_000, faults: {}", "", 1)).toEqual(says(1, "within 3 s"));
});

it("waits for a call that the test has not awaited", async () =>
  expect(await search(server(""), 'sim.call("get", () => get());')).toEqual(says(1, "get() does not end")));

it("is violated by a test that waits forever", async () =>
  expect(await search(answers, `${call} await new Promise(() => {});`)).toEqual(
    says(1, "neither ends nor makes a call"),
  ));

it("is violated by an assertion that fails inside a call", async () =>
  expect(await search(answers, 'await sim.call("get", async () => assert.equal(await get(), "no"));')).toEqual(
    says(1, "the test fails"),
  ));

const throwsLater = server('response.end("yes"); setTimeout(() => { throw new Error("late"); }, 50);');
const callAndWait = `${call} await new Promise((resolve) => setTimeout(resolve, 3_000)); await get();`;

it("is violated by an uncaught exception, and names its line", async () =>
  expect(await search(throwsLater, callAndWait)).toEqual(says(1, "uncaught exception: late, at api.mjs:4")));

it("restarts a program that may throw", async () =>
  expect(await search(throwsLater, callAndWait, "faults: {}", "mayThrow: true")).toEqual(holds));

it("is undecided if no call succeeds, and says why the first one failed", async () =>
  expect(await search("", call)).toEqual(says(2, "get(), at system.mjs:6: fetch failed: connect ECONNREFUSED")));

it("is undecided if the test makes no call", async () =>
  expect(await search(answers, "await get();")).toEqual(says(2, "wrap its requests in sim.call")));

it("is undecided if a fault of the budget never strikes", async () =>
  expect(await search(answers, call, "faults: { damagedDisks: 1 }")).toEqual(says(2, "never injected: damaged disk")));

it("is undecided if the test names an unknown host, even if it catches the error", async () =>
  expect(await search(answers, `${call} try { sim.output("apy"); } catch {}`)).toEqual(says(2, 'Did you mean "api"?')));

it("draws no conclusion from a failure that does not repeat", async () => {
  // Async ids go on counting from run to run.
  const leaks = `import { executionAsyncId } from "node:async_hooks";
    console.log(executionAsyncId()); throw new Error("odd");`;
  expect(await search(leaks, call)).toEqual(says(2, "gave two different runs"));
});

it("finds a register that forgets its value in a crash not linearizable", async () => {
  const register = server(`if (request.url !== "/") value = request.url.slice(1);
  response.end(JSON.stringify(value));`);
  const test = `for (const value of ["a", "b", "c"]) {
    await sim.call("write", { kind: "write", value }, async () => void (await get(value)));
    await new Promise((resolve) => setTimeout(resolve, 500));
    await sim.call("read", { kind: "read" }, async () => JSON.parse(await get())); }`;
  const checked = "linearizable: specifications.register(null), faults: { durationMsMax: 100,";
  expect(await search(register, test, `${checked} pauses: 1 }`)).toEqual(holds);
  expect(await search(register, test, `${checked} crashes: 2 }`, "", 100)).toEqual(says(1, "is killed"));
});

it("is undecided if the test gives sim.onDisk an async function", async () =>
  expect(await search(answers, `${call} await sim.onDisk("api", async () => {});`)).toEqual(
    says(2, "sim.onDisk takes a synchronous function"),
  ));

it("names the backlog of listen as not tried", async () =>
  expect(await search(answers.replace("listen(80)", "listen(80, 5)"), call)).toEqual(says(0, "the backlog of listen")));

it("shrinks a drawn number towards 0", async () =>
  expect(await search(answers, 'const size = sim.draw(1_000); assert(size < 3, "size " + size + ";");')).toEqual(
    says(1, "size 3;"),
  ));

it("says that there is more than it lists as not tried", async () => {
  const test = `${call} for (let at = 0; at < 50; at++) await fetch("http://h" + at).catch(() => {});`;
  expect(await search(answers, test)).toEqual(says(0, "which is no host of the system; and more"));
});

it("connects HTTPS only to HTTPS, even through a proxy", async () => {
  const program = `${answers}
  import https from "node:https";
  import net from "node:net";
  https.createServer((request, response) => response.end("secure")).listen(443);
  net.createServer((socket) => socket.pipe(net.connect(443)).pipe(socket)).listen(8443);`;
  const test = `const { get: getSecurely } = await import("node:https");
    const outcome = (url) => fetch(url).then((response) => response.text(), (error) => error.cause.code);
    const status = (url) =>
      new Promise((done) => getSecurely(url, (r) => done(r.resume().statusCode)).on("error", (e) => done(e.code)));
    await sim.call("all", async () => {
      assert.equal(await outcome("https://api"), "secure");
      assert.equal(await outcome("https://api:8443"), "secure");
      assert.equal(await status("https://api"), 200);
      assert.equal(await outcome("https://api:80"), "ERR_SSL_WRONG_VERSION_NUMBER");
      assert.equal(await status("https://api:80"), "ERR_SSL_WRONG_VERSION_NUMBER");
      assert.match(await outcome("http://api:443"), /UND_ERR_SOCKET|ECONNRESET/);
    });`;
  expect(await search(program, test, "faults: {}", "", 30)).toEqual(says(0, "the encryption and the certificates"));
});

it("ends a silent connection to an HTTPS server after handshakeTimeout", async () => {
  const program = `import https from "node:https"; https.createServer({ handshakeTimeout: 2_000 }).listen(443);`;
  const test = `const { connect } = await import("node:net");
    const startMs = performance.now();
    await sim.call("idle", () => new Promise((done) => connect(443, "api").resume().on("close", done)));
    assert.equal(Math.round((performance.now() - startMs) / 1_000), 2);`;
  expect(await search(program, test, "faults: {}", "", 1)).toEqual(holds);
});

it("checks the options of dns.lookup", async () => {
  const test = `const { lookup } = await import("node:dns"); ${call}
    assert.throws(() => lookup("api", { family: 5 }, () => {}), { code: "ERR_INVALID_ARG_VALUE" });`;
  expect(await search(answers, test)).toEqual(holds);
});

it("counts the start-up and the heartbeats of a long story instead of drawing them", async () => {
  const program = `${answers} console.log("starting"); setInterval(() => fetch("http://api/beat"), 10);`;
  const test = `${call} await new Promise((resolve) => setTimeout(resolve, 1_000)); assert.fail("no");`;
  const { text } = await search(program, test, "faults: {}", "", 1);
  expect(text).toMatch(/\d+ rows before the first call/);
  expect(text).toMatch(/\d+ rows of GET \/beat/);
  expect(text).not.toMatch(/starting|GET \/beat → 200/);
});

it("is undecided if one call fails in every run without a fault", async () =>
  expect(await search(answers, `${call} await sim.call("check", async () => assert.equals(1, 2));`)).toEqual(
    says(2, "check(), at system.mjs:6, succeeded in no run"),
  ));

it.each([
  ["in the test's last microtask", `${call} [1].forEach(async (one) => assert.equal(one, 2));`],
  ["in a call whose rejection is caught", `${call} await sim.call("get", () => assert.equal(1, 2)).catch(() => {});`],
])("is violated by an assertion that fails %s", async (_, test) =>
  expect(await search(answers, test)).toEqual(says(1, "Test is violated")),
);

it("is violated by an uncaught exception whose listener exits, but not by one whose listener goes on", async () => {
  const listening = (listener: string): string => `${throwsLater} process.on("uncaughtException", ${listener});`;
  expect(await search(listening("() => process.exit(1)"), callAndWait)).toEqual(says(1, "uncaught exception: late"));
  expect(await search(listening("() => {}"), callAndWait)).toEqual(holds);
});

it("doesn't count the wait for the end of the faults against timeoutMs", async () => {
  const test = `${call} await sim.healed(); await sim.call("get", () => get());`;
  expect(await search(answers, test, "timeoutMs: 1_500, faults: { pauses: 1 }")).toEqual(holds);
});

const withSecondHost = (faults: string): string =>
  `hosts: { api: { run: "./api.mjs" }, other: { run: "./api.mjs" } }, faults: ${faults}`;

it("crashes a host that is idle in a run without faults", async () => {
  const test = `for (let left = 3; left > 0; left--) {
    const { status } = await sim.call("get", () => get().catch(() => fetch("http://other")));
    assert.equal(status, "fulfilled", "both are down"); }`;
  expect(await search(answers, test, withSecondHost("{ crashes: 5 }"), "", 100)).toEqual(says(1, "both are down"));
});

it("never separates two hosts that faults must not hit", async () => {
  const test = `for (let left = 3; left > 0; left--) { void sim.call("get", () => get());
    await fetch("http://other", { signal: AbortSignal.timeout(100) }); }`;
  expect(await search(answers, test, withSecondHost('{ partitions: 3, hosts: ["api"] }'), "", 40)).toEqual(holds);
});

it.each([
  ["register()", '{ kind: "read" }', "1", 64, "a specification with an initial value"],
  ["register(null)", '{ type: "read" }', "1", 2, "this is no operation of the register"],
  ["keyValue()", '{ kind: "read", key: 1 }', "1", 2, "this is no operation of the key-value store"],
  ["queue([1])", '{ kind: "dequeue" }', "undefined", 2, "returns undefined"],
])("doesn't call %s linearizable if the call %s returns %s", async (specification, input, output, status, text) => {
  const test = `await sim.call("it", ${input}, () => ${output});`;
  expect(await search(answers, test, `faults: {}, linearizable: specifications.${specification}`)).toEqual(
    says(status, text),
  );
});

it("repeats the warning of quorate's client about an unknown option in every run", async () => {
  const program = `${answers} const { connect } = await import("quorate/client");
    await connect({ cluster: "/none.json", timeout: 1 }).catch(() => {});`;
  expect(await search(program, `${call} assert.match(sim.output("api"), /unknown option/);`)).toEqual(holds);
});

it("is violated by a misspelt name inside a call", async () =>
  expect(await search(answers, `${call} await sim.call("get", () => asert(1));`)).toEqual(
    says(1, "asert is not defined"),
  ));

it("is undecided if a host fails at every start, but not if it fails once", async () => {
  const hosts = 'faults: {}, hosts: { api: { run: "./api.mjs" }, other: { run: "./api.mjs", args: ["fails"] } }';
  const failing = (condition: string): string => `${answers} import fs from "node:fs";
    if (process.argv[2] && ${condition}) { fs.writeFileSync("/tmp/seen", ""); console.log("no key"); process.exit(1); }`;
  expect(await search(failing("true"), call, hosts)).toEqual(
    says(2, "other exits with an error at every start, without any fault. Its output ends with: | no key"),
  );
  expect(await search(failing('!fs.existsSync("/tmp/seen")'), call, hosts)).toEqual(holds);
});

it.each(["manual: true", "mayThrow: true", 'restart: "never"'])(
  "lets a host with %s fail at every start",
  async (field) => {
    const hosts = `faults: {}, hosts: { api: { run: "./api.mjs" }, other: { run: "./api.mjs", args: ["fails"], ${field} } }`;
    const test = `${field.startsWith("manual") ? 'await sim.start("other");' : ""} ${call} await new Promise((done) => setTimeout(done, 5_000));`;
    expect(await search(`${answers} if (process.argv[2]) process.exit(1);`, test, hosts, "", 1)).toEqual(holds);
  },
);

it("names a read without an input, and decides nothing from the writes alone", async () => {
  const test = 'await sim.call("write", { kind: "write", value: 1 }, () => {}); await sim.call("read", () => 999);';
  const { status, text } = await search(answers, test, "faults: {}, linearizable: specifications.register(null)");
  expect([status, text]).toEqual([2, expect.stringContaining("the linearizability of read(), which has no input")]);
});

it("lets a program listen for the workers of a cluster that it never forks", async () =>
  expect(await search(`${answers} import cluster from "node:cluster"; cluster.on("message", () => {});`, call)).toEqual(
    holds,
  ));

it("crashes a host after its last reply", async () => {
  const program = server('if (request.url === "/put") value = "kept"; response.end(String(value));');
  const test = `const { status } = await sim.call("put", () => get("put"));
    await sim.healed();
    if (status === "fulfilled") assert.equal(await get(), "kept");`;
  expect(await search(program, test, "faults: { crashes: 1 }", "", 100)).toEqual(says(1, "is killed"));
});

it("pauses a host between its check of a lease and its reply", async () => {
  const program = server(
    "const from = Date.now(); setTimeout(() => response.end(String(Date.now() - from < 100)), 10);",
  );
  const test = `assert.notEqual((await sim.call("get", () => get())).value, "false", "the lease has expired");`;
  const { status, text } = await search(program, test, "faults: { pauses: 3 }", "", 100);
  expect([status, text]).toEqual([1, expect.stringMatching(/the lease has expired.*pauses/)]);
});

it("after a pause, input can come before the timer that would have ended a lease", async () => {
  const program = server(`if (request.url === "/inner") return void response.end();
    let hasExpired = false;
    const [from, timer] = [Date.now(), setTimeout(() => (hasExpired = true), 100)];
    get("http://other/inner", () => (clearTimeout(timer), response.end(String(hasExpired || Date.now() - from < 200))));`);
  const test = `assert.notEqual((await sim.call("get", () => get())).value, "false", "the timer is late");`;
  const hosts = withSecondHost('{ pauses: 3, hosts: ["api"] }');
  expect(await search(`import { get } from "node:http"; ${program}`, test, hosts, "", 200)).toEqual(says(1, "is late"));
});

it("crashes a host after the last of many calls", async () => {
  const program = server("value++; response.end(String(value));");
  const test = `for (let count = 0; count < 100; count++) if ((await sim.call("add", () => get())).reason) return;
    await sim.healed();
    assert.equal(await get(), "101");`;
  expect(await search(program, test, "faults: { crashes: 1 }", "", 60)).toEqual(says(1, "is killed"));
});

it("tells calls apart whose names have a digit", async () => {
  const test = `await sim.call("GET /v1/items", () => get()); await sim.call("GET /v1/lost", () => fetch("http://api:81"));`;
  expect(await search(answers, test)).toEqual(says(2, "GET /v1/lost(), at system.mjs:6, succeeded in no run"));
});

it("doesn't tell calls apart by their words with a digit", async () => {
  const test = `await sim.call("get k1", () => get()); await sim.call("get k2", () => fetch("http://api:81"));`;
  expect(await search(answers, test, "faults: {}", "", 1)).toEqual(
    says(0, 'get *: "yes" ×1, fetch failed: ECONNREFUSED ×1'),
  );
});

it("is violated by a call that fails after healed, unless a retry succeeds", async () => {
  const test = `${call} await sim.healed(); await sim.call("get", () => fetch("http://api:81"));`;
  expect(await search(answers, test)).toEqual(says(1, "get(), at system.mjs:6, fails although all faults are over"));
  expect(await search(answers, test + call)).toEqual(holds);
});

it("holds for a program that exits several times until it can start", async () => {
  const program = `import { appendFileSync, statSync } from "node:fs";
    appendFileSync("/tmp/starts", "x"); if (statSync("/tmp/starts").size <= 3) process.exit(1); ${answers}`;
  expect(await search(program, `await new Promise((resolve) => setTimeout(resolve, 3_000)); ${call}`)).toEqual(holds);
});

const wrongCall = 'await sim.call("get", () => { throw new Error("wrong value"); });';

it("warns of a call that sometimes fails before any fault, right under the verdicts", async () => {
  const { status, text } = await search(answers, call + wrongCall);
  expect([status, text]).toEqual([0, expect.stringContaining('get: "yes" ×12, wrong value ×12')]);
  expect(text).toContain("12 random runs ! Warning: get(), at system.mjs:6, fails before any fault: wrong value.");
});

it.each([
  ["a fault", `${call} await sim.healed();`, "faults: { resets: 1 }"],
  ["the test's own signal", `${call} await sim.stop("api"); ${call}`, "faults: {}"],
])("doesn't warn of a call that fails after %s", async (_cause, test, faults) => {
  const { status, text } = await search(answers, test, faults, "", 6);
  expect([status, text]).toEqual([0, expect.stringContaining("fetch failed")]);
  expect(text).not.toContain("Warning");
});

it.each([
  ["once, for an hour", "await sleep(3_600_000);", 0],
  ["twenty times", "for (let count = 0; count < 20; count++) await sleep(10_000);", 0],
  ["beside a heartbeat", "setInterval(() => {}, 30_000).unref(); await sleep(3_600_000);", 0],
  ["for days, between calls", `for (const _ of "abc") { await sleep(86_400_000); ${call} }`, 0],
  [
    "after a message without a reply",
    '(await import("net")).connect(80, "api").write("GET"); await sleep(300_000);',
    0,
  ],
  [
    "beside a promise that never settles",
    "void (async () => { for (;;) await sleep(70_000); })(); await new Promise(() => {});",
    1,
  ],
  ["while a client of it sends pings", "setInterval(get, 25_000); await sleep(150_000);", 0],
  ["between endless requests", "for (;;) await sleep(5_000).then(get);", 1],
  ["forever", "for (;;) await sleep(5_000);", 1],
])("a test that sleeps %s violates termination only if it never ends", async (_name, sleeping, status) => {
  const test = `const sleep = (ms) => new Promise((done) => setTimeout(done, ms)); ${call} ${sleeping} await get();`;
  expect(await search(answers, test, "faults: {}", "", 1)).toEqual(says(status, status === 0 ? "" : "neither ends"));
});

it.each(["await sim.healed();", ""])(
  "ends at once if a program never starts, and quotes its last lines whole: %s",
  async (end) => {
    const line = `[Nest] 100 - 01/15/2027, 8:00:00 AM ERROR [ExceptionHandler] ${"long ".repeat(20)}SECRET is missing`;
    const program = `console.log("\\x1b[31m${line}\\x1b[39m\\n    at start (/a.js:1:1)\\nbye"); process.exit(1);`;
    const host = 'standIns: { unused: "./api.mjs" }';
    expect(await search(program, call + end, "faults: { crashes: 1 }", host, 100)).toEqual(
      says(2, `without any fault. Its output ends with: | ${line} | bye 1 random run`),
    );
  },
);

it.each([
  ["after seconds, and the test is short", 6_000, `${call} await sim.healed();`, "faults: { crashes: 1 }"],
  ["after seconds, and the test is long", 6_000, `${call} ${sleeps(10)} await sim.healed();`, "faults: { crashes: 1 }"],
  [
    "after seconds, and the test fails first",
    3_000,
    `${call} await sim.healed(); await get();`,
    "faults: { delays: 1 }",
  ],
  ["after 30 seconds, and the test passes", 30_000, 'await sim.call("other", () => {});', "faults: {}"],
  ["at once, and the budget is empty", 0, call, "faults: {}"],
  [
    "at once, beside a manual host",
    0,
    `${call} ${sleeps(10)} await sim.healed();`,
    'hosts: { api: { run: "./api.mjs" }, job: { run: "./api.mjs", manual: true } }',
  ],
])("is undecided after one run if a program gives up %s", async (_name, lifeMs, test, fields) => {
  const program = `setTimeout(() => { console.log("no database"); process.exit(1); }, ${lifeMs});`;
  expect(await search(program, test, fields)).toEqual({
    status: 2,
    text: expect.stringMatching(/without any fault. Its output ends with:.* no database.* 1 random run/),
  });
});

it("is violated by a worker that works, and then fails on a job at every start", async () => {
  const worker = `import fs from "node:fs";
    if (fs.existsSync("/tmp/job")) process.exit(1);
    setTimeout(() => { fs.writeFileSync("/tmp/job", ""); process.exit(1); }, 4_000);`;
  const test = `await sim.call("add", () => {}); ${sleeps(20)} await sim.healed();`;
  expect(await search(worker, test, "faults: { pauses: 1 }")).toEqual(says(1, "although all faults are over"));
});

it("is violated by a test that fails right after the only exit of a worker", async () => {
  const worker = `import fs from "node:fs";
    if (fs.existsSync("/tmp/job")) setInterval(() => {}, 1_000);
    else setTimeout(() => { fs.writeFileSync("/tmp/job", ""); process.exit(1); }, 5_000);`;
  const test = `await sim.call("add", () => {}); ${sleeps(5)} assert.fail("a job is lost");`;
  expect(await search(worker, test, "faults: { pauses: 1 }")).toEqual(says(1, "a job is lost"));
});

it("is violated, and not undecided, if a program's exit fails the test", async () =>
  expect(await search(server("process.exit(1);"), `${call} await get();`, "faults: { delays: 1 }")).toEqual(
    says(1, "the test fails"),
  ));

it("doesn't take a program that has served, and then exits, for one that never starts", async () => {
  const program = server('response.end(() => request.url === "/exit" && process.exit(1));');
  const test = `await sim.call("exit", () => get("exit")); await new Promise((done) => setTimeout(done, 100));
    assert.equal(sim.faults().length, 0, "a fault has struck");`;
  expect(await search(program, test, "faults: { pauses: 1, durationMsMax: 1 }")).toEqual(says(1, "a fault has struck"));
});

it("lets a program fail for longer while the test waits before its first call", async () => {
  const program = `if (Date.now() % 86_400_000 < 8 * 3_600_000 + 15_000) process.exit(1); ${answers}`;
  const test = `await new Promise((done) => setTimeout(done, 20_000)); ${call}`;
  expect(await search(program, test, "faults: {}", "", 1)).toEqual(holds);
});

it("warns of a failed call, also if a manual host has not been started", async () => {
  const hosts = 'faults: {}, hosts: { api: { run: "./api.mjs" }, job: { run: "./api.mjs", manual: true } }';
  expect(await search(answers, call + wrongCall, hosts, "", 1)).toEqual(says(0, "! Warning: get()"));
});

it("warns again once a host that the test has restarted has run for 10 seconds", async () => {
  const test = (seconds: number): string =>
    `${call} await sim.stop("api"); await sim.start("api"); ${sleeps(seconds)} ${wrongCall}`;
  expect((await search(answers, test(9), "faults: {}", "", 1)).text).not.toContain("Warning");
  expect(await search(answers, test(11), "faults: {}", "", 1)).toEqual(says(0, "! Warning: get()"));
});

it("says that there are more warnings than it lists", async () => {
  const test = `for (const name of "abcdef") for (const work of [get, () => Promise.reject()]) await sim.call(name, work);`;
  expect(await search(answers, test, "faults: {}", "", 1)).toEqual(says(0, "! Warning: Further calls fail"));
});

it("names a stand-in beside an undecided verdict, which it may have caused", async () => {
  const test = `await sim.call("name", async () => (await import("os")).hostname());`;
  const fields = 'faults: {}, standIns: { os: "./api.mjs" }';
  expect(await search(answers, test, fields, "", 1)).toEqual(says(2, "the real os"));
});

it("names a stand-in beside a violation, which it may have caused", async () => {
  const test = `${call} assert((await import("os")).hostname);`;
  const { status, text } = await search(answers, test, 'faults: {}, standIns: { os: "./api.mjs" }', "", 1);
  expect([status, text]).toEqual([1, expect.stringMatching(/✘ Test.* Not tried: the real os/)]);
});

it.each([
  ["resets: 1", '""'],
  ["crashes: 1", '""'],
  ["pauses: 1, delays: 1", '""'],
  ["resets: 1", '["users", "orders"][sim.draw(2)]'],
  ["pauses: 1", 'Math.random().toString(36).replace(/\\d/g, "x")'],
])("injects a fault into three runs in four with the budget %s and the path %s", async (budget, path) => {
  const test = `await sim.call("get", () => get(${path})); await sim.healed(); await sim.call("faults", () => Math.min(1, sim.faults().length));`;
  const { text } = await search(answers, test, `faults: { ${budget} }`, "", 32);
  expect(text).toMatch(/faults: 1 ×2[4-8], 0 ×\d .* Faults hit [1-9]\d* of \d+ kinds? of step/);
});

/** Returns the round in which a reset strikes, or 0. */
const inRounds = (size: string): string => `let struckIn = 0;
  for (let round = 1, rounds = ${size}; round <= rounds; round++) { ${call} struckIn ||= sim.faults().length && round; }`;

it.each([
  ["sim.draw", "1 + sim.draw(10)", 10],
  ["a second sim.draw", "(sim.draw(2), 1 + sim.draw(10))", 10],
  ["Math.random", "1 + Math.random() * 10", 5],
])("hits a late round of a test whose size is from %s", async (_source, size, round) => {
  const test = `${inRounds(size)} assert(struckIn < ${round}, "a late fault");`;
  expect(await search(answers, test, "faults: { resets: 1 }", "", 100)).toEqual(says(1, "a late fault"));
});

it("injects a fault into three runs in four of a test with a drawn size", async () => {
  const test = `${inRounds("1 + sim.draw(10)")} await sim.call("struck", () => struckIn > 0);`;
  const { text } = await search(answers, test, "faults: { resets: 1 }", "", 240);
  expect(Number(/struck: .*?true ×(\d+)/.exec(text)![1])).toBeGreaterThanOrEqual(180);
});

it("hits a step that is one among hundreds, and shrinks to that one fault", async () => {
  const program = `import fs from "node:fs";
    const compact = () => { fs.rmSync("/tmp/log"); fs.writeFileSync("/tmp/log", "kept"); };
    let count = 0;
    ${server(`if (request.url === "/check") return response.end(String(fs.existsSync("/tmp/log")));
      fs.appendFileSync("/tmp/log", "item");
      if (++count === 37) compact();
      response.end();`)}`;
  const test = `await get(); for (let count = 0; count < 40; count++) ${call}
    await sim.healed(); assert.equal(await get("check"), "true", "the log is lost");`;
  const { status, text } = await search(program, test, "faults: { crashes: 3 }", "", 20);
  expect([status, text.match(/is killed/g)]).toEqual([1, ["is killed"]]);
});

it("is undecided if a host fails at every start, but only after the first call", async () => {
  const program = `${answers} setTimeout(() => process.exit(1), 3_000);`;
  const test = `${call} await new Promise((resolve) => setTimeout(resolve, 20_000));`;
  expect(await search(program, test, "faults: { crashes: 1 }")).toEqual(says(2, "exits with an error at every start"));
});

/** Searches a program that runs `failure` if it finds the lock file of an earlier start. */
const searchLocked = (failure: string) => {
  const program = `import { existsSync, writeFileSync } from "node:fs";
    if (existsSync("/tmp/lock")) { ${failure} }
    writeFileSync("/tmp/lock", ""); ${answers}`;
  return search(program, `${call} await sim.healed();`, "faults: { crashes: 1 }");
};

it("is violated by a program that takes seconds to fail at every start after a crash", async () =>
  expect(await searchLocked("setTimeout(() => process.exit(1), 5_000);")).toEqual(says(1, "at every start")));

it("is violated by a program that never starts again after a crash", async () => {
  const result = await searchLocked('console.log("locked"); process.exit(1);');
  expect(result).toEqual(
    says(
      1,
      "the host api exits with an error at every start, although all faults are over. Its output ends with: | locked",
    ),
  );
  expect(result.text).toMatch(/is killed.*\d+ rows of further failed starts/);
});

it("healed waits until a crashed program has run for 10 seconds", async () => {
  const test = `${call} await sim.healed();
    if (sim.faults().length > 0) await sim.call("uptime", async () => Math.floor(Number(await get())));`;
  const program = server("response.end(String(process.uptime()));");
  expect((await search(program, test, "faults: { crashes: 1 }")).text).toMatch(/uptime: 10 ×\d+ Not tried/);
});

it.each([
  [120_000, 25, 0],
  [120_000, 35, 1],
  [200_000, 45, 0],
])("with timeoutMs %i, healed lets a program fail for %i seconds: exit code %i", async (timeoutMs, seconds, status) => {
  const program = `import { appendFileSync, statSync } from "node:fs";
    appendFileSync("/tmp/starts", "x");
    const { size } = statSync("/tmp/starts");
    if (size > 1 && size <= ${seconds}) process.exit(1);
    if (size === 1) process.on("SIGHUP", () => process.exit(1));
    setInterval(() => {}, 1e6);`;
  const test = `await new Promise((done) => setTimeout(done, 100)); await sim.call("fail", () => sim.signal("api", "SIGHUP"));
    await sim.exited("api"); await sim.healed();`;
  expect((await search(program, test, `timeoutMs: ${timeoutMs}, faults: {}`, "", 1)).status).toBe(status);
});

it("doesn't blame a handled rejection for an exit on a signal", async () => {
  const program = `${answers} process.on("unhandledRejection", () => {}).on("SIGTERM", () => process.exit(143));
    Promise.reject(new Error("harmless"));`;
  expect(await search(program, `${call} await sim.stop("api");`)).toEqual(holds);
});

const aSecond = "await new Promise((resolve) => setTimeout(resolve, 1_000));";

/** Retries for longer than a disk stays full, which is at most 120 s. */
const until = (condition: string): string =>
  `for (let left = 150; !(${condition}); left--) { assert(left > 0, "the disk stays full"); ${aSecond} }`;

it.each([
  [
    "lets a call wait for a disk that stays full",
    `await sim.call("save", async () => { ${until('(await get()) === "yes"')} });`,
  ],
  [
    "frees a full disk for a test that keeps making calls",
    until('(await sim.call("save", () => get())).value === "yes"'),
  ],
])("%s", async (_, test) => {
  const program = `import { appendFileSync } from "node:fs";
  ${server('try { appendFileSync("/tmp/log", "x".repeat(99_999)); response.end("yes"); } catch { response.end(); }')}`;
  expect(await search(program, test, "faults: { fullDisks: 1 }", "", 50)).toEqual(holds);
});

it("is violated by a test that sets process.exitCode", async () =>
  expect(await search(answers, `${call} process.exitCode = 1;`)).toEqual(says(1, "process.exitCode is 1")));

it("says that calls with operations were not checked without linearizable", async () =>
  expect(await search(answers, 'await sim.call("read", { kind: "read" }, () => get());')).toEqual(
    says(0, "the system has no field linearizable"),
  ));

it("cuts the power of a host whose program has finished", async () => {
  const program = 'import { writeFileSync } from "node:fs"; writeFileSync("/tmp/out", "done");';
  const test = `const { existsSync } = await import("node:fs");
    const { value } = await sim.call("job", () => sim.start("api").then(() => sim.exited("api")));
    await sim.healed();
    if (value.code === 0 && sim.output("api") === "") assert(sim.onDisk("api", () => existsSync("/tmp/out")));`;
  const { status, text } = await search(program, test, "faults: { powerLosses: 1 }", "manual: true", 100);
  expect([status, text]).toEqual([1, expect.stringMatching(/exits with 0.*loses power/)]);
});

it.each([
  'process.on("SIGTERM", () => process.exit(1)).kill(process.pid, "SIGTERM")',
  'process.kill(process.pid, "SIGTERM")',
  "setTimeout(() => process.exit(1), 5_000)",
])("is violated by an uncaught exception whose listener runs %s", async (shutdown) => {
  const program = `process.on("uncaughtException", () => ${shutdown}); ${server('response.end(); throw new Error("oops");')}`;
  expect(await search(program, call)).toEqual(says(1, "uncaught exception: oops"));
});

it.each([
  [29, 1],
  [31, 0],
])(
  "if a program exits with an error %i seconds after an exception that it has handled, the exit code is %i",
  async (seconds, status) => {
    const program = `process.on("uncaughtException", () => setTimeout(() => process.exit(1), ${seconds}_000));
    ${server('response.end(); throw new Error("oops");')}`;
    const test = `${call} await new Promise((done) => setTimeout(done, 60_000));`;
    expect((await search(program, test, "faults: {}", 'restart: "never"', 1)).status).toBe(status);
  },
);

it("lets concurrent calls of healed wait alike, and says that a later one has no faults before it", async () => {
  const test = `${call} await Promise.all([1, 2].map(() => sim.healed().then(() => get()))); await sim.healed();`;
  expect(await search(answers, test, "faults: { crashes: 1 }", "", 60)).toEqual(
    says(0, "faults after the first sim.healed"),
  );
});
