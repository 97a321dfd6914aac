// One replica process of a chaos run. It runs the same server as `quorate serve`, on a disk that can be filled and that
// loses unsynced writes when the process is killed.

import { replicatedService } from "quorate/machines";
import { DirectoryRefusedError, DiskFullError, type HostEvent, holdingFiles } from "quorate/node";
import {
  type AnyService,
  lyingStack,
  nodeFiles,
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
import { exitRefused, type ReplicaCommand, type ReplicaMessage, type ReplicaOptions } from "./replica-ipc.ts";
import { followRoutes, setRoutes } from "./routes.ts";
import { StorageMoments } from "./storage-moments.ts";

const lyingStacks = { "to all": lyingStack, "to clients": wrongAnswersStack } as const;
const exitFault = 70;
const statusIntervalMs = 50;

/** The IPC channel closes when the harness exits, and this process then exits too. */
const report = (line: ReplicaMessage): void => {
  if (process.connected) process.send!(line);
};

const end = (error: Error): void => {
  const { code = error.name } = error as { readonly code?: string };
  const exitCode = error instanceof DirectoryRefusedError ? exitRefused : exitFault;
  const line: ReplicaMessage = { kind: "failed", code, message: error.stack ?? error.message };
  if (process.connected) process.send!(line, () => process.exit(exitCode));
  else process.exit(exitCode);
};

const lineOf = (event: HostEvent | ReplicaEvent): ReplicaMessage => {
  if (event.kind === "diverged") return { kind: "diverged", index: event.index };
  if (event.kind === "session opened" || event.kind === "session ended")
    return { kind: "session", isOpen: event.kind === "session opened", peer: event.peer };
  return { kind: "event", name: event.kind };
};

const main = async (replicaOptions: ReplicaOptions): Promise<void> => {
  const { file, broken, lies, syncMs, parts, snapshotEvery, entriesKept, routes, retentionMs } = replicaOptions;
  const moments = new StorageMoments(() => report({ kind: "frozen" }));
  setRoutes(routes);
  followRoutes();
  let { tears } = replicaOptions;
  const disk = fillingFiles(nodeFiles, DiskFullError, () => tears);
  // A replica exits if it can write nothing at startup, so such a fault takes effect only once it is serving.
  let isServing = false;
  let space: Space = replicaOptions.isFull ? "full" : "enough";
  disk.setSpace(space);
  process.on("disconnect", () => process.exit(0));
  process.on("message", (command: ReplicaCommand) => {
    if (command.kind === "routes") return setRoutes(command.routes);
    if (command.kind === "freeze") return moments.freezeAt(command.moment, command.skipped);
    if (command.kind === "tearing") {
      tears = command.tears;
      return;
    }
    space = command.space;
    if (isServing) disk.setSpace(space);
  });
  const options: ReplicaServerOptions = {
    configuration: readReplicaConfiguration(file),
    service: replicatedService(storeOf(broken), { hashEvery: 64, replica: { snapshotEvery } }) as AnyService,
    raft: {
      entriesKept,
      // The leader serves reads without confirming its leadership, and doesn't step down when it loses its quorum.
      ...(broken === "stale-reads" ? { rules: { readsAskQuorum: () => false, checksQuorum: () => false } } : {}),
    },
    storage: {
      files: holdingFiles(disk.files, {
        syncMs,
        get parts() {
          return tears ? parts : 1;
        },
        lies: broken === "no-sync",
      }),
      segmentBytes: 256 * 1024,
    },
    onMark: (_module, name) => report({ kind: "mark", name }),
    onEvent: (event) => report(lineOf(event)),
    onFailure: end,
  };
  const buildStack = lies === null ? pbftStack : lyingStacks[lies];
  const server = await ReplicaServer.start(
    withOverrides(retentionMs === undefined ? options : moments.observed(options, retentionMs), {
      pbftStack: (pbft, links) => buildStack({ ...pbft, checkpointEvery: snapshotEvery }, links),
    }),
  );
  isServing = true;
  disk.setSpace(space);
  report({ kind: "serving" });
  setInterval(() => {
    // The state of the store always has a hash.
    const { role, term, commit, hashedAt, stateHash, snapshot, configuration, repair } = server.status();
    const isWhole = repair === undefined;
    const residentBytes = process.memoryUsage.rss();
    report({
      kind: "standing",
      standing: {
        role,
        term,
        commit,
        hashedAt,
        stateHash: stateHash!,
        residentBytes,
        isWhole,
        tears,
        snapshot,
        ...configuration,
      },
    });
  }, statusIntervalMs);
};

process.on("uncaughtException", end);
process.on("unhandledRejection", (reason) => end(reason as Error));
await main(JSON.parse(process.argv[2]!) as ReplicaOptions);
