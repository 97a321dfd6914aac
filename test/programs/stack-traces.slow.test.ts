import { expect, it } from "vitest";
import { sharedWorker } from "./shared-worker.ts";

const search = sharedWorker(1);

/** Its test fails with the program's output, without folders. */
const systemOf = (run: string): string => `import { system } from "quorate/programs";
export default system({
  hosts: { app: { run: "${run}", restart: "never" } },
  faults: {},
  async test(sim) {
    await sim.call("wait", () => sim.exited("app"));
    throw new Error("[" + sim.output("app").trim().replace(/[^ (]*\\//g, "") + "]");
  },
});`;

/** Leads the first two lines to the lines 41 and 51. */
const map = JSON.stringify({
  version: 3,
  sourceRoot: "../src",
  sources: ["main.ts"],
  names: [],
  mappings: "AAwCA;AAUA",
});
const inline = `data:application/json;base64,${Buffer.from(map).toString("base64")}`;
const built = (statement: string, mapUrl: string): string =>
  `function parse() { ${statement}; }\nsetTimeout(function charge() { parse(); });\n//# sourceMappingURL=${mapUrl}\n`;
const printStack = `console.log(new Error("boom").stack)`;

const outputOf = async (file: string, text: string, more: object = {}): Promise<string> => {
  const files = { "system.mjs": systemOf(`./${file}`), [file]: text, "dist/main.map": map, ...more };
  return (await search(files, 1)).text;
};

it.each([
  ["dist/main.cjs", "main.map"],
  ["dist/main.cjs", inline],
  ["dist/main.mjs", "main.map"],
  ["dist/main.mjs", inline],
])("the stack of %s has the source's lines, and no frame of the simulator (%#)", async (file, mapUrl) => {
  expect(await outputOf(file, built(printStack, mapUrl))).toMatch(
    /\[Error: boom at parse \(main\.ts:41:1\) at [\w.]*charge[^(]*\(main\.ts:51:1\)\]/,
  );
});

it.each(["main.mjs", "main.cjs", "main.ts"])(
  "the stack at the top of %s has only the program's frame",
  async (file) => {
    expect(await outputOf(file, `\n\n${printStack};`)).toMatch(/\[Error: boom at (?:\S+ \()?main\.\w+:3:13\)?\]/);
  },
);

it("a violation names the source's line", async () => {
  expect(await outputOf("dist/main.cjs", built(`throw new Error("boom")`, "main.map"))).toContain(
    "boom, at main.ts:41",
  );
});

it.each([
  ["its map is missing", built(printStack, "missing.map")],
  ["its map is damaged", built(printStack, "main.cjs")],
  ["the program switches maps off", built(`process.setSourceMapsEnabled(false); ${printStack}`, "main.map")],
  [
    "the program formats the stack itself",
    built(`Error.prepareStackTrace = (_, [site]) => "at " + site; ${printStack}`, "main.map"),
  ],
])("a frame stays in the built file if %s", async (_, text) => {
  expect(await outputOf("dist/main.cjs", text)).toContain("at parse (main.cjs:1:");
});

it.each([
  ["", "index.js:1:"],
  ["process.setSourceMapsEnabled(true);", "main.ts:41:"],
])("the maps of packages apply only on request: %s", async (request, place) => {
  const lib = { "node_modules/lib/index.js": built(printStack, inline) };
  expect(await outputOf("main.cjs", `${request} require("lib");`, lib)).toContain(`at parse (${place}`);
});
