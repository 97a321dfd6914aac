// One replica of a chaos run, as a process of its own: the server that `quorate serve` runs, on a disk that loses what was
// not synced when the process is killed, and that can be filled.

import { replicatedService } from "quorate/machines";
import { DirectoryRefusedError, type HostEvent, holdingFiles, nodeFiles } from "quorate/node";
import {
  type AnyService,
  lyingStack,
  pbftStack,
  type ReplicaEvent,
  ReplicaServer,
  type ReplicaServerOptions,
  readReplicaConfiguration,
  withOverrides,
  wrongAnswersStack,
} from "#internals";
import { storeOf } from "./broken-stores.ts";
import { fillingFiles, type Space } from "./filling-files.ts";
import { exitRefused, type ReplicaCommand, type ReplicaOrders, type ReplicaReportLine } from "./orders.ts";
import { followRoutes, setRoutes } from "./routes.ts";

const lyingStacks = { "to all": lyingStack, "to clients": wrongAnswersStack } as const;
const exitFault = 70;
const standingMs = 50;

/** Without the run there is no channel, and this process ends too. */
const tell = (line: ReplicaReportLine): void => {
  if (process.connected) process.send!(line);
};

const end = (error: Error): void => {
  const { code = error.name } = error as { readonly code?: string };
  const exitCode = error instanceof DirectoryRefusedError ? exitRefused : exitFault;
  const line: ReplicaReportLine = { kind: "failed", code, message: error.stack ?? error.message };
  if (process.connected) process.send!(line, () => process.exit(exitCode));
  else process.exit(exitCode);
};

const lineOf = (event: HostEvent | ReplicaEvent): ReplicaReportLine => {
  if (event.kind === "diverged") return { kind: "diverged", index: event.index };
  if (event.kind === "session opened" || event.kind === "session ended")
    return { kind: "session", isOpen: event.kind === "session opened", peer: event.peer };
  return { kind: "event", name: event.kind };
};

const main = async (orders: ReplicaOrders): Promise<void> => {
  const { file, broken, lies, syncMs, parts, snapshotEvery, entriesKept, routes } = orders;
  setRoutes(routes);
  followRoutes();
  const disk = fillingFiles(nodeFiles);
  // A replica that starts without space ends, as documented; these are to run on.
  let isServing = false;
  let space: Space = "enough";
  process.on("disconnect", () => process.exit(0));
  process.on("message", (command: ReplicaCommand) => {
    if (command.kind === "routes") return setRoutes(command.routes);
    space = command.space;
    if (isServing) disk.setSpace(space);
  });
  const options: ReplicaServerOptions = {
    configuration: readReplicaConfiguration(file),
    service: replicatedService(storeOf(broken), { hashEvery: 64, replica: { snapshotEvery } }) as AnyService,
    raft: {
      entriesKept,
      // It answers reads without asking whether it still leads, and never looks whether a quorum follows it.
      ...(broken === "stale-reads" ? { rules: { readsAskQuorum: () => false, checksQuorum: () => false } } : {}),
    },
    storage: {
      files: holdingFiles(disk.files, { syncMs, parts, lies: broken === "no-sync" }),
      segmentBytes: 256 * 1024,
    },
    onMark: (_module, name) => tell({ kind: "mark", name }),
    onEvent: (event) => tell(lineOf(event)),
    onFailure: end,
  };
  const buildStack = lies === null ? pbftStack : lyingStacks[lies];
  const server = await ReplicaServer.start(
    withOverrides(options, {
      pbftStack: (pbft, links) => buildStack({ ...pbft, checkpointEvery: snapshotEvery }, links),
    }),
  );
  isServing = true;
  disk.setSpace(space);
  tell({ kind: "serving" });
  setInterval(() => {
    // The state of the store always has a hash.
    const { role, term, commit, hashedAt, stateHash, configuration } = server.status();
    tell({ kind: "standing", standing: { role, term, commit, hashedAt, stateHash: stateHash!, ...configuration } });
  }, standingMs);
};

process.on("uncaughtException", end);
process.on("unhandledRejection", (reason) => end(reason as Error));
await main(JSON.parse(process.argv[2]!) as ReplicaOrders);
