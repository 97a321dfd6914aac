// The thread on which the real addons run. Their callbacks need a real event loop, which the simulator's thread blocks.
import { createRequire } from "node:module";
import { isPromise } from "node:util/types";
import { workerData } from "node:worker_threads";
import type { AddonAnswer, AddonExport, AddonLine, AddonRequest } from "./addon-thread.ts";

type Addon = { readonly [name: string]: (...args: unknown[]) => unknown };

const { port, answered }: AddonLine = workerData;

const exportsOf = (addon: Addon): readonly AddonExport[] =>
  Object.entries(addon).map(([name, value]) =>
    typeof value === "function" ? { kind: "function", name } : { kind: "constant", name, value },
  );

const withCallback = (call: (done: (error: unknown, value: unknown) => void) => void): Promise<unknown> => {
  let done!: (error: unknown, value: unknown) => void;
  const outcome = new Promise((resolve, reject) => {
    done = (error, value) => (error ? reject(error) : resolve(value));
  });
  // Outside of the promise, since the addon throws at once if an argument is wrong.
  call(done);
  return outcome;
};

const begin = (request: AddonRequest): unknown => {
  const addon: Addon = createRequire(request.path)(request.path);
  if (request.kind === "load") return exportsOf(addon);
  const { name, args, hasCallback } = request;
  return hasCallback ? withCallback((done) => addon[name]!(...args, done)) : addon[name]!(...args);
};

const answerTo = async (request: AddonRequest): Promise<AddonAnswer> => {
  let isAsync = false;
  try {
    const result = begin(request);
    isAsync = isPromise(result);
    return { kind: "value", isAsync, value: await result };
  } catch (thrown) {
    const { name, message = String(thrown) } = Object(thrown);
    return { kind: "error", isAsync, isTypeError: name === "TypeError", message };
  }
};

port.on("message", async (request: AddonRequest) => {
  port.postMessage(await answerTo(request));
  Atomics.store(answered, 0, 1);
  Atomics.notify(answered, 0);
});
