// Each system call is written once. This makes the binding's forms of it: synchronous, with a request, with a promise.
import { running } from "../../process/simulated-process.ts";
import { fileBinding } from "../node-internals.ts";
import { type NodeFunction, wrongType } from "../patch.ts";
import { isSynchronous } from "./descriptors.ts";
import { told } from "./disk-story.ts";

type Done = (error: unknown, ...result: unknown[]) => void;

/** Makes a call in the thread pool. `done` follows a little after its effect. */
export const inPool = (call: () => unknown, done: Done, usMax?: number): void => {
  const process = running();
  process.pooled(() => {
    let result: unknown;
    try {
      result = call();
    } catch (error) {
      return process.guarded(() => done(error));
    }
    process.pooled(() => (result === undefined ? done(null) : done(null, result)));
  }, usMax);
};

export const promiseInPool = (call: () => unknown, usMax?: number): Promise<unknown> =>
  new Promise((resolve, reject) => inPool(call, (error, result) => (error ? reject(error) : resolve(result)), usMax));

const onDescriptor = /^(?:f[a-z]+|close|read|readBuffers|write(?:Buffers?|String))$/;

/** Node leaves this check to its binding. */
const checkDescriptor = (fd: unknown): void => {
  if (typeof fd !== "number") throw wrongType("fd", "number");
  if (fd >= 0 && (fd | 0) === fd) return;
  throw Object.assign(new RangeError(`The value of "fd" is out of range. Received ${fd}`), {
    code: "ERR_OUT_OF_RANGE",
  });
};

const changesNoDisk = /^(?:read|[fl]?stat|access|realpath|exists|internalModuleStat|cpSyncCheckPaths)/;

/** Once a process retries after its end, all calls that would change a disk succeed without effect. */
const callNow = (name: string, call: NodeFunction, args: readonly unknown[]): unknown => {
  if (!running().isRetryingAfterEnd || changesNoDisk.test(name)) return call(...args);
  if (name !== "open") return undefined;
  return args[1] === 0 ? call(...args) : 0;
};

const isRequest = (value: unknown): boolean =>
  value === fileBinding.kUsePromises || value instanceof fileBinding.FSReqCallback;

export const bindingFunction = (name: string, plain: NodeFunction): NodeFunction => {
  const call = told(name, plain);
  const [takesDescriptor, syncs, writes] = [onDescriptor, /^f.*sync$/, /^write/].map((names) => names.test(name));
  return (...given) => {
    if (takesDescriptor) checkDescriptor(given[0]);
    const request = given.find(isRequest);
    if (request === undefined) return callNow(name, call, given);
    const work = () => call(...given.map((argument) => (argument === request ? undefined : argument)));
    const usMax = syncs || (writes && isSynchronous(given[0])) ? running().machine.syncUsMax : undefined;
    if (request === fileBinding.kUsePromises) return promiseInPool(work, usMax);
    return inPool(work, (...outcome) => request.oncomplete(...outcome), usMax);
  };
};
