// Calls an addon on another thread, and waits for it. So no real time shows in a run.
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { activity } from "../../model/index.ts";
import { builtFile } from "../../tools/package/built-files.ts";

export type AddonRequest =
  | { readonly kind: "load"; readonly path: string }
  | {
      readonly kind: "call";
      readonly path: string;
      readonly name: string;
      readonly args: readonly unknown[];
      readonly hasCallback: boolean;
    };

/** The answer to `load` lists these. */
export type AddonExport =
  | { readonly kind: "function"; readonly name: string }
  | { readonly kind: "constant"; readonly name: string; readonly value: unknown };

export type AddonAnswer =
  | { readonly kind: "value"; readonly isAsync: boolean; readonly value: unknown }
  | { readonly kind: "error"; readonly isAsync: boolean; readonly isTypeError: boolean; readonly message: string };

/** One end of the connection between the two threads. */
export interface AddonLine {
  readonly port: MessagePort;
  /** Its word becomes 1 once the answer is in the port. */
  readonly answered: Int32Array;
}

export const addonSecondsMax = 60;
const beatMs = 100;

let line: AddonLine | undefined;

const startThread = (): AddonLine => {
  const { port1, port2 } = new MessageChannel();
  const answered = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const workerData: AddonLine = { port: port2, answered };
  new Worker(builtFile("programs/modules/addon-worker.js"), {
    workerData,
    transferList: [port2],
    execArgv: [],
  }).unref();
  return { port: port1, answered };
};

/** Undefined if no answer comes within `addonSecondsMax`. Call it outside of any process. */
export const askAddon = (request: AddonRequest): AddonAnswer | undefined => {
  line ??= startThread();
  const { port, answered } = line;
  Atomics.store(answered, 0, 0);
  port.postMessage(request);
  for (let waitedMs = 0; waitedMs < addonSecondsMax * 1_000; waitedMs += beatMs) {
    Atomics.wait(answered, 0, 0, beatMs);
    // A slow hash is not an endless loop of the program.
    activity.beat();
    if (Atomics.load(answered, 0) === 1) return receiveMessageOnPort(port)!.message;
  }
  // A late answer must not be taken for that of the next request. The thread ends once its port is closed.
  port.close();
  line = undefined;
  return undefined;
};
