import { type ClusterFile, KeyValueClient, readClusterFile } from "#internals";
import { type CutKind, CuttingProxy } from "./cutting-proxy.ts";
import { awaitLeader, type Fault, type FaultContext, waitUntil } from "./fault-context.ts";
import type { Counted } from "./tally.ts";

const beginMsMax = 10_000;
const servedMsMax = 15_000;
/** The number of operations that must complete while the client can't reach the leader. */
const operationsServed = 5;

/** A cluster file that routes one client through a proxy in front of each replica. */
interface Route extends Disposable {
  readonly cluster: ClusterFile;
  readonly proxies: ReadonlyMap<number, CuttingProxy>;
}

export const throughProxies = async (clusterFile: string): Promise<Route> => {
  const file = readClusterFile(clusterFile);
  const proxies = new Map<number, CuttingProxy>();
  for (const { id, client } of file.members) proxies.set(id, await CuttingProxy.open(client.port, client.host));
  const members = [...proxies].map(([id, { port }]) => ({ id, client: { host: "127.0.0.1", port } }));
  return {
    cluster: { ...file, members },
    proxies,
    [Symbol.dispose]() {
      for (const proxy of proxies.values()) proxy.close();
    },
  };
};

/** Cuts one client's connection to the leader only. A follower must then forward the client's commands. */
const cutClient = async (context: FaultContext, name: Counted, kinds: readonly CutKind[]): Promise<void> => {
  const { cluster, load, random, tally } = context;
  using route = await throughProxies(cluster.clusterFile);
  let isForwarded = false;
  const caller = load.join(
    await KeyValueClient.open({
      cluster: route.cluster,
      timeoutMs: load.timeoutMs,
      onMark: (_module, mark) => {
        tally.clientMark(mark);
        isForwarded ||= mark === "a follower is asked to forward";
      },
    }),
  );
  await waitUntil(() => caller.answered > 0, beginMsMax);
  const proxy = route.proxies.get(await awaitLeader(context));
  isForwarded = false;
  proxy?.cut(random.pick(kinds));
  const before = caller.answered;
  const isServed = (): boolean => isForwarded && caller.answered >= before + operationsServed;
  if (await waitUntil(isServed, servedMsMax)) tally.add(name);
  proxy?.heal();
  await caller.stop();
};

/** Faults between clients and replicas. */
export const clientFaults: readonly Fault[] = [
  (context) => cutClient(context, "clients cut from the leader only", ["silent"]),
  (context) => cutClient(context, "half-open connections to clients", ["requests lost", "replies lost"]),
];
