import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { quorate, scratchFolder } from "../e2e/cli/command.ts";

const cwd = scratchFolder();
afterAll(() => rmSync(cwd, { recursive: true }));

const server = (handler: string): string => `import { createServer } from "node:http";
let value = null;
createServer((request, response) => {
  ${handler}
}).listen(80);`;

/** Searches a system whose test is on line 6. */
const search = (program: string, test: string, fields = "faults: {}", host = "", runs = 12) => {
  writeFileSync(join(cwd, "api.mjs"), program);
  const text = `import assert from "node:assert";
import { specifications } from "quorate/check";
import { system } from "quorate/programs";
const get = async (path = "") => (await fetch("http://api/" + path)).text();
export default system({ hosts: { api: { run: "./api.mjs", ${host} } }, ${fields},
  async test(sim) { ${test} } });`;
  writeFileSync(join(cwd, "system.mjs"), text);
  const { status, stdout, stderr } = quorate(["run", "system.mjs", "--runs", `${runs}`, "--workers", "1"], { cwd });
  return { status, text: (stdout + stderr).replace(/\s+/g, " ") };
};

const answers = server('response.end("yes");');
const call = 'await sim.call("get", () => get());';
const says = (status: number, text: string) => ({ status, text: expect.stringContaining(text) });

it("holds for a correct program, and names the faults that it left out", () =>
  expect(search(answers, call)).toEqual(says(0, "faults without a budget: crashes, powerLosses")));

it("is violated by a call that never ends, and names its line", () =>
  expect(search(server(""), call)).toEqual(says(1, "get() does not end within 120 s (timeoutMs), at system.mjs:6")));

it("waits for a call that the test has not awaited", () =>
  expect(search(server(""), 'sim.call("get", () => get());')).toEqual(says(1, "get() does not end")));

it("is violated by a test that waits forever", () =>
  expect(search(answers, `${call} await new Promise(() => {});`)).toEqual(says(1, "neither ends nor makes a call")));

it("is violated by an assertion that fails inside a call", () =>
  expect(search(answers, 'await sim.call("get", async () => assert.equal(await get(), "no"));')).toEqual(
    says(1, "the test fails"),
  ));

const throwsLater = server('response.end("yes"); setTimeout(() => { throw new Error("late"); }, 50);');
const callAndWait = `${call} await new Promise((resolve) => setTimeout(resolve, 3_000)); await get();`;

it("is violated by an uncaught exception, and names its line", () =>
  expect(search(throwsLater, callAndWait)).toEqual(says(1, "uncaught exception: late, at api.mjs:4")));

it("restarts a program that may throw", () =>
  expect(search(throwsLater, callAndWait, "faults: {}", "mayThrow: true").status).toBe(0));

it("is undecided if no call succeeds, and says why the first one failed", () =>
  expect(search("", call)).toEqual(says(2, "get(), at system.mjs:6: fetch failed: connect ECONNREFUSED")));

it("is undecided if the test makes no call", () =>
  expect(search(answers, "await get();")).toEqual(says(2, "wrap its requests in sim.call")));

it("is undecided if a fault of the budget never strikes", () =>
  expect(search(answers, call, "faults: { damagedDisks: 1 }")).toEqual(says(2, "never injected: damaged disk")));

it("is undecided if the test names an unknown host, even if it catches the error", () =>
  expect(search(answers, `${call} try { sim.output("apy"); } catch {}`)).toEqual(says(2, 'Did you mean "api"?')));

it("draws no conclusion from a failure that does not repeat", () => {
  // Async ids go on counting from run to run.
  const leaks = `import { executionAsyncId } from "node:async_hooks";
    console.log(executionAsyncId()); throw new Error("odd");`;
  expect(search(leaks, call)).toEqual(says(2, "gave two different runs"));
});

it("finds a register that forgets its value in a crash not linearizable", () => {
  const register = server(`if (request.url !== "/") value = request.url.slice(1);
  response.end(JSON.stringify(value));`);
  const test = `for (const value of ["a", "b", "c"]) {
    await sim.call("write", { kind: "write", value }, async () => void (await get(value)));
    await new Promise((resolve) => setTimeout(resolve, 500));
    await sim.call("read", { kind: "read" }, async () => JSON.parse(await get())); }`;
  const checked = "linearizable: specifications.register(), faults: { durationMsMax: 100,";
  expect(search(register, test, `${checked} pauses: 1 }`).status).toBe(0);
  expect(search(register, test, `${checked} crashes: 2 }`, "", 100)).toEqual(says(1, "is killed"));
});
