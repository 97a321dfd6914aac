// What a search finds through the faults of the network and the kernel. like-linux has the exact outcomes.
import { expect, it } from "vitest";
import { sharedWorker } from "./shared-worker.ts";

// Shrinking would take most of the time.
const searchFiles = sharedWorker(0);

const search = (program: string, faults: string, test: string, runs: number) => {
  const imports = `import assert from "node:assert/strict"; import http from "node:http"; import net from "node:net";
    import { once } from "node:events"; import { setTimeout as sleep } from "node:timers/promises";`;
  const system = `${imports} import { system } from "quorate/programs";
    export default system({ hosts: { api: { run: "./main.mjs" } }, ${faults} async test(sim) { ${test} } });`;
  return searchFiles({ "main.mjs": imports + program, "system.mjs": system }, runs);
};

const says = (status: number, text = "") => ({ status, text: expect.stringContaining(text) });

const answers = 'http.createServer((_, response) => response.end("ok")).listen(80);';
const echoes = 'net.createServer((socket) => socket.on("error", () => {}).pipe(socket)).listen(80);';

/** If the power fails between a request and its reply, the client would wait forever. */
const echo = 'sim.call("echo", () => (socket.write("a"), Promise.race([once(socket, "data"), sleep(20_000)])))';

/** The remedy of Node's documentation is to retry if a reused socket is reset. */
const getsOften = (retries: boolean): string => `const agent = new http.Agent({ keepAlive: true });
  const get = () => new Promise((resolve, reject) => {
    const request = http.get("http://api/", { agent }, (response) => response.resume().on("close", resolve));
    request.on("error", (error) => (${retries} && request.reusedSocket ? resolve(get()) : reject(error)));
  });
  for (let left = 10; left > 0; left--) {
    const { reason } = await sim.call("get", get);
    assert(reason === undefined, "a healthy server hangs up");
    await sleep(sim.draw(5_000));
  }`;

it("finds with random waits that a request meets the server's closing of an idle connection", async () => {
  const faults = "faults: { delays: 1 },";
  expect(await search(answers, faults, getsOften(false), 100)).toEqual(says(1, "a healthy server hangs up"));
  expect(await search(answers, faults, getsOften(true), 20)).toEqual(says(0));
});

it("no fault strikes before the first call", async () => {
  const test = `for (let left = 5; left > 0; left--) await fetch("http://api/");
    assert.deepEqual(sim.faults(), []);
    await sim.call("get", () => fetch("http://api/").catch(() => {}));`;
  expect(await search(answers, "faults: { crashes: 9, resets: 9 },", test, 12)).toEqual(says(0));
});

it("data takes 0.2 to 5 ms", async () => {
  const program =
    'net.createServer((socket) => socket.on("data", () => socket.write(String(process.hrtime.bigint())))).listen(80);';
  const test = `const socket = net.connect(80, "api"); await once(socket, "connect");
    const delaysMs = [];
    for (let left = 200; left > 0; left--) {
      const sentNs = process.hrtime.bigint();
      socket.write("a");
      delaysMs.push(Number(BigInt(String(await once(socket, "data"))) - sentNs) / 1e6);
    }
    await sim.call("range", () => Math.min(...delaysMs).toFixed(1) + " to " + Math.max(...delaysMs).toFixed(0));`;
  expect(await search(program, "faults: {},", test, 1)).toEqual(says(0, 'range: "0.2 to 5"'));
});

it("some runs split a small write, and some have small buffers, without any budget", async () => {
  const test = `const socket = net.connect(80, "api"); await once(socket, "connect");
    let isWhole = true;
    for (let left = 10; left > 0 && isWhole; left--) isWhole = (socket.write("abcdef"), String(await once(socket, "data")) === "abcdef");
    await sim.call("whole", () => isWhole);
    socket.pause().write(Buffer.alloc(1e6));
    await sleep(1_000);
    await sim.call("flushed", () => socket.writableLength === 0);`;
  const { text } = await search(echoes, "faults: {},", test, 12);
  expect(text).toMatch(
    /whole: (?:true ×\d+, false|false ×\d+, true) ×\d+ flushed: (?:true ×\d+, false|false ×\d+, true)/,
  );
});

