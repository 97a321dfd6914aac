import type { Command } from "commander";
import { keepingOwner } from "../../../service/host/directory/directory-owner.ts";
import { readReplicaConfiguration } from "../../../service/server/index.ts";
import { markRestored } from "../../../service/server/replica/mark-restored.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { exitCodes } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { type FloorFlags, floorWarnings, restoreAfter, revisionOption, warnOf } from "../../options/restore-floor.ts";
import { print, printJson } from "../../terminal/terminal.ts";
import { addReplicaOptions, type ReplicaFlags, replicaFilesOf } from "./replica-files.ts";

/** Options of `quorate mark-restored`. */
export interface MarkRestoredFlags extends FloorFlags, ReplicaFlags {
  readonly json?: boolean;
}

/** `quorate mark-restored`: tells stopped replicas that their directories were copied back. */
const markRestoredReplicas = async (flags: MarkRestoredFlags): Promise<number> => {
  const replicas: { readonly member: number; readonly revision: number }[] = [];
  const warnings: string[] = [];
  for (const configuration of replicaFilesOf(flags).map((file) => readReplicaConfiguration(file))) {
    if (configuration.pbft !== undefined)
      throw usage("a cluster on PBFT has no leases, tokens or watches: start its replicas without this step");
    using _owner = keepingOwner(configuration.directory);
    const { floor } = await markRestored(configuration, (after) => restoreAfter(after, flags), { acceptsLoss: false });
    warnings.push(...floorWarnings(floor, flags, configuration.etcd !== undefined));
    replicas.push({ member: configuration.member, revision: floor });
    if (flags.json !== true) print(`replica ${configuration.member} is marked as restored\n`);
  }
  warnOf(warnings);
  if (flags.json === true) printJson({ replicas });
  else print("When the cluster starts, it raises its revisions and ends leases and watches.\n");
  return 0;
};

export const declareMarkRestored = (command: Command, finish: Finish): void => {
  addReplicaOptions(command)
    .description(
      "Run this for every replica after its directory was restored from a copy, before any replica starts. The cluster then raises its revisions and ends all leases and watches, so that running clients cannot mistake new numbers for old ones.",
    )
    .addOption(revisionOption())
    .option("--json", "print JSON")
    .addHelpText("after", exitCodes())
    .action(async (flags) => finish(await markRestoredReplicas(flags)));
};
