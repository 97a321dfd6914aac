import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { hashOfProgram } from "./program-hash.ts";

type Files = { readonly [path: string]: string };

const queue: Files = {
  "package.json": '{ "dependencies": { "@db/driver": "1" }, "optionalDependencies": { "addon": "1" } }',
  "index.js": 'exports.add = require("./" + "add.js");',
  "add.js": "",
};
const driver: Files = { "package.json": '{ "peerDependencies": { "queue": "1" } }', "lib/index.js": "" };
const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
const main = { "main.mjs": 'export { add } from "queue";' };
const flat = { ...main, ...below("node_modules/queue", queue), ...below("node_modules/@db/driver", driver) };

const hashOf = (files: Files, links: Files = {}): string => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "quorate-hash-")));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of Object.keys({ ...files, ...links })) mkdirSync(dirname(join(folder, name)), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  for (const [name, target] of Object.entries(links)) symlinkSync(join(folder, target), join(folder, name), "junction");
  return hashOfProgram(join(folder, "main.mjs"), []);
};

it.each(["queue/add.js", "queue/table.json", "@db/driver/lib/index.js"])("changes with the file %s", (name) =>
  expect(hashOf({ ...flat, [`node_modules/${name}`]: "1" })).not.toBe(hashOf(flat)),
);

it("ignores documents, types, unused packages and the packages of one platform", () => {
  const others = below("node_modules", {
    "queue/README.md": "",
    "queue/index.d.ts": "",
    "unused/index.js": "",
    "addon/package.json": '{ "os": ["linux"] }',
  });
  expect(hashOf({ ...flat, ...others })).toBe(hashOf(flat));
});

it("ignores the layout of node_modules", () => {
  const queueFolder = "node_modules/.pnpm/q/node_modules";
  const driverFolder = "node_modules/.pnpm/d/node_modules";
  const linked = hashOf(
    { ...main, ...below(`${queueFolder}/queue`, queue), ...below(`${driverFolder}/@db/driver`, driver) },
    { "node_modules/queue": `${queueFolder}/queue`, [`${queueFolder}/@db/driver`]: `${driverFolder}/@db/driver` },
  );
  expect(linked).toBe(hashOf(flat));
});
