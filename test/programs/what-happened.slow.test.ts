import { expect, it } from "vitest";
import { sharedWorker } from "./shared-worker.ts";

const searchFiles = sharedWorker(1);

const server = (handler: string): string => `import { createServer, get } from "node:http";
createServer(async (request, response) => { ${handler} }).listen(80);`;

/** Searches a system of `api` and `back`, whose test is on line 5. */
const search = (api: string, back: string, test: string, faults = "{ resets: 1 }", runs = 12) => {
  const system = `import assert from "node:assert";
import { system } from "quorate/programs";
const buy = () => fetch("http://api/");
export default system({ hosts: { back: { run: "./back.mjs" }, api: { run: "./api.mjs" } }, faults: ${faults},
  async test(sim) { ${test} } });`;
  return searchFiles({ "api.mjs": api, "back.mjs": back, "system.mjs": system }, runs);
};

const asking = (url: string): string =>
  server(`response.writeHead(await fetch("${url}").then(() => 200, () => 503)).end();`);
const [api, back] = [asking("http://back/"), server('response.writeHead(request.url === "/" ? 200 : 404).end();')];
const call = 'await sim.call("buy", buy);';
const check = "await sim.healed(); assert((await buy()).status);";
const says = (status: number, text: string) => ({ status, text: expect.stringContaining(text) });

it("has only the outcomes of the calls to say about a sound test", async () =>
  expect((await search(api, back, call + check)).text).toMatch(
    /^system.mjs ✔ Test[^✔]*✔[^✔]*✔ Termination of calls: no violation in 12 random runs buy: status .*200 ×\d+/,
  ));

it("names the wrong port, and the status that every call gets", async () => {
  const { status, text } = await search(asking("http://back:8080/"), back, call + check);
  expect([status, text]).toEqual([0, expect.stringContaining("Ports that never accept a connection: back:8080")]);
  expect(text).toMatch(/Hosts that never accept a connection: back .*buy: status 503 ×\d/);
  expect(text).toContain("fetch failed: ECONNRESET ×");
});

it("names a wrong path that no call sees", async () =>
  expect(await search(asking("http://back/chrage"), back, call + check)).toEqual(
    says(0, "Requests that only get error statuses: GET back/chrage → 404"),
  ));

it("names the error of a reply that doesn't parse", async () => {
  const gateway =
    server(`get("http://back/", (reply) => reply.on("data", (data) => response.write(data)).on("close", () => response.end()))
    .on("error", () => response.headersSent || response.end("{}"));`);
  const slow = server(`response.write('{"items":[1,'); setTimeout(() => response.end("2]}"), 20);`);
  const test = 'for (const _ of "abc") await sim.call("list", async () => (await buy()).json());';
  const { status, text } = await search(gateway, slow, test, '{ resets: 2, hosts: ["back"] }', 15);
  expect([status, text]).toEqual([0, expect.stringMatching(/list: \{ items: \[ 1, 2 \] \} ×\d+.*SyntaxError: /)]);
});

it.each([
  ['sim.call("buy", buy);', "Pending when the test returns: buy()"],
  [`${call} sim.healed();`, "Pending when the test returns: sim.healed()"],
  [`${call} await sim.healed();`, "No call or request follows the end of the faults"],
  ['await sim.call("buy", () => 1); await buy().catch(() => {});', "No fault strikes during a call"],
])("remarks on the test %s", async (test, remark) => expect(await search(api, back, test)).toEqual(says(0, remark)));

it.each([
  ["return false;", "The test returns a result that nobody reads: false"],
  ['console.assert(false, "twice");', "An assertion of the test fails, but is only printed: Assertion failed: twice"],
  ['await fetch("http://back/x");', "GET back/x: 404 ×"],
])("shows what becomes of `%s`", async (end, text) =>
  expect(await search(api, back, `${call} ${check} ${end}`, "{}", 3)).toEqual(says(0, text)),
);

it("counts each reply to a check, however it is written and split, and none to a call", async () => {
  const slow = server('response.write("o"); setTimeout(() => response.end("k"), 20);');
  const test = `for (const _ of [1, 2]) await sim.call("buy", async () => (await buy()).text());
    await sim.healed(); assert(await (await fetch("http://api/sum?of=bob")).text());`;
  expect(await search(slow, back, test, "{}", 30)).toEqual(
    says(0, 'buy: "ok" ×60 GET api/sum?of=bob: 200 "ok" ×30 Not tried'),
  );
});

it("names a wrong version of an API, also behind early hints", async () => {
  const hinting = server(`response.writeEarlyHints({ link: "</a>; rel=preload" });
    response.writeHead(request.url === "/v1" ? 200 : 404).end();`);
  const test = `const { get } = await import("node:http");
    for (const path of ["v1", "v2"]) await sim.call(path, () => new Promise((done) => get("http://api/" + path, done)));`;
  expect(await search(hinting, back, test, "{}", 1)).toEqual(says(0, "only get error statuses: GET api/v2 → 404"));
});

it("shows writes of one file that overlap", async () => {
  const saving = `import { writeFileSync } from "node:fs"; import { writeFile } from "node:fs/promises";
    writeFileSync("/tmp/db", "old");
    ${server('await Promise.all(["long", "s"].map((text) => writeFile("/tmp/db", text))); response.end();')}`;
  const { text } = await search(saving, back, `${call} assert.fail("mixed");`, "{}", 1);
  expect(text.replace(/[│ ]+/g, " ")).toMatch(
    /truncate db, truncate db during another write of it, (?=.*\(4 bytes\))(?=.*\(1 byte\))/,
  );
});

