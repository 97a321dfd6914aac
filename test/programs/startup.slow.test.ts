import { spawnSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect, it } from "vitest";
import { quorate } from "../e2e/cli/command.ts";
import { type Files, writeFiles } from "../support/project.ts";
import { testFolder } from "./like-node.ts";
import { sharedWorker } from "./shared-worker.ts";

const search = sharedWorker(1);

const report = `const { A, B, C, OWN } = process.env;
console.log("main", JSON.stringify([process.execArgv, process.argv.slice(2), A, B, C, OWN, globalThis.loads]));
console.log(process.cwd().split("/").at(-1));
process.nextTick(() => console.log("tick"));
Promise.resolve().then(() => console.log("microtask"));`;

const service: Files = {
  "app/package.json": "{}",
  "app/.env": "A=first\nB=first # a comment\nOWN=file",
  "app/more.env": 'export B="second\\nline"\r\nC=\r\n',
  "app/src/main.cjs": `${report} console.log(require.main === module, require("../early.cjs"));`,
  "app/src/main.mjs": `import "../slow.mjs"; ${report}`,
  "app/early.cjs": `console.log("early", process.env.A, require.main, module.parent?.id);
    module.exports = globalThis.loads = (globalThis.loads ?? 0) + 1;`,
  "app/slow.mjs": 'console.log("slow"); await new Promise((go) => setTimeout(go, 5)); console.log("slow ends");',
  "app/quick.mjs": 'console.log("quick");',
  "app/exits.mjs": "process.exit(3);",
  "app/node_modules/both/package.json": '{ "exports": { "import": "./a.mjs", "require": "./b.cjs" } }',
  "app/node_modules/both/a.mjs": 'import "./c.mjs"; console.log("imported");',
  "app/node_modules/both/b.cjs": 'console.log("required");',
  "app/node_modules/both/c.mjs": 'console.log("its neighbour");',
};

/** A system whose host `api` has ended once when `check` runs. */
const systemWith = (host: object, check = "", standIns = {}): string => `import assert from "node:assert";
import fs from "node:fs";
import { system } from "quorate/programs";
export default system({ hosts: { api: { restart: "never", ...${JSON.stringify(host)} } }, faults: {},
  standIns: ${JSON.stringify(standIns)},
  async test(sim) {
    const { value: { code } } = await sim.call("exit", () => sim.exited("api"));
    ${check}
  } });`;

const searchService = (host: object, check = "", files: Files = {}) =>
  search(
    { ...service, ...files, "system.mjs": systemWith({ run: "app/src/main.cjs", cwd: "app", ...host }, check) },
    2,
  );

const searchWithAddon = (packer: string) =>
  searchService({ run: "app/packs.cjs" }, 'assert.equal(sim.output("api"), "plain\\n");', {
    "app/packs.cjs": 'console.log(require("packer"));',
    "app/node_modules/packer/package.json": '\ufeff{ "optionalDependencies": { "fast": "1" } }',
    "app/node_modules/packer/index.js": packer,
    "app/node_modules/fast/binding.gyp": "{}",
    "app/node_modules/fast/index.js": 'require("node:child_process").execSync("true");',
  });

it("a package falls back to JavaScript in place of its optional addon, and the verdict says so", async () => {
  const { status, text } = await searchWithAddon('try { require("fast"); } catch { module.exports = "plain"; }');
  expect([status, text]).toEqual([0, expect.stringContaining("the optional native addon fast")]);
});

