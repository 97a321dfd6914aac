import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { assertHolds } from "quorate/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parseReplay, replayString } from "../../../src/tools/simulator/index.ts";
import { warningsOf } from "../../support/warnings-of.ts";
import { type Finished, isOneSentence, quorate, quorateHere, scratchFolder, startQuorate } from "./command.ts";

// The scenario files are written outside the repository, with no package.json above them.
const folder = scratchFolder();
const root = fileURLToPath(new URL("../../..", import.meta.url));

const source = (body: string, before = ""): string => `
import { type AnyScenario, integer, type Links, type Module, network, property, scenario, stack } from "quorate";
import { majorityOf } from "quorate/model";
import { greeting } from "./words.ts";
${before}
interface Ping {
  provides: { requests: { ping: () => void }; indications: { pong: (text: string) => void } };
  uses: { links: Links<string> };
  state: { count: number };
}
const ping: Module<Ping> = {
  name: "ping",
  source: "a test",
  init: () => ({ count: 0 }),
  upon: {
    request: { ping: (_s, io) => io.links.send(majorityOf(1), greeting) },
    links: { deliver: (s, io, _from, text) => { ${body}; io.up.pong(text); } },
  },
};
export const pingScenario: AnyScenario = scenario({
  id: "my/ping",
  title: "A ping",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: { n: integer("processes", 2, 2, 3) },
  setup: ({ n }) => ({
    processes: Array.from({ length: n }, (_, i) => ({ name: \`p\${i + 1}\`, stack: stack(ping, { links: network() }) })),
    workload: () => [{ node: 0, calls: [{ request: "ping", args: [] }] }],
    properties: [property({
      id: "PING", kind: "safety", text: "Every pong says hello.",
      init: () => ({}),
      on: (_s, event, report) => {
        if (event.kind !== "indication") return;
        report.premise();
        if (event.args[0] !== "hello") report.violated(\`it says \${String(event.args[0])}\`, event.event);
      },
    })],
  }),
});
`;

let files = 0;
const save = (text: string): string => {
  const path = join(folder, `protocol-${++files}.ts`);
  writeFileSync(path, text);
  return path;
};
const run = (path: string, ...flags: readonly string[]): Promise<Finished> =>
  quorateHere(["run", path, "--runs", "20", "--step-seconds", "4", ...flags]);

beforeAll(() => writeFileSync(join(folder, "words.ts"), 'export const greeting: string = "hello";\n'));
afterAll(() => rmSync(folder, { recursive: true }));

