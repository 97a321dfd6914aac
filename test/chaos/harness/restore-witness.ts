import { KeyValueClient, type Lock } from "#internals";
import { waitUntil } from "./fault-context.ts";
import { codeOf } from "./load.ts";
import { openReleased } from "./released-client.ts";

const timeoutMs = 60_000;
/** Longer than a restore takes, so that no lock ends by itself. */
const ttlMs = 600_000;
const folder = "restore/";

/** A client with a session, a lock and a watch. */
export interface Witness {
  readonly name: string;
  readonly client: KeyValueClient;
  readonly lock: Lock;
  /** The code of the error that ended the watch; null while it runs. */
  readonly watchEnd: () => unknown;
}

const openWitness = async (open: typeof KeyValueClient.open, cluster: string, name: string): Promise<Witness> => {
  const client = await open({ cluster, timeoutMs });
  const lock = await client.lock(name, { ttlMs });
  const watch = client.watch({ prefix: folder });
  await watch.started;
  let end: unknown = null;
  const read = async (): Promise<void> => {
    for await (const _event of watch);
  };
  read().catch((error: unknown) => {
    end = codeOf(error);
  });
  return { name, client, lock, watchEnd: () => end };
};

/** A client of this build and one of the last release. */
export const openWitnesses = async (cluster: string, name: string): Promise<readonly Witness[]> => [
  await openWitness(KeyValueClient.open, cluster, `${name}, current`),
  await openWitness(openReleased("0.2.0"), cluster, `${name}, released`),
];

/** What is wrong if sessions or leases from before a restore are mistaken for new ones. */
export const checkIds = async (all: readonly Witness[]): Promise<readonly string[]> => {
  const wrongs: string[] = [];
  if (new Set(all.map(({ lock }) => lock.lease)).size < all.length) wrongs.push("a lease id was given out again");
  for (const { name, client } of all) {
    const revision = await client.put(folder + name, "").catch((error: unknown) => {
      // A copy that was sent in the lost session leaves the outcome unknown.
      if (codeOf(error) !== "COMMAND") throw error;
      return client.put(folder + name, "");
    });
    if ((await client.get(folder + name))?.modRevision !== revision)
      wrongs.push(`the write of client "${name}" was acknowledged and not applied`);
  }
  return wrongs;
};

/** What is wrong if the lock or the watch of a client outlives a restore. */
export const checkEnded = async ({ name, lock, watchEnd }: Witness, newToken: number): Promise<readonly string[]> => {
  await waitUntil(() => !lock.isHeld && watchEnd() !== null, timeoutMs);
  const write = await lock.put(folder + name, "late").then(() => "accepted", codeOf);
  return [
    ...(lock.isHeld ? ["still holds its lock"] : []),
    ...(write === "LOCK_LOST" ? [] : [`has its fenced write ${write}`]),
    ...(watchEnd() === "COMPACTED" ? [] : [`has a watch that ended with ${watchEnd()}`]),
    ...(newToken > lock.token ? [] : [`had token ${lock.token}, and a new holder has ${newToken}`]),
  ].map((wrong) => `client "${name}" ${wrong}`);
};