it("a partition cuts one direction or both", async () => {
  const program = `net.createServer((socket) => setInterval(() => socket.write("a"), 50)).listen(80);`;
  const test = `net.connect(80, "api").resume(); await sim.call("wait", () => sleep(500));`;
  const { text } = await search(program, "faults: { partitions: 3 },", test, 20);
  expect(text).toMatch(/(?=.*full partition \d)(?=.*one-way partition \d)/);
});

it("the waits of a test are exact, also while faults are on", async () => {
  const test = `await sim.call("begin", () => {});
    const startMs = performance.now();
    await sleep(4_900);
    assert(performance.now() - startMs < 4_900.1);`;
  expect(await search("setInterval(() => {}, 7);", "faults: {},", test, 3)).toEqual(says(0));
});

it.each(["gapMs > 0", "gapMs < 0"])("some delays end within half a millisecond of a timer, with %s", async (side) => {
  const program = `net.createServer((socket) => {
    const dueMs = performance.now() + 7_000;
    setTimeout(() => {}, 7_000);
    socket.on("data", () => {
      const gapMs = performance.now() - dueMs;
      assert(!(${side} && Math.abs(gapMs) < 0.5), "at the timer");
    });
  }).listen(80);`;
  const test = 'await sim.call("send", () => (net.connect(80, "api").write("a"), sleep(20_000)));';
  expect(await search(program, "faults: { delays: 1 },", test, 200)).toEqual(says(1, "at the timer"));
});

it("no delay that is aimed at a timer lasts longer than durationMsMax", async () => {
  const test = `const socket = net.connect(80, "api"); const startMs = performance.now();
    await sim.call("echo", () => once(socket.end("a"), "data"));
    assert(performance.now() - startMs < 200);`;
  const faults = "faults: { delays: 1, durationMsMax: 100 },";
  expect(await search(`${echoes} setInterval(() => {}, 2_000);`, faults, test, 30)).toEqual(says(0));
});

it("a machine that loses power just as data arrives sends no reset", async () => {
  const test = `const socket = net.connect(80, "api"); await once(socket, "connect");
    for (let left = 4; left > 0; left--) {
      const { reason } = await ${echo};
      if (reason) return assert(sim.faults().every(({ isOver }) => isOver));
    }`;
  expect(await search(echoes, "faults: { powerLosses: 1 },", test, 20)).toEqual(says(0));
});

it("a reply that has left a machine still arrives after its power loss", async () => {
  const test = `const socket = net.connect(80, "api"); await once(socket, "connect");
    const { value } = await ${echo};
    assert(!value || sim.faults().every(({ isOver }) => isOver), "answered by a machine that is off");`;
  expect(await search(echoes, "faults: { powerLosses: 1 },", test, 50)).toEqual(says(1, "a machine that is off"));
});

/** Goes on only in a run whose program is paused for some more time. */
const whilePaused = `await sim.call("get", () => fetch("http://api/", { signal: AbortSignal.timeout(100) }));
  const isPaused = () => sim.faults().some(({ isOver }) => !isOver);
  if (!isPaused()) return;`;

it("only SIGKILL ends a paused process", async () => {
  const stops = (signal: string): string => `${whilePaused} await sim.stop("api", "${signal}"); assert(!isPaused());`;
  expect(await search(answers, "faults: { pauses: 1 },", stops("SIGTERM"), 15)).toEqual(says(0));
  expect(await search(answers, "faults: { pauses: 1 },", stops("SIGKILL"), 15)).toEqual(says(1, "SIGKILL"));
});

it("names the backlog as not tried if a paused process has more connections waiting than Linux keeps", async () => {
  const test = `${whilePaused} for (let left = 520; left > 0; left--) net.connect(80, "api"); await sleep(10);`;
  expect(await search(answers, "faults: { pauses: 1 },", test, 10)).toEqual(says(0, "the backlog of listen"));
});

it("tells in the story that a connection has timed out", async () => {
  const test = `const socket = net.connect({ host: "api", port: 80, keepAlive: true, keepAliveInitialDelay: 1_000 });
    await ${echo}; await sim.healed();`;
  expect(await search(echoes, "faults: { partitions: 1, durationMsMax: 60_000 },", test, 50)).toEqual(
    says(1, "the connection with api times out"),
  );
});