it.each([
  'require("fast");',
  'try { require("fast"); } catch (error) { throw new Error("Try again. ".repeat(50) + error.message); }',
  'try { require("fast"); } catch (cause) { throw new Error("no packer", { cause: new Error("no build", { cause }) }); }',
])("is undecided if a package can't do without its optional addon: %s", async (packer) => {
  const { status, text } = await searchWithAddon(packer);
  expect([status, text]).toEqual([2, expect.stringMatching(/for lack of a native addon.*standIns: \{ "packer"/)]);
});

it.each([
  ["main.cjs", "--import ./slow.mjs --import=./quick.mjs -r ./early.cjs --env-file .env --env-file=more.env"],
  ["main.mjs", "--import both --require=both --require ./early.cjs --import ./slow.mjs --import node:os"],
  ["main.cjs", "--enable-source-maps --env-file=more.env --env-file-if-exists .env -r ./early.cjs -r ./early.cjs"],
  ["main.cjs", "--import ./exits.mjs --import ./quick.mjs"],
])("%s starts as on Node with %s", async (name, options) => {
  const [folder, nodeOptions, env] = [testFolder(), options.split(" "), { OWN: "env" }];
  writeFiles(folder, service);
  const real = spawnSync(process.execPath, [...nodeOptions, `src/${name}`, "arg"], { cwd: join(folder, "app"), env });
  const check = `assert.deepEqual([code, sim.output("api")], ${JSON.stringify([real.status, String(real.stdout)])});`;
  const { status, text } = await searchService({ run: `app/src/${name}`, args: ["arg"], nodeOptions, env }, check);
  expect(status, text).toBe(0);
});

it("a host reads its env files at each start, from its own disk", async () => {
  const check = `const restart = async (change) => {
      sim.onDisk("api", change);
      await sim.start("api");
      return (await sim.exited("api")).code;
    };
    assert.match(sim.output("api"), /^local.env not found. Continuing without it.*"first"/s);
    await restart(() => fs.writeFileSync("app/local.env", "A=written"));
    assert.match(sim.output("api"), /"written"/);
    assert.equal(await restart(() => fs.rmSync("app/.env")), 9);`;
  const nodeOptions = ["--env-file=.env", "--env-file-if-exists=local.env"];
  const { status, text } = await searchService({ nodeOptions }, check);
  expect(status, text).toBe(0);
});

it("a host has a copy of the other projects in which its cwd and its env file lie", async () => {
  const cwd = testFolder();
  const secrets = testFolder();
  writeFiles(cwd, { "package.json": "{}", "data.txt": "other" });
  writeFiles(secrets, { "package.json": "{}", ".env": "A=secret" });
  const files = { "reads.cjs": 'console.log(process.env.A, require("node:fs").readFileSync("data.txt", "utf8"));' };
  const host = { run: "reads.cjs", cwd, nodeOptions: ["--env-file", join(secrets, ".env")] };
  const { status, text } = await searchService(host, 'assert.equal(sim.output("api"), "secret other\\n");', files);
  expect(status, text).toBe(0);
});

it("a host with NODE_OPTIONS has its preloads named as not tried", async () =>
  expect((await searchService({ env: { NODE_OPTIONS: "--import ./quick.mjs" } })).text).toContain(
    "the modules that NODE_OPTIONS preloads on api (move them to nodeOptions)",
  ));

it.each([
  [{ cwd: "ap" }, /starts in ap, but there is no folder .*relative to the system's file/],
  [{ cwd: "app/.env" }, /there is no folder/],
  [{ standIns: { both: "./app" } }, /stand-in for both on api is .\/app, but there is no file .*the system's file/],
  [{ nodeOptions: ["--inspect"] }, /--inspect, which is not simulated: remove it/],
  [{ nodeOptions: ["--import ./quick.mjs"] }, /as two strings/],
  [{ nodeOptions: ["-r=./early.cjs"] }, /as two strings/],
  [{ nodeOptions: ["main.js"] }, /not an option: put the program's file into run/],
  [{ nodeOptions: ["--import", "-r", "./early.cjs"] }, /--import without a value/],
  [{ nodeOptions: ["--env-file="] }, /--env-file without a value/],
  [{ nodeOptions: ["--env-file=no.env"] }, /there is no file .*app\/no.env.*--env-file-if-exists/],
  [{ nodeOptions: ["--import", "./no.mjs"] }, /--import .\/no.mjs, which can't be resolved from .*app /],
  [{ nodeOptions: ["-r", "early.cjs"] }, /--require early.cjs, which can't be resolved.*starts with .\//],
])("refuses %j", async (host, message) =>
  expect(await searchService(host)).toEqual({ status: 64, text: expect.stringMatching(message) }),
);

it("refuses an env file that changes the time zone", async () => {
  const files = { "app/.env": "TZ=Pacific/Chatham" };
  const { text } = await searchService({ nodeOptions: ["--env-file=.env"] }, "", files);
  expect(text).toContain("start quorate with TZ=Pacific/Chatham");
});

/** The application imports `images`, whose addon is two packages further down. `site` also works without `images`. */
const withAddon: Files = {
  "node_modules/site/package.json": '{ "optionalDependencies": { "images": "1" } }',
  "node_modules/site/index.mjs": 'export { default } from "images";',
  "node_modules/images/package.json": '{ "name": "images", "optionalDependencies": { "@images/linux": "1" } }',
  "node_modules/images/index.js": 'module.exports = require("@images/linux");',
  "node_modules/@images/linux/package.json": '{ "name": "@images/linux", "os": ["linux"] }',
  "node_modules/@images/linux/index.js": 'require("./images.node");',
  "node_modules/@images/linux/images.node": "",
  "node_modules/tracer/index.js": 'exports.init = () => require("hooker")();',
  "node_modules/hooker/index.js": 'module.exports = () => require("node:module").register("x");',
  "node_modules/compiler/index.js": 'require.extensions[".cjs"] = () => {};',
  "fake.cjs": 'module.exports = "fake";',
  "start.cjs": "module.exports = (cluster) => cluster.fork();",
};

it.each([
  ["images", 'import "images";'],
  ["images", 'import "site/index.mjs";'],
  ["hooker", 'import { init } from "tracer"; setTimeout(init);'],
  ["compiler", 'import "compiler"; import "./fake.cjs";'],
  ["images", 'await import("images").catch(() => process.exit(1));'],
  ["cluster", 'import cluster from "cluster"; import start from "./start.cjs"; start(cluster);'],
  ["child_process", 'import { fork } from "child_process"; fork("job.js");'],
])("refuses with the line that replaces %s: %s", async (name, program) => {
  const { status, text } = await search(
    { ...withAddon, "main.mjs": program, "system.mjs": systemWith({ run: "main.mjs" }) },
    1,
  );
  expect(text).toContain(`add this to the host: standIns: { "${name}": "./fake-${name}.cjs" }`);
  expect(status).toBe(2);
});

it("a refusal also names the package that the application imports", async () => {
  const main = 'import { init } from "tracer"; init();';
  const { text } = await search({ ...withAddon, "main.mjs": main, "system.mjs": systemWith({ run: "main.mjs" }) }, 1);
  expect(text).toContain("Or replace tracer");
  expect(text).not.toContain("node:module");
});

it.each([
  ['standIns: { "images":', 'require("core");'],
  ['standIns: { "dgram":', 'require("dgram").createSocket("udp4");'],
])("advises %s if the application is an installed package", async (line, program) => {
  const files = {
    "node_modules/cms/index.js": program,
    "node_modules/cms/version.js": "",
    "node_modules/core/index.js": 'require("cms/version.js"); require("images");',
    "system.mjs": systemWith({ run: "node_modules/cms/index.js" }),
  };
  const { text } = await search({ ...withAddon, ...files }, 1);
  expect(text).toContain(line);
  expect(text).not.toContain("cms/version");
});

it("a host may set the time zone that is in force, ask for the terminal's size, and read the clock often", async () => {
  const program = `for (let count = 0; count < 90_000; count++) Date.now();
    try { require("child_process").execFileSync("tput", ["cols"]); } catch ({ code }) { console.log(code); }`;
  const host = { run: "main.cjs", env: { TZ: Intl.DateTimeFormat().resolvedOptions().timeZone } };
  const system = systemWith(host, 'assert.equal(sim.output("api"), "ENOENT\\n");');
  const { status, text } = await search({ "main.cjs": program, "system.mjs": system }, 1);
  expect([status, text]).toEqual([0, expect.stringContaining("the size of a terminal")]);
});

it.each([
  ['exec node  "$basedir/../main.cjs" "$@"', 0, "no violation"],
  ["node main.cjs", 64, "which is a shell script"],
])("a host follows a shell script only if pnpm has written it: %s", async (line, status, text) => {
  const system = systemWith({ run: "bin/tool" }, 'assert.equal(sim.output("api"), "hello\\n");');
  const files = { "bin/tool": `#!/bin/sh\n  ${line}\n`, "main.cjs": 'console.log("hello");', "system.mjs": system };
  expect(await search(files, 1)).toEqual({ status, text: expect.stringContaining(text) });
});

it("a story keeps the error and the last line of a long output", async () => {
  const program = `for (let at = 0; at < 20; at++) console.log(at === 12 ? "Failed: no key" : "line " + at);`;
  const { text } = await search(
    { "main.cjs": program, "system.mjs": systemWith({ run: "main.cjs" }, "assert(0);") },
    1,
  );
  expect(text).toMatch(/more lines, among them:.*Failed: no key.*line 19/);
});

it("a new context has the simulated clock and randomness", async () => {
  const program = `const vm = require("vm");
    const code = "[Date.now(), +new Date(), Math.random(), new Intl.DateTimeFormat('en', { year: 'numeric' }).format()]";
    const contexts = [{}, Object.create(null), vm.constants?.DONT_CONTEXTIFY].map((one) => vm.createContext(one));
    const results = [vm.runInNewContext(code), new vm.Script(code).runInNewContext({}), ...contexts.map((one) => vm.runInContext(code, one))];
    console.log(results.join(), results.every(([now, date]) => Date.now() - now < 2 && Date.now() - date < 2 && now <= Date.now()));`;
  const system = systemWith({ run: "main.cjs" }, 'assert.match(sim.output("api"), /true\\n$/);');
  // The first run is repeated, and would differ with the real randomness.
  const { status, text } = await search({ "main.cjs": program, "system.mjs": system }, 1);
  expect(status, text).toBe(0);
});

it("a host follows NODE_PATH after its packages and before tsconfig's baseUrl, and answers lodash's probe", async () => {
  const files = {
    "tsconfig.json": '{ "compilerOptions": { "baseUrl": "app/src" } }',
    "app/src/origin.ts": 'module.exports = "source";',
    "app/dist/origin.js": 'module.exports = "built";',
    "app/dist/both.js": 'console.log("hidden");',
    "app/dist/main.js": 'require("both"); console.log(require("origin"), process.binding("util").isDate(new Date()));',
  };
  const check = 'assert.equal(sim.output("api"), "required\\nbuilt true\\n");';
  const { status, text } = await searchService({ run: "app/dist/main.js", env: { NODE_PATH: "./dist" } }, check, files);
  expect(status, text).toBe(0);
});

it("refuses a top-level import that needs a stand-in, and advises import() in the test", async () => {
  const system = `import "images"; ${systemWith({ run: "fake.cjs" }, "", { images: "./fake.cjs" })}`;
  const { status, text } = await search({ ...withAddon, "system.mjs": system }, 1);
  expect(text).toMatch(/to the system:\sstandIns: { "images": .*\s.* await import\(\.\.\.\) inside the test/);
  expect(status).toBe(64);
});

it("stand-ins replace modules for the test and the hosts, and the verdict names the used and the unused ones", async () => {
  const host = { run: "main.cjs", standIns: { images: "./own.mjs", both: "./app/wrapper.cjs", typo: "./fake.cjs" } };
  const check = `assert.equal(sim.output("api"), "required\\nwrapped own fake\\nown\\n");
    assert.equal((await import("site/index.mjs")).default, "fake");`;
  const files = {
    "main.cjs": `console.log(require("both"), require("images").default, require("absent"));
      import("site/index.mjs").then((site) => console.log(site.default));`,
    "own.mjs": 'export default "own";',
    "app/wrapper.cjs": 'require("both"); module.exports = "wrapped";',
    "system.mjs": systemWith(host, check, { images: "./fake.cjs", absent: "./fake.cjs" }),
  };
  const { status, text } = await search({ ...service, ...withAddon, ...files }, 2);
  expect(status, text).toBe(0);
  expect(text).toMatch(/Stand-ins that are never loaded: typo on api (?!.*absent.*Not tried)/);
  const listed = [...text.matchAll(/the real (\w+(?: on \w+)?)/g)].map(([, used]) => used);
  expect(listed.sort()).toEqual(["absent", "both on api", "images", "images on api"]);
});

it("a host has its own hooks into require, and pino's transports are named as not tried", async () => {
  const pino = JSON.stringify(createRequire(import.meta.url).resolve("pino"));
  const files = {
    "app/hooks.cjs": `require(${pino})({ transport: { target: "pino/file" } }).info("hello");
      const leaked = () => { throw new Error("a hook has leaked"); };
      Object.defineProperty(require("node:http").Server.prototype, "emit", { value: leaked });
      require("node:assert").throws(() => require("node:http").createServer().emit("x"), /leaked/);
      require("node:module")._load = leaked;`,
  };
  const check = `assert.match(sim.output("api"), /"msg":"hello"/);
    assert.equal(code, 0);
    (await import("node:module")).createRequire(import.meta.url)("node:http").createServer().emit("x");`;
  const { status, text } = await searchService({ run: "app/hooks.cjs" }, check, files);
  expect([status, text]).toEqual([0, expect.stringContaining("pino's transports on api")]);
});

/** Valid as both kinds of module. It prints the type of a plain call's `this`, which tells them apart. */
const printing = (word: string): string =>
  `console.log("${word}", (function () { return typeof this; })()); const later = () => import("node:os");`;

/** Its system is in `test/`, and always fails with the output of its program. */
const project: Files = {
  ".env": "A=1",
  "main.js": 'console.log(require("node:fs").readFileSync(".env", "utf8"));',
  "early.cjs": 'require("./inner.cjs");',
  "inner.cjs": "",
  "stand-in.cjs": "",
  "setup.mjs": 'import "words";',
  "node_modules/words/package.json": '{ "type": "module" }',
  "node_modules/words/index.js": printing("old"),
  "test/system.mjs": systemWith(
    { run: "../main.js", cwd: "..", nodeOptions: ["--env-file=.env", "-r", "./early.cjs", "--import", "./setup.mjs"] },
    'assert.fail(sim.output("api").replaceAll("\\n", ";"));',
    { absent: "../stand-in.cjs" },
  ),
};

const violationIn = (cwd: string, files: Files): { readonly clause: string; readonly replay: string } => {
  writeFiles(cwd, files);
  const args = ["run", "test/system.mjs", "--runs", "1", "--shrink-steps", "1", "--workers", "1", "--json"];
  return JSON.parse(quorate(args, { cwd, env: { XDG_CACHE_HOME: join(cwd, "cache") } }).stdout).verdicts[0];
};

it("the code hash covers env files, preloaded files and their imports", () => {
  const cwd = testFolder();
  const { clause, replay } = violationIn(cwd, project);
  expect(clause).toContain("old undefined;A=1;");
  for (const name of [".env", "inner.cjs", "stand-in.cjs", "node_modules/words/index.js"]) {
    writeFiles(cwd, { ...project, [name]: "// changed" });
    expect(quorate(["replay", replay, "test/system.mjs"], { cwd }).stderr, name).toContain("has changed");
  }
});

it("a host gets the same hash from bcrypt in a replay", () => {
  const cwd = testFolder();
  const bcrypt = JSON.stringify(createRequire(import.meta.url).resolve("bcrypt"));
  const { clause, replay } = violationIn(cwd, {
    "main.js": `require(${bcrypt}).hash("secret", 4).then(console.log);`,
    "test/system.mjs": systemWith({ run: "../main.js" }, 'assert.fail(sim.output("api"));'),
  });
  const [hash] = /\$2b\$04\$[\w./]{53}/.exec(clause)!;
  expect(quorate(["replay", replay, "test/system.mjs", "--json"], { cwd }).stdout).toContain(hash);
});

it("a second command uses the cached files, unless a file or the type of its package has changed", () => {
  const cwd = testFolder();
  const folder = join(cwd, "cache/quorate/compiled");
  const entries = () => readdirSync(folder).map((name) => statSync(join(folder, name)).ino);
  const first = violationIn(cwd, project);
  const written = entries();
  expect(written).not.toEqual([]);
  expect([violationIn(cwd, {}).replay, entries()]).toEqual([first.replay, written]);
  const changed = { "node_modules/words/index.js": printing("new") };
  expect(violationIn(cwd, changed).clause).toContain("new undefined");
  expect(violationIn(cwd, { "node_modules/words/package.json": "{}" }).clause).toContain("new object");
});
