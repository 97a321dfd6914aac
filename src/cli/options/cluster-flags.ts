import { existsSync } from "node:fs";
import { join } from "node:path";
import { shellWord } from "../../service/host/shell-word.ts";
import { hasLocalCluster } from "../../service/server/index.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import { clusterVariable, dataDefault } from "./data-default.ts";

/** Selects a cluster. */
export interface ClusterFlags {
  readonly data?: string;
  readonly cluster?: string;
  readonly user?: string;
  readonly passwordFile?: string;
  readonly json?: boolean;
}

/** The cluster file that `--cluster` or the environment names. `--data` takes precedence over the environment. */
export const namedClusterFile = ({ cluster, data }: ClusterFlags): string | undefined => {
  const file = process.env[clusterVariable];
  if (cluster !== undefined || data !== undefined || !file) return cluster;
  if (!existsSync(file)) throw usage(`${clusterVariable} names ${file}, which does not exist: correct it, or unset it`);
  return file;
};

/**
 * The cluster file for clients.
 *
 * @throws CliError if there is none.
 */
export const clusterFileOf = (flags: ClusterFlags): string => {
  const named = namedClusterFile(flags);
  if (named !== undefined) return named;
  const { data = dataDefault } = flags;
  if (!hasLocalCluster(data))
    throw usage(
      `there is no cluster in ${data}: start one with \`npx quorate up --data ${shellWord(data)}\`, or name a cluster file with --cluster or ${clusterVariable}`,
    );
  return join(data, "cluster.json");
};
