import { type Command, Option } from "commander";
import { readLocalCluster } from "../../../service/server/local-cluster/local-cluster.ts";
import { usage } from "../../../tools/errors/cli-error.ts";

/** Selects stopped replicas. */
export interface ReplicaFlags {
  readonly config?: string;
  readonly data?: string;
}

/** The configuration files of the selected replicas: at least one. */
export const replicaFilesOf = ({ config, data }: ReplicaFlags): readonly string[] => {
  if (config !== undefined) return [config];
  if (data === undefined)
    throw usage("name a replica with --config FILE, or a cluster of `quorate up` with --data DIR");
  const files = [...readLocalCluster(data).replicaFiles.values()];
  if (files.length === 0) throw usage(`${data} has no configuration file of a replica: name one with --config FILE`);
  return files;
};

export const addReplicaOptions = (command: Command): Command =>
  command
    .option("--config <FILE>", "the configuration file of a replica")
    .addOption(new Option("--data <DIR>", "all replicas in a directory of `quorate up`").conflicts("config"));