it("shows the changes of names on a disk, and an uncaught exception of the test", async () => {
  const locking = `import { mkdirSync } from "node:fs";
    ${server('try { mkdirSync("/tmp/lock"); for (const n of "abcde") mkdirSync("/tmp/" + n); } catch {} console.log("cause"); response.end();')}`;
  const test = `${call} ${call} setImmediate(() => assert.fail("late"));`;
  const { text } = await search(locking, back, test, "{}", 1);
  expect(text).toMatch(
    /The test has an uncaught exception: late.*mkdir lock, .*more calls.*> cause.*mkdir lock fails: EEXIST/,
  );
});

it("names a program that exits, unless the test has stopped it", async () => {
  expect(await search(api, "", call, "{}", 1)).toEqual(says(0, "Programs that exit by themselves: back (code 0)"));
  const stoppable = `${back} process.on("SIGTERM", () => process.exit(0));`;
  const { status, text } = await search(api, stoppable, `${call} await sim.stop("back");`, "{}", 1);
  expect([status, text]).toEqual([0, expect.not.stringContaining("exit by themselves")]);
});

it("makes no remark beside a violation", async () => {
  const remark = "No fault is injected";
  expect(await search(api, back, call, "{}", 1)).toEqual(says(0, remark));
  const { status, text } = await search(api, back, `${call} if (sim.draw(4) === 3) process.exitCode = 1;`, "{}");
  expect([status, text]).toEqual([1, expect.stringContaining("buy: status 200 ×")]);
  expect(text).not.toContain(remark);
});

it("counts a status of 400 as an error, and one of 399 as none", async () => {
  const echoing = server("response.writeHead(Number(request.url.slice(2))).end();");
  const test = 'for (const path of ["a399", "b400"]) await sim.call("get", () => fetch("http://api/" + path));';
  expect(await search(echoing, back, test, "{}", 1)).toEqual(says(0, "error statuses: GET api/b400 → 400 No"));
});

it("doesn't count a host's connection to itself as one that it accepts", async () => {
  const lonely = `${back} get("http://back/");`;
  expect(await search(back, lonely, call, "{}", 1)).toEqual(says(0, "Hosts that never accept a connection: back "));
});

it("shows renames, links, removals and exclusive creations, and who opens a file during its write", async () => {
  const publishing = `import fs from "node:fs";
    ${server(`if (request.url === "/a") {
        fs.closeSync(fs.openSync("/tmp/data.tmp", "wx")); fs.renameSync("/tmp/data.tmp", "/tmp/data");
        fs.linkSync("/tmp/data", "/tmp/copy");
      } else { fs.unlinkSync("/tmp/copy"); const file = fs.openSync("/tmp/new", "w"); fs.readFileSync("/tmp/new"); fs.writeSync(file, "ab"); fs.closeSync(file); }
      response.end();`)}`;
  const test = `await sim.call("a", () => fetch("http://api/a")); ${call} assert.fail();`;
  const { text } = await search(publishing, back, test, "{}", 1);
  expect(text.replace(/[│ ]+/g, " ")).toMatch(
    /create data.tmp, .*rename data.tmp to data, link data to copy.*unlink copy, create new, open new \(0 bytes\) during a write of it, write new \(2 bytes\)/,
  );
});

it("gives a refusal once", async () => {
  const { status, text } = await search(api, back, `${call} sim.output("apy");`, "{}", 1);
  expect([status, text.split("Did you mean").length - 1]).toEqual([2, 1]);
});

it("shows the pieces of a stream, and the close that cuts it", async () => {
  const feed = server(`for (const ms of [0, 100]) setTimeout(() => response.write("data: order-7\\n\\n"), ms);
    setTimeout(() => request.socket.destroy(), 200);`);
  const test = 'await sim.call("listen", async () => (await buy()).text()); assert.fail("twice");';
  expect((await search(feed, back, test, "{}", 1)).text).toMatch(/order-7.*unfinished.*order-7.*closes the connection/);
});

it("shows the close that cuts a large write in another protocol", async () => {
  const cutting = `import { createServer } from "node:net";
    createServer((socket) => { socket.write("x".repeat(6e6)); socket.destroy(); }).listen(80);`;
  const test = `const socket = (await import("node:net")).connect(80, "api").resume();
    await sim.call("get", () => new Promise((done) => socket.on("close", done))); assert.fail("short");`;
  const { text } = await search(cutting, back, test, "{}", 1);
  expect(text).toMatch(/closes the connection [\d,]+ bytes.*unfinished: "xxx/);
});

it("prints the stack of an exception, with its packages", async () => {
  const { status, text } = await searchFiles(
    {
      "node_modules/prices/index.js": 'exports.parse = function parse() { throw new Error("boom"); };',
      "api.cjs": 'setTimeout(function charge() { require("prices").parse(); }, 10);',
      "system.mjs": `import { system } from "quorate/programs";
        export default system({ hosts: { api: { run: "./api.cjs" } }, faults: {}, test() {} });`,
    },
    1,
  );
  expect([status, text]).toEqual([
    1,
    expect.stringMatching(/at \S*parse \(prices\/index.js:1:\d+\) at \S*charge \(api.cjs:1:/),
  ]);
});

it("prints at most six frames of a stack", async () => {
  const test = "const nest = (left) => (left > 0 ? nest(left - 1) : assert.fail()); nest(8);";
  expect((await search(back, back, test, "{}", 1)).text.match(/at nest \(/g)).toHaveLength(6);
});