describe("a protocol file outside the repository", () => {
  it("a protocol file can import from quorate and from a sibling file", () => {
    const { status, stdout, stderr } = quorate(["run", save(source("")), "--runs", "20"], { cwd: folder });
    expect(stderr).toBe("");
    expect(stdout).toMatch(/^my\/ping[\s\S]*✔ .*PING\): no violation in 20 random runs/);
    expect(status).toBe(0);
  });

  it("a small protocol gets an exact verdict from --exhaustive", async () => {
    const { status, stdout } = await quorateHere(["run", save(source("")), "--exhaustive"]);
    expect(stdout).toMatch(/✔ .*PING\): holds in all \d+ runs?/);
    expect(status).toBe(0);
  });

  it("the verdict is undecided, with exit code 2, if the property was never checked", async () => {
    const { status, stdout } = await run(save(source("return")));
    expect(stdout).toMatch(/\? .*PING\): undecided, no case in 20 random runs/);
    expect(status).toBe(2);
  });

  it("run, explore and assertHolds say what happened, and that a property may be unable to fail", async () => {
    const text = source("").replace('event.args[0] !== "hello"', "false");
    const path = save(text.replace("request: {", "timer: { retry() {} }, request: {"));
    const lines = /PING may be unable to fail.*Never ran: timer.retry of ping/s;
    const random = await run(path, "--verbose");
    expect(random).toMatchObject({ status: 0, stdout: expect.stringMatching(lines) });
    expect(random.stdout).toMatch(/Requests only at p1.\s+Handled: .*Indicated: pong ×/s);
    expect(await run(path, "--strict")).toMatchObject({ status: 2, stdout: expect.stringMatching(lines) });
    const explored = await quorateHere(["explore", path]);
    expect(explored).toMatchObject({ status: 0, stdout: expect.stringMatching(lines) });
    expect(explored.stdout).not.toContain("Handled");
    const warnings = await warningsOf(async () => assertHolds(pathToFileURL(path), { runs: 20 }));
    expect(warnings[0]).toMatchObject({ code: "QUORATE_REMARK", message: expect.stringContaining("unable to fail") });
  });

  it("the matrix says that a property was never checked", async () => {
    const { stdout } = await quorateHere(["matrix", save(source("return")), "--no-cache"]);
    expect(stdout).toMatch(/claimed model .*PING never checked in/);
  });

  it("mutating a sent message is reported with its line in every kind of search", async () => {
    const list = `
const list: Module<{
  provides: { requests: { ping: () => void }; indications: { pong: (text: string) => void } };
  uses: { links: Links<string[]> };
  state: { sent: string[] };
}> = {
  name: "list", source: "a test", init: () => ({ sent: [] }),
  upon: {
    request: { ping: (s, io) => {
      s.sent.push("hello"); // changes it
      if (s.sent.length === 1) io.links.send(1, s.sent);
    } },
    links: { deliver: (_s, io, _from, text) => io.up.pong(text.join()) },
  },
};`;
    const path = save(
      source("", list)
        .replace("stack(ping,", "stack(list,")
        .replace('{ request: "ping", args: [] }', '{ request: "ping", args: [] }, { request: "ping", args: [] }'),
    );
    const line =
      readFileSync(path, "utf8")
        .split("\n")
        .findIndex((text) => text.includes("// changes it")) + 1;
    for (const args of [
      ["run", path, "--runs", "1"],
      ["run", path, "--exhaustive"],
      ["explore", path],
    ]) {
      const { status, stdout } = await quorateHere(args);
      expect(stdout.replaceAll("\n", " ")).toContain(
        `(protocol-${files}.ts:${line}): what was sent, written or indicated`,
      );
      expect(stdout).toMatch(/\? .*PING\): undecided/);
      expect(stdout).toMatch(new RegExp(`quorate replay q1:\\S+ ${path}\\n`));
      expect(status).toBe(1);
    }
  });

  it("the verdict is undecided, not violated, if checking a property times out", async () => {
    const slow = source("").replace("init: () => ({}),", "init: () => ({}), end: () => { for (;;); },");
    const { status, stdout } = await quorateHere(["run", save(slow), "--runs", "20", "--step-seconds", "1"]);
    expect(stdout).toMatch(
      /\? .*PING\): undecided[\s\S]*undecided: checking the history of one run took more than 1 s/,
    );
    expect(stdout).not.toMatch(/protocol|handler/);
    expect(status).toBe(2);
  });

  it("a state search is undecided if the workloads cannot be enumerated in time", async () => {
    const args = 'args: [], afterMs: Array.from({ length: 100 }, () => draw.below("pause", 100))[0]';
    const many = source("").replace("workload: ()", "workload: (draw)").replace("args: []", args);
    const { status, stdout } = await quorateHere(["explore", save(many), "--seconds", "0.2"]);
    expect(stdout).toMatch(/\? .*PING\): undecided[\s\S]*workloads/);
    expect(stdout).not.toMatch(/A handler (?:threw|went wrong)/);
    expect(status).toBe(2);
  });

  it.each([
    [
      "an indication that a call waits for",
      "args: []",
      'args: [], until: ["pung"]',
      /waits until \["pung"\].*indications seen are pong/,
    ],
    ["a table of handlers", "links: {", "linsk: {", /handlers for "linsk".*Did you mean "links"/],
  ])("a file is refused with a suggestion if it misspells %s", async (_what, right, wrong, sentence) => {
    const { status, stderr } = await run(save(source("").replace(right, wrong)));
    expect(stderr).toMatch(sentence);
    expect(status).toBe(64);
  });

  it("saves its violation as test steps with --save-test", async () => {
    const path = join(folder, "saved.json");
    await run(save(source('return io.up.pong("bye")')), "--save-test", path);
    expect(JSON.parse(readFileSync(path, "utf8"))).toMatchObject({
      scenario: "my/ping",
      property: "PING",
      steps: [{ step: "call" }, { step: "receive" }],
    });
  });

  it("replays a string that was created through the API", async () => {
    const path = save(source('return io.up.pong("bye")'));
    const [ofTheFile] = (await run(path)).stdout.match(/q1:\S+/)!;
    // A string from the API has the scenario's id, but neither the file's hash nor the code version.
    const ofTheProgram = replayString({ ...parseReplay(ofTheFile), scenario: "my/ping", code: "unknown" });
    const { status, stdout } = await quorateHere(["replay", ofTheProgram, path]);
    expect(stdout).toMatch(/✘ .*PING\): violated/);
    expect(status).toBe(1);
    expect((await quorateHere(["replay", ofTheProgram])).stderr).toContain("pass its path too");
  });

  it("the verdict is undecided if a declared fault was never injected", async () => {
    const late = 'plan: [{ kind: "leap-second", at: 500_000 }],\n    workload:';
    const { status, stdout } = await run(save(source("").replace("workload:", late)));
    expect(stdout).toMatch(/\? .*PING\): undecided[\s\S]*faults that were never injected: leap-second/);
    expect(status).toBe(2);
  });

  it("a run replays only while its file is unchanged, unless --anyway is given", async () => {
    const path = save(source("text = 'bye'"));
    const { status, stdout } = await run(path);
    expect(status).toBe(1);
    expect(stdout).toMatch(/PING is violated\.\nIt says bye\./);
    const [, string] = /replay (q1:\S+)/.exec(stdout) ?? [];
    expect((await quorateHere(["replay", string!, path])).status).toBe(1);
    expect((await quorateHere(["replay", string!])).stderr).toMatch(/pass its path too/);
    writeFileSync(path, source("text = 'bye now'"));
    const changed = await quorateHere(["replay", string!, path]);
    expect(changed.status).toBe(64);
    expect(changed.stderr).toMatch(/has changed since this run.*--anyway/);
    expect((await quorateHere(["replay", string!, path, "--anyway"])).stdout).toMatch(/It says bye now\./);
  });

  it.each([
    ["Math.random()", /Math\.random is not available in protocols: draw with io\.random\(name, below\)/],
    ["Date.now()", /Date is not available in protocols: .*io\.clock\("monotonic"\)/],
    ["new Date()", /Date is not available in protocols/],
    ["Temporal.Now.instant()", /Temporal\.Now\.instant is not available in protocols: .*io\.clock/],
    ["performance.now()", /performance\.now is not available in protocols: .*io\.clock/],
    ["crypto.randomUUID()", /crypto\.randomUUID is not available in protocols: draw with io\.random/],
    ["setTimeout(() => {}, 1)", /setTimeout is not available in protocols: .*io\.timers/],
    ["queueMicrotask(() => {})", /queueMicrotask is not available in protocols/],
    ["fetch('http://localhost')", /fetch is not available in protocols: .*ports/],
    ["throw new Error('boom')", /throws: boom/],
  ])("%s in a handler is reported as a protocol violation, without a stack trace", async (body, sentence) => {
    const { status, stdout, stderr } = await run(save(source(body)));
    expect(status).toBe(1);
    expect(stderr).toBe("");
    expect(stdout).toMatch(/✘ protocol: violated/);
    expect(stdout.replaceAll("\n", " ")).toMatch(sentence);
  });

  it("reports the setup values that a swarm run drew", async () => {
    const swarm = 'swarm: (draw) => ({ windowMs: draw.between("window", 300, 400) }), processes: Array';
    const path = save(source("text = 'bye'").replace("processes: Array", swarm));
    const { stdout } = await run(path);
    const [, window] = /Here it chose: window = (\d+)\.\n/.exec(stdout) ?? [];
    expect(Number(window)).toBeGreaterThanOrEqual(300);
    const [, replay] = /replay (q1:\S+)/.exec(stdout) ?? [];
    const again = await quorateHere(["replay", replay!, path, "--json"]);
    const { verdicts } = JSON.parse(again.stdout) as { verdicts: readonly object[] };
    expect(verdicts[0]).toMatchObject({ property: "PING", drawn: { window: Number(window) } });
  });

  it("reports a handler that loops forever as a violation, with a replay string", async () => {
    const path = save(source("while (true) {}"));
    const { status, stdout } = await run(path, "--step-seconds", "2");
    expect(status).toBe(1);
    expect(stdout).toMatch(/✘ protocol: violated/);
    expect(stdout.replaceAll("\n", " ")).toMatch(
      /A step does not end in the run of seed 1: a handler loops forever at protocol-\d+\.ts:\d+/,
    );
    const [, string] = /replay (q1:\S+)/.exec(stdout) ?? [];
    expect((await quorateHere(["replay", string!, path, "--step-seconds", "2"])).status).toBe(1);
  });

  it("a violation that was found before a handler looped is reported too, with its run", async () => {
    const path = save(
      source('const roll = io.random("roll", 20); if (roll === 7) for (;;); if (roll % 2 === 1) text = "bye"'),
    );
    const { status, stdout } = await run(path, "--runs", "1000", "--step-seconds", "2");
    expect(status).toBe(1);
    expect(stdout).toMatch(/✘ .*PING\): violated/);
    expect(stdout).toMatch(/PING is violated\.\nIt says bye\.[\s\S]* p2\n[\s\S]*replay q1:/);
    expect(stdout).toMatch(/A step does not end[\s\S]*: a handler loops forever at protocol-\d+\.ts:\d+/);
  });

  it("keeps the verdicts and the hash if Ctrl-C comes in a long run of shrinking", async () => {
    // The only run of the campaign delivers one message, so the second delivery belongs to shrinking.
    const body = 'text = "bye"; if (++seen.deliveries === 2) { console.log("stuck"); for (;;); }';
    const path = save(source(body, "const seen = { deliveries: 0 };"));
    const { child, finished } = startQuorate(["run", path, "--runs", "1", "--workers", "1", "--step-seconds", "600"]);
    child.stderr!.on("data", (chunk: Buffer) => {
      if (!child.killed && chunk.includes("stuck")) child.kill("SIGINT");
    });
    const { status, stdout } = await finished;
    expect(status).toBe(1);
    const { hash } = JSON.parse((await run(save(source('text = "bye"')), "--runs", "1", "--json")).stdout) as {
      hash: string;
    };
    expect(stdout).toContain(`hash ${hash}`);
    expect(stdout).toMatch(/PING\): violated\n[\s\S]*It says bye\.[\s\S]*replay q1:[\s\S]*Shrinking was interrupted/);
    expect(stdout).not.toMatch(/minimal|undecided|600\.0 s/);
  });

  it("sends the protocol's console output to stderr, from every run", () => {
    const path = save(source("console.log('hello from inside')"));
    const { stdout, stderr } = quorate(["run", path, "--runs", "20", "--json"]);
    expect(stderr.match(/hello from inside/g)!.length).toBeGreaterThanOrEqual(10);
    expect(JSON.parse(stdout)).toMatchObject({ scenario: "my/ping", runs: 20 });
  });

  it.each([
    ["calls Math.random while loading", "export const x = Math.random();", /cannot be loaded: Math\.random/],
    [
      "uses randomness from node:crypto",
      source("", 'import { randomUUID } from "node:crypto"; randomUUID();'),
      /randomUUID/,
    ],
    ["loops forever while loading", "while (true) {}", /did not load within 5 s/],
    ["is not valid TypeScript", "export const a: number = ;", /cannot be loaded/],
    ["imports a missing file", 'import "./nothing.ts";', /cannot be loaded: Cannot find module/],
    ["exports no scenario", "export const a = 1;", /exports no scenario: write/],
    ["ends the process", source("process.exit(3)"), /a scenario must not end the process/],
    [
      "has a workload that throws",
      source("").replace("() => [{ node", "() => [Math.random(), { node"),
      /does not run: Math\.random/,
    ],
    [
      "states no property",
      source("").replace(/properties: \[property[\s\S]*\}\)\],/, "properties: [],"),
      /states no property: add/,
    ],
    [
      "has a setup that forgets to return its processes",
      source("").replace("processes:", "nodes:"),
      /^quorate: scenario \S*protocol-\d+\.ts: `processes` of its setup must be a list/,
    ],
    [
      "has an invalid parameter",
      source("").replace('integer("processes", 2, 2, 3)', "2"),
      /parameter n must be created with integer/,
    ],
    [
      "calls a nonexistent process",
      source("").replace("{ node: 0,", "{ node: 4,"),
      /calls process 4, but the highest id is 1/,
    ],
    [
      "has an incomplete scenario",
      "export const scenario = { id: 'a', setup: () => ({}) };",
      /incomplete: model must be/,
    ],
  ])("a file that %s is refused in one sentence, with exit code 64", async (_what, text, sentence) => {
    const finished = await run(save(text));
    expect(finished.stderr).toMatch(sentence);
    expect(isOneSentence(finished)).toBe(true);
    expect(finished.status).toBe(64);
  });

  it("a file may load for longer than --step-seconds", async () => {
    // The limit counts system time too, and this loop spends most of its time there.
    const wait = `const usedMicros = () => { const { user, system } = process.cpuUsage(); return user + system; };
      for (const end = usedMicros() + 1_500_000; usedMicros() < end; );`;
    expect(await run(save(source("", wait)), "--step-seconds", "1")).toMatchObject({ status: 0, stderr: "" });
  });

  it("a file is refused with a list of supported extensions if it is not a module", async () => {
    const path = join(folder, "settings.json");
    writeFileSync(path, "{}");
    const finished = await run(path);
    expect(finished.stderr).toMatch(
      /settings\.json is not a module: give the path of a \.ts, \.mts, \.js or \.mjs file/,
    );
    expect(isOneSentence(finished)).toBe(true);
    expect(finished.status).toBe(64);
  });

  it("a file that exports several scenarios needs #NAME", async () => {
    const path = save(source("").concat("export const other: AnyScenario = pingScenario;\n"));
    expect((await run(path)).stderr).toMatch(
      /exports several scenarios: add #NAME to the path, one of other, pingScenario/,
    );
    expect((await run(`${path}#other`)).status).toBe(0);
  });
});

