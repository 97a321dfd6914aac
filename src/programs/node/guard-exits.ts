import { AsyncResource, createHook } from "node:async_hooks";
import { current } from "../process/simulated-process.ts";
import { nativeExits } from "./node-internals.ts";
import { patch, refuse, refusing } from "./patch.ts";

/** Node's resources that never wait for the real event loop. Asynchronous jobs of `node:crypto` are replaced. */
const harmless =
  /^(?:PROMISE|TickObject|Microtask|HTTP(?:INCOMINGMESSAGE|CLIENTREQUEST)|ZLIB|FSREQCALLBACK|BLOBREADER|DNSCHANNEL|(?:TCP|PIPE)CONNECTWRAP|SHUTDOWNWRAP|(?:PBKDF2|SCRYPT|DERIVEBITS|SIGN|CHECKPRIME|HASH|ARGON2)REQUEST)$/;

/** Whether Node creates a resource of this type for work on the real event loop. */
const isRealResource = (type: string, resource: object): boolean =>
  type !== "PROMISE" && !(resource instanceof AsyncResource) && !harmless.test(type);

/** The last defence: whatever the replaced functions have missed must not reach the real machine unnoticed. */
export const guardExits = (): void => {
  for (const [what, owner, names] of nativeExits()) for (const name of names) patch(owner, name, refusing(what));
  const init = (_id: number, type: string, _trigger: number, resource: object): void => {
    if (current.process === null || !isRealResource(type, resource)) return;
    try {
      refuse(`a function of Node that needs a real ${type}`);
    } catch {
      // The run is undecided now. An exception in a hook would end the thread.
    }
  };
  createHook({ init }).enable();
};
