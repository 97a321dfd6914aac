import { featuresNeededIn } from "../../host/directory/directory-identity.ts";
import { machineOfDirectory } from "../../host/directory/last-starter.ts";
import { DirectoryRefusedError } from "../../host/errors.ts";
import { nodeFiles } from "../../host/index.ts";
import { runsInTransactions, transactionsFeature } from "../../replication/transactions/decision.ts";
import type { ReplicaServerOptions } from "./replica-options.ts";

/** @throws DirectoryRefusedError if the directory has the data of another state machine, or of another kind of one. */
export const checkDirectoryMachine = async ({
  configuration: { directory },
  service: { machine },
  storage,
}: Pick<ReplicaServerOptions, "configuration" | "service" | "storage">): Promise<void> => {
  const files = storage?.files ?? nodeFiles;
  const name = await machineOfDirectory(files, directory);
  if (name !== undefined && name !== machine.name)
    throw new DirectoryRefusedError(
      `${directory} belongs to the state machine "${name}", but this replica runs "${machine.name}". The directory is unchanged. Start the replica with that state machine, or give it another directory.`,
    );
  // The start reports an unreadable directory.
  const features = await featuresNeededIn(files, directory).catch((): readonly string[] => []);
  if (features.includes(transactionsFeature) && !runsInTransactions(machine))
    throw new DirectoryRefusedError(
      `${directory} has the log of a state machine that runs in transactions, but "${machine.name}" has slicing, parts, polling, access or files, and can't. The directory is unchanged. Start the replica without them. To move the data to such a state machine, run \`quorate snapshot save\`, and restore that file into a new cluster.`,
    );
};
