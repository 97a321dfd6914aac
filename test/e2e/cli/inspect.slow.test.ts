import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { transformSync } from "esbuild";
import { expect, it, onTestFinished } from "vitest";
import { testFolder } from "../../programs/like-node.ts";
import { Debugger } from "../../support/debugger.ts";
import { type Files, writeFiles } from "../../support/project.ts";
import { quorateHere, startQuorate } from "./command.ts";

/** Line 5 is the one to stop at. The compiler drops the lines before the function. */
const sourceOf = (name: string, exported = "export const step"): string => `// A comment,
// and another one.

${exported} = (where = "${name}") => {
  return where.length;
};
`;

const built = (name: string, format: "cjs" | "esm"): Files => {
  const file = `built.${format === "cjs" ? "c" : "m"}js`;
  const { code, map } = transformSync(sourceOf(name), { format, sourcemap: true, sourcefile: `../${name}` });
  return {
    [name]: sourceOf(name),
    [`dist/${file}`]: `${code}//# sourceMappingURL=${file}.map\n`,
    [`dist/${file}.map`]: map,
  };
};

/** The files that the program imports, and their sources. */
const imported = Object.entries({
  "typed.mts": "typed.mts",
  "typed.cts": "typed.cts",
  "plain.mjs": "plain.mjs",
  "plain.cjs": "plain.cjs",
  "dist/built.mjs": "src/module.ts",
  "dist/built.cjs": "src/common.ts",
});

const programs: Files = {
  ...Object.fromEntries(["typed.mts", "typed.cts", "plain.mjs"].map((name) => [name, sourceOf(name)])),
  "plain.cjs": sourceOf("plain.cjs", "exports.step"),
  ...built("src/module.ts", "esm"),
  ...built("src/common.ts", "cjs"),
  "app.mjs": `${imported.map(([file], at) => `import { step as step${at} } from "./${file}";`).join("\n")}
    const beganMs = performance.now();
    ${imported.map((_, at) => `step${at}();`).join("")}
    throw new Error("it took " + Math.round(performance.now() - beganMs) + " ms");`,
  "searched.mjs": `import { system } from "quorate/programs";
    export default system({ hosts: { app: { run: "./app.mjs" } }, test: (sim) => sim.call("wait", () => 1) });`,
};

const protocol: Files = {
  "typed.mts": sourceOf("typed.mts"),
  "searched.mjs": `import { network, property, scenario, stack } from "quorate";
    import { step } from "./typed.mts";
    const upon = { request: { go: (_, io) => void (step() && io.up.done()) }, links: { deliver() {} } };
    const on = (_, { kind, event }, report) => {
      report.premise();
      if (kind === "indication") report.violated("it is done", event);
    };
    export const mine = scenario({
      id: "my/steps",
      parameters: {},
      model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
      setup: () => ({
        faults: { crashes: 0 },
        processes: [{ name: "a", stack: stack({ name: "mine", source: "test", init: () => ({}), upon }, { links: network() }) }],
        workload: () => [{ node: 0, calls: [{ request: "go", args: [] }] }],
        properties: [property({ id: "Q", name: "Idleness", kind: "safety", text: "It is never done.", init: () => ({}), on })],
      }),
    });`,
};

const violatedIn = (json: string): { readonly replay: string; readonly clause: string } =>
  JSON.parse(json).verdicts.find(({ verdict }: { readonly verdict: string }) => verdict === "violated");

/** Finds a violation, and returns the arguments that replay it, with its report. */
const violationOf = async (files: Files) => {
  const folder = testFolder();
  writeFiles(folder, files);
  const file = join(folder, "searched.mjs");
  const { stdout, stderr } = await quorateHere([
    "run",
    file,
    "--runs",
    "1",
    "--workers",
    "1",
    "--shrink-steps",
    "1",
    "--json",
  ]);
  expect(stdout, stderr).toContain("q1:");
  const { replay, clause } = violatedIn(stdout);
  return {
    args: ["replay", replay, file, "--json"],
    clause,
    urlOf: (name: string) => pathToFileURL(join(folder, name)).href,
  };
};

/** Starts a replay, attaches to it, and waits for the pause before its run. */
const attach = async (args: readonly string[]) => {
  const { child, finished } = startQuorate([...args, "--inspect=0"]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const [notice] = await once(child.stderr!, "data");
  const session = await Debugger.attach(/ws:\/\/127\.0\.0\.1:\S+/.exec(String(notice))![0]);
  await session.run("Runtime.runIfWaitingForDebugger");
  return { child, session, finished };
};

it("stops once at each breakpoint in a program's files, while virtual time stands still", async () => {
  const { args, clause, urlOf } = await violationOf(programs);
  const { session, finished } = await attach(args);
  for (const [file, source] of imported) await session.breakAt(urlOf(file), urlOf(source), 5);
  await session.breakAt(urlOf("app.mjs"), urlOf("app.mjs"), imported.length + 1);
  expect(await session.evaluate((await session.run())!, "typeof $import1$.step")).toBe("function");
  const seen = [];
  for (let pause = await session.run(); pause !== undefined; pause = await session.run()) {
    seen.push(await session.evaluate(pause, "where"));
    await sleep(5);
  }
  expect(seen).toEqual(imported.map(([, source]) => source));
  const { status, stdout } = await finished;
  expect(clause).toContain("it took 0 ms");
  expect([status, violatedIn(stdout).clause]).toEqual([1, clause]);
});

it("stops in a protocol's handler for longer than a step may take, and gives the same verdict", async () => {
  const { args, clause, urlOf } = await violationOf(protocol);
  const { session, finished } = await attach([...args, "--step-seconds", "1"]);
  const breakpoint = await session.breakAt(urlOf("typed.mts"), urlOf("typed.mts"), 5);
  const pause = (await session.run())!;
  expect(pause.hitBreakpoints).toEqual([breakpoint]);
  // The limit counts CPU time.
  await session.evaluate(
    pause,
    "for (const from = process.cpuUsage(); process.cpuUsage(from).user + process.cpuUsage(from).system < 1.3e6; );",
  );
  expect(await session.run()).toBeUndefined();
  const { status, stdout } = await finished;
  expect([status, violatedIn(stdout).clause]).toEqual([1, clause]);
});

it("ends at Ctrl-C while it is paused", async () => {
  const { child, finished } = await attach((await violationOf(protocol)).args);
  child.kill("SIGINT");
  await finished;
  expect(child.signalCode).toBe("SIGINT");
});

it("waits on port 9229 by default", async () =>
  expect((await quorateHere(["replay", "--help"])).stdout).toMatch(/--inspect \[PORT\][^-]*\(preset:\s+"9229"\)/));

it("refuses a port that is in use", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const { status, stderr } = await quorateHere([...(await violationOf(protocol)).args, `--inspect=${port}`]);
  expect([status, stderr]).toEqual([64, expect.stringContaining(`the debugger can't listen on port ${port}`)]);
});
