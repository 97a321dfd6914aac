import { setTimeout as sleep } from "node:timers/promises";
import type { Command } from "commander";
import { socketConnector } from "../../../service/client/connection/socket-connector.ts";
import { keepingOwner } from "../../../service/host/directory/directory-owner.ts";
import { type ReplicaConfiguration, ReplicaServer, readReplicaConfiguration } from "../../../service/server/index.ts";
import { markRestored } from "../../../service/server/replica/mark-restored.ts";
import { MemberRegistry } from "../../../service/server/replica/member-registry.ts";
import { checkSharedInit } from "../../../service/server/replica/shared-init.ts";
import { addressOf, addressText } from "../../../service/wire/configuration-fields.ts";
import { CliError, usage } from "../../../tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../tools/errors/exit-code.ts";
import { exitCodes } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { type FloorFlags, floorWarnings, restoreAfter, revisionOption, warnOf } from "../../options/restore-floor.ts";
import { print, printJson } from "../../terminal/terminal.ts";
import { askReplica } from "./ask-replica.ts";
import { loadService } from "./load-machine.ts";

/** Options of `quorate recover`. */
export interface RecoverFlags extends FloorFlags {
  readonly config: string;
  readonly json?: boolean;
}

const leadMsMax = 60_000;
const lookMs = 20;

/** Waits until the replica is the only voter, leads, and has applied its whole log. */
const awaitAlone = async (server: ReplicaServer, member: number, failed: () => Error | null): Promise<number> => {
  const until = performance.now() + leadMsMax;
  while (performance.now() < until) {
    const failure = failed();
    if (failure !== null) throw failure;
    const { leader, commit, applied, configuration } = server.status();
    const isAlone = configuration.voters.length === 1 && configuration.voters[0] === member;
    if (leader === member && isAlone && applied > 0 && applied === commit) return applied;
    await sleep(lookMs);
  }
  throw new CliError(exitUnavailable, `replica ${member} did not become leader within ${leadMsMax / 1_000} s`);
};

/** @throws CliError if another replica leads. Recovery would then split a working cluster in two. */
const checkNoLeader = async ({
  cluster,
  member,
  members,
  security,
  directory,
}: ReplicaConfiguration): Promise<void> => {
  const connector = await socketConnector(security, cluster);
  // Members that have joined or moved are not in the configuration file, which may have newer addresses in turn.
  const known = await MemberRegistry.open(member, directory, members);
  const logged = [...known.peers.addresses.keys()].map((id) => ({ id, client: addressOf(known.clientOf(id) ?? "") }));
  const asked = new Map(
    [...members, ...logged].map((one) => [`${one.id} ${one.client && addressText(one.client)}`, one]),
  );
  const answers = await Promise.all(
    [...asked.values()].map(({ id, client }) =>
      id === member || client === undefined
        ? null
        : askReplica(connector, id, client, { kind: "status", id: 1 }).catch(() => null),
    ),
  );
  for (const answer of answers)
    if (answer?.kind === "report" && answer.report.leader !== null && answer.report.leader !== member)
      throw usage(
        `cluster ${cluster} still has a leader, replica ${answer.report.leader}, so it needs no recovery: start this replica, or replace it with \`quorate member replace\`. To recover anyway, first stop all replicas`,
      );
};

/** `quorate recover`: makes the survivor of a lost majority the only member. */
const recover = async (flags: RecoverFlags): Promise<number> => {
  const { config, json = false } = flags;
  const configuration = readReplicaConfiguration(config);
  const { member } = configuration;
  if (configuration.pbft !== undefined)
    throw usage(
      "a cluster on PBFT cannot continue with one replica, which may lie: recover is only offered for clusters on Raft",
    );
  await checkNoLeader(configuration);
  // A refusal must come before the directory is marked.
  const service = await checkSharedInit({ configuration, service: await loadService(configuration) });
  // This runs last, after the server has closed, and also after a failure.
  using _owner = keepingOwner(configuration.directory);
  const { floor } = await markRestored(configuration, (after) => restoreAfter(after, flags), { acceptsLoss: true });
  warnOf(floorWarnings(floor, flags, configuration.etcd !== undefined));
  let failure: Error | null = null;
  await using server = await ReplicaServer.start({
    configuration,
    service,
    raft: { isSurvivor: true },
    onFailure: (error) => {
      failure = error;
    },
  }).catch((error: unknown) => {
    warnOf([
      "The directory stays marked as restored: its next start raises the revisions, and ends leases and watches.",
    ]);
    throw error;
  });
  const applied = await awaitAlone(server, member, () => failure);
  if (json) printJson({ member, applied });
  else
    print(
      `replica ${member} is now the only member, with ${applied} entries.\nRevisions are raised, and all leases and watches have ended.\nStart it, then add replicas with new ids and new data directories.\n`,
    );
  return 0;
};

export const declareRecover = (command: Command, finish: Finish): void => {
  command
    .description(
      "For a cluster that has lost the disks of a majority for good. Makes the replica of FILE the only member, with the data on its disk, then exits. Acknowledged writes may be missing, so it raises the revisions and ends all leases and watches. Stop all replicas first, and never start the others again. If you run it as root, the files still belong to the replica's user afterwards.",
    )
    .requiredOption("--config <FILE>", "the configuration file of the replica with the most data")
    .addOption(revisionOption())
    .option("--json", "print JSON")
    .addHelpText("after", exitCodes())
    .action(async (flags) => finish(await recover(flags)));
};
