import type { Command } from "commander";
import { verifyDirectory } from "../../../service/server/replica/verify-directory.ts";
import { exitStorage } from "../../../tools/errors/exit-code.ts";
import { exitCodes } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { print, printJson } from "../../terminal/terminal.ts";
import { dataDirectoryOf } from "./data-directory.ts";

const remedy = `Start the replica: it repairs what its copies or the other replicas have.
If it refuses to start, see "When a replica needs you" in docs/store/disks.md.
`;

const verify = async (path: string, { json }: { readonly json?: boolean }): Promise<number> => {
  const directory = dataDirectoryOf(path, ["log", "replica.json", "superblock"]);
  const { verifiedBytes, damage, unverified } = await verifyDirectory(directory);
  if (json === true) printJson({ directory, verifiedBytes, damage, unverified });
  else {
    print(
      `${directory}: ${damage.length === 0 ? "no damage" : "DAMAGED"}, ${verifiedBytes.toLocaleString("en-US")} bytes verified\n`,
    );
    for (const finding of damage) print(`  damage: ${finding}\n`);
    for (const part of unverified) print(`  not verified: ${part}\n`);
    if (damage.length > 0) print(remedy);
  }
  return damage.length === 0 ? 0 : exitStorage;
};

export const declareDirectory = (directory: Command, finish: Finish): void => {
  directory
    .command("verify")
    .summary("check the data directory of a stopped replica for damage")
    .description(
      "Verifies the checksums of the log and of the last checkpoint's files, compares the JSON files with their copies, and checks that the log reaches as far as it was synced. Only reads, so the volume may be read-only. Exits with 74 if it finds damage.",
    )
    .argument("<PATH>", "the data directory of a stopped replica, or its configuration file")
    .option("--json", "print JSON")
    .addHelpText("after", exitCodes())
    .action(async (path, flags) => finish(await verify(path, flags)));
};
