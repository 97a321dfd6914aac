import { KeyValueClient, type Lock } from "#internals";
import { waitUntil } from "./fault-context.ts";
import { codeOf } from "./register-load.ts";
import { openReleased } from "./released-client.ts";

const timeoutMs = 60_000;
/** Longer than a restore takes, so that no lock expires during one. */
const ttlMs = 600_000;
const folder = "restore/";

/** A client that holds a session, a lock and a watch, to observe the effects of a restore. */
export interface Witness {
  readonly name: string;
  readonly client: KeyValueClient;
  readonly lock: Lock;
  /** The code of the error that ended the watch, or null while it is running. */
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

/** Opens one witness with the current client and one with that of the previous release. */
export const openWitnesses = async (cluster: string, name: string): Promise<readonly Witness[]> => [
  await openWitness(KeyValueClient.open, cluster, `${name}, current`),
  await openWitness(openReleased, cluster, `${name}, released`),
];

/** Checks that lease and session ids from before a restore aren't reused. Returns the violations. */
export const checkIds = async (all: readonly Witness[]): Promise<readonly string[]> => {
  const violations: string[] = [];
  if (new Set(all.map(({ lock }) => lock.lease)).size < all.length) violations.push("a lease id was reused");
  for (const { name, client } of all) {
    const revision = await client.put(folder + name, "").catch((error: unknown) => {
      // The first put can fail with an unknown outcome, because the restore discarded its session.
      if (codeOf(error) !== "COMMAND") throw error;
      return client.put(folder + name, "");
    });
    if ((await client.get(folder + name))?.modRevision !== revision)
      violations.push(`the write of client "${name}" was acknowledged and not applied`);
  }
  return violations;
};

/** Checks that a restore ended the witness's lock and watch. Returns the violations. */
export const checkEnded = async ({ name, lock, watchEnd }: Witness, newToken: number): Promise<readonly string[]> => {
  await waitUntil(() => !lock.isHeld && watchEnd() !== null, timeoutMs);
  const write = await lock.put(folder + name, "late").then(() => "accepted", codeOf);
  return [
    ...(lock.isHeld ? ["still holds its lock"] : []),
    ...(write === "LOCK_LOST" ? [] : [`did not get LOCK_LOST for a fenced write: ${write}`]),
    ...(watchEnd() === "COMPACTED" ? [] : [`has a watch that ended with ${watchEnd()}`]),
    ...(newToken > lock.token ? [] : [`had token ${lock.token}, and a new holder has ${newToken}`]),
  ].map((violation) => `client "${name}" ${violation}`);
};
