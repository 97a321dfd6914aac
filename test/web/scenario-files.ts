import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll } from "vitest";
import { scratchFolder } from "../e2e/cli/command.ts";

export const folder: string = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

export const write = (name: string, content: string | Buffer): string => {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
};

/** A scenario of two files, with some statements in the handler of its message. */
export const scenarioWith = (statements: string): string => {
  write("receive.mts", `type Io = any;\n\nexport const receive = (io: Io, odd: boolean): void => { ${statements} };`);
  return write(
    "mine.mts",
    `import { network, property, scenario, stack, toggle } from "quorate";
import { receive } from "./receive.mts";
const module = (odd: boolean) => ({ name: "mine", source: "test", init: () => ({}), upon: {
  request: { go: (s, io) => io.links.send(1, "hello") }, links: { deliver: (s, io) => receive(io, odd) } } });
export const mine = scenario({ id: "my/own", title: "Mine", parameters: { odd: toggle("misbehave", false) },
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  setup: ({ odd }) => ({ faults: { crashes: 0 },
    processes: ["a", "b"].map((name) => ({ name, stack: stack(module(odd), { links: network() }) })),
    workload: () => [{ node: 0, calls: [{ request: "go", args: [] }] }],
    properties: [property({ id: "Q", kind: "safety", text: "All is quiet.", init: () => ({}), on(s, { kind, event }, report) {
      report.premise(); if (kind === "indication") report.violated("it was <b>loud</b>", event); } })] }) });`,
  );
};

export const run: RegExp = /^Run .*mine/;

export const says = (page: Page, hasText: string | RegExp): Promise<void> =>
  page.locator(".banner").filter({ hasText }).waitFor();
