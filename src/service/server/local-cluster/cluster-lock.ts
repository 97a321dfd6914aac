import type { NodeId } from "../../../model/index.ts";
import { DirectoryLock, holderOfDirectory } from "../../host/directory/directory-lock.ts";
import { errorText } from "../../host/error-text.ts";
import { DirectoryLockedError, nodeFiles } from "../../host/index.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import { readReplicaConfiguration } from "../config/replica-configuration.ts";
import type { LocalCluster } from "./local-cluster.ts";

/**
 * Locks the directory of a local cluster for the command that creates and starts it; null if another process holds it.
 *
 * @throws ConfigurationError if the directory cannot be created.
 */
export const lockCluster = async (directory: string): Promise<DirectoryLock | null> => {
  try {
    await nodeFiles.makeDirectory(directory);
  } catch (thrown) {
    const cause = (thrown as Error).cause ?? thrown;
    throw new ConfigurationError(`${directory} cannot be created: ${errorText(cause)}.`, { cause });
  }
  try {
    return await DirectoryLock.take(directory);
  } catch (error) {
    if (error instanceof DirectoryLockedError) return null;
    throw error;
  }
};

/** The process that holds the directory of a cluster, if known. */
export const clusterHolder = async (directory: string): Promise<number | null> =>
  (await holderOfDirectory(directory).catch(() => null)) ?? null;

/** The running replicas of a local cluster, whichever process started them. Their directories are locked. */
export const replicasThatRun = async ({ replicaFiles }: LocalCluster): Promise<readonly NodeId[]> => {
  const running: NodeId[] = [];
  for (const [id, file] of replicaFiles) {
    const { directory } = readReplicaConfiguration(file);
    const holder = await holderOfDirectory(directory).catch(() => undefined);
    if (holder !== undefined) running.push(id);
  }
  return running;
};
