import { type Command, Option } from "commander";
import { usage } from "../../../runners/cli-error.ts";
import { readReplicaConfiguration } from "../../../server/index.ts";
import { readLocalCluster } from "../../../server/local-cluster/local-cluster.ts";
import { markRestored } from "../../../server/replica/restore-marker.ts";
import { exitCodes } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { type FloorFlags, restoreAfter, revisionOption } from "../../options/restore-floor.ts";
import { print, printJson } from "../../terminal/terminal.ts";

/** Options of `quorate mark-restored`. */
export interface MarkRestoredFlags extends FloorFlags {
  readonly config?: string;
  readonly data?: string;
  readonly json?: boolean;
}

const filesOf = ({ config, data }: MarkRestoredFlags): readonly string[] => {
  if (config !== undefined) return [config];
  if (data !== undefined) return [...readLocalCluster(data).replicaFiles.values()];
  throw usage("name a replica with --config FILE, or a cluster of `quorate up` with --data DIR");
};

/** `quorate mark-restored`: tells stopped replicas that their directories were copied back. */
const markRestoredReplicas = async (flags: MarkRestoredFlags): Promise<number> => {
  const replicas: { readonly member: number; readonly revision: number }[] = [];
  for (const configuration of filesOf(flags).map((file) => readReplicaConfiguration(file))) {
    if (configuration.pbft !== undefined)
      throw usage("a cluster on PBFT has no leases, tokens or watches: start its replicas without this step");
    const { floor } = await markRestored(configuration, (after) => restoreAfter(after, flags));
    replicas.push({ member: configuration.member, revision: floor });
    if (flags.json !== true) print(`replica ${configuration.member} is marked as restored\n`);
  }
  if (flags.json === true) printJson({ replicas });
  else print("When the cluster starts, it raises its revisions and ends leases and watches.\n");
  return 0;
};

export const declareMarkRestored = (command: Command, finish: Finish): void => {
  command
    .description(
      "Run this for every replica after its directory was restored from a copy, before any replica starts. The cluster then raises its revisions and ends all leases and watches, so that running clients cannot mistake new numbers for old ones.",
    )
    .option("--config <FILE>", "the configuration file of a replica")
    .addOption(new Option("--data <DIR>", "all replicas in a directory of `quorate up`").conflicts("config"))
    .addOption(revisionOption())
    .option("--json", "print JSON")
    .addHelpText("after", exitCodes())
    .action(async (flags) => finish(await markRestoredReplicas(flags)));
};