describe("a file in place of a scenario id", () => {
  it("quorate lab describes a scenario file", async () => {
    const path = save(source(""));
    const { status, stdout } = await quorateHere(["lab", path]);
    expect(stdout).toMatch(
      /^A ping\nmy\/ping\n[\s\S]*Holds in the system model\n {2}network reliable, nodes crash-stop, timing asynchronous\n/,
    );
    expect(stdout).toMatch(/Run it\n {2}npx quorate run \S+protocol-\d+\.ts\n/);
    expect(stdout).toMatch(/\(PING\)\n +Every pong says hello\.\n[\s\S]* n +processes: 2 \(integer, 2…3\)/);
    expect(status).toBe(0);
    const { scenarios } = JSON.parse((await quorateHere(["lab", path, "--json"])).stdout) as { scenarios: object[] };
    expect(scenarios).toMatchObject([{ id: "my/ping", properties: [{ id: "PING", kind: "safety" }] }]);
  });

  it("quorate matrix searches a named export together with a plain JavaScript module", async () => {
    const bye = save(
      `${source("if (io.self === 1) text = 'bye'")}export const other: AnyScenario = { ...pingScenario, id: "my/other" };`,
    );
    const plain = join(folder, "plain.mjs");
    writeFileSync(
      plain,
      "import { network } from 'quorate';\nexport const scenario = { id: 'my/plain', model: { network: 'arbitrary', nodes: 'byzantine', timing: 'asynchronous' }, parameters: {}, setup: () => ({ processes: [{ name: 'p1', stack: network() }], workload: () => [], properties: [{ id: 'P', kind: 'safety', text: 'Nothing.', init: () => null }] }) };",
    );
    const flags = ["--seconds", "200", "--no-cache", "--set", "n=3"];
    const { status, stdout, stderr } = await quorateHere(["matrix", plain, `${bye}#other`, "--json", ...flags]);
    expect(stderr).toBe("");
    const { cells } = JSON.parse(stdout) as {
      cells: { scenario: string; verdict: string; replay?: string }[];
    };
    expect(cells.map(({ scenario }) => scenario)).toEqual(["my/plain", "my/other", "my/other", "my/other"]);
    const [, claim] = cells;
    expect(claim).toMatchObject({ verdict: "violated", strength: { by: "counterexample" } });
    const again = await quorateHere(["replay", claim!.replay!, `${bye}#other`]);
    expect(again.stdout).toMatch(
      /with n=3\nModel: .*asynchronous\n[\s\S]*PING is violated\.\nIt says bye\.[\s\S]* p2 /,
    );
    expect(status).toBe(1);
  });

  it("quorate matrix reports a cell that throws as unknown, with the error, and continues", async () => {
    const throws = 'if (model.nodes === "crash-recovery") throw new Error("not\\nhere");';
    const path = save(
      source("")
        .replace("({ n }) =>", "({ n }, model) =>")
        .replace("() => [{ node", `() => { ${throws} return [{ node`)
        .replace("args: [] }] }],", "args: [] }] }]; },"),
    );
    const flags = ["--seconds", "40", "--no-cache"];
    const { status, stdout, stderr } = await quorateHere(["matrix", path, "--json", ...flags]);
    const { cells } = JSON.parse(stdout) as { cells: { model: { nodes: string }; verdict: string; error?: string }[] };
    const failed = cells.filter(({ error }) => error !== undefined);
    expect(failed.map(({ model, verdict }) => [model.nodes, verdict])).toEqual([["crash-recovery", "unknown"]]);
    expect(failed[0]!.error).toMatch(/protocol-\d+\.ts does not run: not\nhere/);
    expect(stderr).toMatch(/^quorate: my\/ping in .*crash-recovery.* is unknown: .*does not run: not here\.\n$/);
    expect(cells.filter(({ verdict }) => verdict === "holds").length).toBeGreaterThan(0);
    expect(status).toBe(2);
  });

  it("quorate matrix reports a handler that loops forever as a violated cell, with a replay string", async () => {
    // This is the weakest model, so the matrix has only one cell.
    const weakest = 'model: { network: "arbitrary", nodes: "byzantine"';
    const path = save(source("while (true) {}").replace('model: { network: "reliable", nodes: "crash-stop"', weakest));
    const { status, stdout } = await quorateHere(["matrix", path, "--json", "--no-cache", "--step-seconds", "2"]);
    const { cells } = JSON.parse(stdout) as { cells: object[] };
    expect(cells).toMatchObject([
      { verdict: "violated", strength: { by: "counterexample" }, replay: expect.stringMatching(/^q1:/) },
    ]);
    expect(stdout).toMatch(/loops forever at protocol-\d+\.ts:\d+/);
    expect(status).toBe(1);
  });

  it.each([
    ["lab", "./no-such-file.ts", /no file \.\/no-such-file\.ts/],
    ["matrix", "./no-such-file.ts", /no file \.\/no-such-file\.ts/],
    ["matrix", join(folder, "words.ts"), /exports no scenario/],
  ])("quorate %s %s is refused in one sentence, with exit code 64", async (command, path, sentence) => {
    const finished = await quorateHere([command, path]);
    expect(finished.stderr).toMatch(sentence);
    expect(isOneSentence(finished)).toBe(true);
    expect(finished.status).toBe(64);
  });

  it("an out-of-range parameter is refused with exit code 64", async () => {
    const finished = await quorateHere(["matrix", save(source("")), "--set", "n=9"]);
    expect(finished.stderr).toMatch(/scenario my\/ping: parameter n must be from 2 to 3, not 9/);
    expect(finished.status).toBe(64);
  });
});

describe("without esbuild", () => {
  it("without esbuild, the command names the remedy and exits with 69", () => {
    const installed = join(folder, "installed", "node_modules");
    mkdirSync(join(installed, "quorate"), { recursive: true });
    for (const part of ["dist", "package.json"])
      cpSync(join(root, part), join(installed, "quorate", part), { recursive: true });
    symlinkSync(join(root, "node_modules", "es-module-lexer"), join(installed, "es-module-lexer"), "junction");
    const { status, stderr } = spawnSync(
      process.execPath,
      [join(installed, "quorate", "dist", "cli", "main.js"), "run", save(source("")), "--runs", "5"],
      { cwd: folder, encoding: "utf8" },
    );
    expect(stderr).toMatch(/esbuild does not run: .* Install quorate on this machine/);
    expect(status).toBe(69);
  });
});
