import type { KeyValueClient } from "quorate/client";
import { processorMs } from "../support/processor-time.ts";
import { load } from "./load.ts";
import { cpuSeconds } from "./processes.ts";
import { folderBytes } from "./restart.ts";
import type { Filling, Served, Watches } from "./system.ts";
import { fillOutstanding, keyOf, keysEnd, pageKeys, rangeKeys, valueBytes, type Workload } from "./workload.ts";

/** Opens a client with its own connections and session. */
export type OpenClient = () => Promise<KeyValueClient>;

type Call = (client: KeyValueClient, number: number, workload: Workload) => Promise<unknown>;

const value = Buffer.alloc(valueBytes, "x");
/** The log size is checked once per this many keys. */
const keysPerSizeCheck = 1_024;

const expectEntry = (entry: unknown): void => {
  if (entry === null) throw new Error("a get did not find its key");
};

const expectEntries = ({ entries }: { readonly entries: readonly unknown[] }, count: number): void => {
  if (entries.length !== count) throw new Error(`a read returned ${entries.length} keys instead of ${count}`);
};

const calls: Record<Workload["operation"], Call> = {
  put: (client, number) => client.put(keyOf(number), value),
  "linearizable get": (client, number) => client.get(keyOf(number)).then(expectEntry),
  "serializable get": (client, number) => client.get(keyOf(number), "serializable").then(expectEntry),
  range: async (client, number) =>
    expectEntries(await client.range({ from: keyOf(number), to: keyOf(number + rangeKeys) }), rangeKeys),
  page: async (client, number, { revision }) => {
    const options = { limit: pageKeys, ...(revision === undefined ? {} : { revision }) };
    expectEntries(await client.range({ from: keyOf(number), to: keysEnd }, options), pageKeys);
  },
};

export const serve = async (open: OpenClient, pids: readonly number[], workload: Workload): Promise<Served> => {
  const { operation, outstanding, seconds, keys, firstCall = 0 } = workload;
  const clients: KeyValueClient[] = [];
  try {
    while (clients.length < workload.clients) {
      clients.push(await open());
      await clients.at(-1)!.put("warm", "up");
    }
    const [replicasBefore, clientBefore] = [cpuSeconds(pids), processorMs()];
    const result = await load(outstanding, seconds, (count, caller) =>
      calls[operation](clients[caller % clients.length]!, ((firstCall + count) * 7_919) % keys, workload),
    );
    return {
      ...result,
      cpuUs: ((cpuSeconds(pids) - replicasBefore) * 1e6) / result.calls,
      clientCpuUs: ((processorMs() - clientBefore) * 1e3) / result.calls,
    };
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
};

export const fill = async (open: OpenClient, filling: Filling, logs: readonly string[]): Promise<number> => {
  const bytes = Buffer.alloc((filling.kind === "keys" && filling.valueBytes) || valueBytes, "x");
  const client = await open();
  let keys = 0;
  let isFull = false;
  const wantsMore = (): boolean => {
    if (filling.kind === "keys") return keys < filling.count;
    isFull ||= keys % keysPerSizeCheck === 0 && logs.some((log) => folderBytes(log) >= filling.mb * 1e6);
    return !isFull;
  };
  const caller = async (): Promise<void> => {
    while (wantsMore()) await client.put(keyOf(keys++), bytes);
  };
  await Promise.all(Array.from({ length: fillOutstanding }, caller)).finally(() => client.close());
  return keys;
};

/** Starts watches on keys that no workload writes. */
export const watch = async (open: OpenClient, count: number): Promise<Watches> => {
  const client = await open();
  const watches = Array.from({ length: count }, (_, number) => client.watch(`watched/${number}`));
  await Promise.all(watches.map(({ started }) => started));
  return {
    clientPid: process.pid,
    async close() {
      await client.put(`watched/${count - 1}`, "1");
      const { done } = await watches.at(-1)![Symbol.asyncIterator]().next();
      await client.close();
      if (done === true) throw new Error("an idle watch ended without its event");
    },
  };
};
