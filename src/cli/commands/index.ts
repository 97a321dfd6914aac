// The commands as `quorate --help` lists them. Each one declares its arguments and options in the file that implements
// it. That file is loaded only when the command runs, so that `quorate kv get` does not load the simulator.

import type { Command } from "commander";
import type { Finish } from "../options/common-options.ts";

type Declare = (command: Command, finish: Finish) => void;

interface ListedCommand {
  readonly name: string;
  readonly summary: string;
  readonly load: () => Promise<Declare>;
}

interface CommandGroup {
  readonly heading: string;
  readonly commands: readonly ListedCommand[];
}

export const commandGroups: readonly CommandGroup[] = [
  {
    heading: "Learn:",
    commands: [
      {
        name: "demo",
        summary: "run a protocol that holds, and the same with a known bug",
        load: async () => (await import("./learn/demo.ts")).declareDemo,
      },
      {
        name: "studio",
        summary: "see runs in a web page, and break them there",
        load: async () => (await import("./learn/studio/studio.ts")).declareStudio,
      },
      {
        name: "lab",
        summary: "find lessons and scenarios, or describe one",
        load: async () => (await import("./learn/lab/lab.ts")).declareLab,
      },
      {
        name: "exercise",
        summary: "write a protocol as homework, and grade it",
        load: async () => (await import("./learn/exercise/exercise.ts")).declareExercise,
      },
      {
        name: "play",
        summary: "run a scripted Raft scenario step by step, or list them",
        load: async () => (await import("./learn/play.ts")).declarePlay,
      },
      {
        name: "happened-before",
        summary: "tell whether one event of a trace led to another",
        load: async () => (await import("./learn/happened-before.ts")).declareHappenedBefore,
      },
      {
        name: "models",
        summary: "compute the weakest system model for each problem",
        load: async () => (await import("./learn/models/models.ts")).declareModels,
      },
      {
        name: "bounds",
        summary: "compute how many processes tolerate f faulty ones",
        load: async () => (await import("./learn/bounds/bounds.ts")).declareBounds,
      },
      {
        name: "measure",
        summary: "print and plot a curve of the textbook, or list them",
        load: async () => (await import("./learn/measure/measure.ts")).declareMeasure,
      },
      {
        name: "swim",
        summary: "run gossip membership on real processes",
        load: async () => (await import("./learn/swim/swim.ts")).declareSwim,
      },
    ],
  },
  {
    heading: "Verify:",
    commands: [
      {
        name: "run",
        summary: "test a scenario or your own file under random faults",
        load: async () => (await import("./verify/run.ts")).declareRun,
      },
      {
        name: "explore",
        summary: "check every reachable state of a scenario, within bounds",
        load: async () => (await import("./verify/explore/explore.ts")).declareExplore,
      },
      {
        name: "replay",
        summary: "replay one run",
        load: async () => (await import("./verify/replay.ts")).declareReplay,
      },
      {
        name: "export",
        summary: "convert a trace file for other programs",
        load: async () => (await import("./verify/export.ts")).declareExport,
      },
      {
        name: "check",
        summary: "check a recorded history against a consistency model",
        load: async () => (await import("./verify/check/check.ts")).declareCheck,
      },
      {
        name: "maelstrom",
        summary: "test nodes in any language, as Maelstrom does",
        load: async () => (await import("./verify/maelstrom/maelstrom.ts")).declareMaelstrom,
      },
      {
        name: "matrix",
        summary: "search each scenario in several system models",
        load: async () => (await import("./verify/matrix/matrix.ts")).declareMatrix,
      },
      {
        name: "mutants",
        summary: "inject each known bug, and check that it is found",
        load: async () => (await import("./verify/mutants/mutants.ts")).declareMutants,
      },
      {
        name: "merge",
        summary: "join the results of a search that ran in shards",
        load: async () => (await import("./verify/merge.ts")).declareMerge,
      },
    ],
  },
  {
    heading: "Use the store:",
    commands: [
      {
        name: "kv",
        summary: "read, write and watch keys; export and import them",
        load: async () => (await import("./store/kv/kv.ts")).declareKeyValue,
      },
      {
        name: "lease",
        summary: "grant, renew and revoke leases, whose keys expire",
        load: async () => (await import("./store/lease.ts")).declareLease,
      },
      {
        name: "lock",
        summary: "run a command while holding a lock",
        load: async () => (await import("./store/lock/lock.ts")).declareLock,
      },
      {
        name: "elect",
        summary: "take part in a leader election, or observe it",
        load: async () => (await import("./store/lock/lock.ts")).declareElect,
      },
      {
        name: "compact",
        summary: "discard the history before a revision",
        load: async () => (await import("./store/compact.ts")).declareCompact,
      },
    ],
  },
  {
    heading: "Operate a cluster:",
    commands: [
      {
        name: "up",
        summary: "start a local cluster, with durable storage and mutual TLS",
        load: async () => (await import("./operate/up.ts")).declareUp,
      },
      {
        name: "setup",
        summary: "write the files for a cluster on several machines",
        load: async () => (await import("./operate/setup/setup.ts")).declareSetup,
      },
      {
        name: "serve",
        summary: "run one replica of a cluster",
        load: async () => (await import("./operate/serve.ts")).declareServe,
      },
      {
        name: "status",
        summary: "show the leader and the state of each replica",
        load: async () => (await import("./operate/status/status.ts")).declareStatus,
      },
      {
        name: "member",
        summary: "list or change the replicas, or transfer leadership",
        load: async () => (await import("./operate/member/member.ts")).declareMember,
      },
      {
        name: "auth",
        summary: "manage users, roles and revoked certificates",
        load: async () => (await import("./operate/auth/auth.ts")).declareAuth,
      },
      {
        name: "certs",
        summary: "create a local CA and certificates for replicas and clients",
        load: async () => (await import("./operate/certs.ts")).declareCerts,
      },
      {
        name: "log",
        summary: "inspect the log of a replica",
        load: async () => (await import("./operate/log-dump.ts")).declareLog,
      },
      {
        name: "directory",
        summary: "verify the data directory of a stopped replica",
        load: async () => (await import("./operate/verify-directory.ts")).declareDirectory,
      },
      {
        name: "snapshot",
        summary: "save, verify and restore a backup of the whole state",
        load: async () => (await import("./operate/snapshot/snapshot.ts")).declareSnapshot,
      },
      {
        name: "recover",
        summary: "continue with the only replica that is left of a cluster",
        load: async () => (await import("./operate/recover.ts")).declareRecover,
      },
      {
        name: "mark-restored",
        summary: "prepare data directories that were copied back",
        load: async () => (await import("./operate/mark-restored.ts")).declareMarkRestored,
      },
    ],
  },
  {
    heading: "Other:",
    commands: [
      {
        name: "completion",
        summary: "print completions for a shell",
        load: async () => (await import("./completion.ts")).declareCompletion,
      },
    ],
  },
];
