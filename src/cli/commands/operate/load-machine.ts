import { replicatedService } from "../../../service/replication/index.ts";
import type { AnyService, ReplicaConfiguration } from "../../../service/server/index.ts";
import { keyValueMachine } from "../../../service/store/index.ts";

type ServiceConfiguration = Pick<ReplicaConfiguration, "machine" | "quotaBytes" | "retention"> & {
  readonly directory?: string;
};

/** The service that a replica runs: the user's state machine, or the key-value store. */
export const loadService = async ({
  machine: file,
  quotaBytes,
  retention,
  directory,
}: ServiceConfiguration): Promise<AnyService> => {
  if (file === undefined)
    return replicatedService(
      keyValueMachine({ storeBytesMax: quotaBytes, ...(retention && { retention }) }),
    ) as AnyService;
  const { loadMachineFile } = await import("./load-machine-file.ts");
  return loadMachineFile(file, directory);
};
