import { join } from "node:path";
import { shellWord } from "../../service/host/shell-word.ts";
import { hasLocalCluster } from "../../service/server/index.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import { dataDefault } from "./data-default.ts";

/** Selects a cluster. */
export interface ClusterFlags {
  readonly data?: string;
  readonly cluster?: string;
  readonly user?: string;
  readonly passwordFile?: string;
  readonly json?: boolean;
}

/**
 * The cluster file for clients.
 *
 * @throws CliError if there is none.
 */
export const clusterFileOf = ({ cluster, data = dataDefault }: ClusterFlags): string => {
  if (cluster !== undefined) return cluster;
  if (!hasLocalCluster(data))
    throw usage(
      `there is no cluster in ${data}: start one with \`npx quorate up --data ${shellWord(data)}\`, or name a cluster file with --cluster`,
    );
  return join(data, "cluster.json");
};
