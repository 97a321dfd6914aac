import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { expect, it, onTestFinished } from "vitest";
import { handInScript } from "./hand-in-script.ts";
import { whereItLoops } from "./where-it-loops.ts";

const started = async (code: string): Promise<Worker> => {
  const source = `const { parentPort } = require("node:worker_threads"); parentPort.postMessage("ready"); ${code}`;
  const worker = new Worker(source, { eval: true, execArgv: [] });
  onTestFinished(async () => void (await worker.terminate()));
  await once(worker, "message");
  return worker;
};

it("the line comes from the given worker, and other workers keep running", async () => {
  const looping = (name: string) => started(`for (;;);\n//# sourceURL=file:///mine/${name}.ts`);
  const one = await looping("one");
  const other = await looping("other");
  const idle = await started('parentPort.on("message", (text) => parentPort.postMessage(text));');
  expect([await whereItLoops(one.threadId), await whereItLoops(other.threadId)]).toEqual(["one.ts:1", "other.ts:1"]);
  idle.postMessage("awake");
  expect(await once(idle, "message")).toEqual(["awake"]);
});

it("the line is in a hand-in, and not in the code that it calls", async () => {
  const inner = "(function () { for (;;); })\n//# sourceURL=file:///elsewhere/output.js";
  const worker = await started(`(0, eval)(${JSON.stringify(inner)})();\n//# sourceURL=${handInScript}`);
  expect(await whereItLoops(worker.threadId)).toBe(`${handInScript}:1`);
});
