// The built server and client under all faults: `quorate run test/programs/store/store.system.ts#current`.
import { specifications } from "quorate/check";
import { type System, system } from "quorate/programs";
import { type BuildName, builds } from "./builds.ts";
import { exerciseStore } from "./exercise-store.ts";
import { dataFolder, hostOf, replicaIds } from "./layout.ts";
import { terminal } from "./operator.ts";
import { withDeadlines } from "./steps.ts";

const replicaHosts = replicaIds.map(hostOf);

const storeOf = (build: BuildName, busyMs: number): System =>
  system({
    hosts: {
      ...Object.fromEntries(
        replicaHosts.map((host) => [host, { run: "./replica.ts", disk: dataFolder, manual: true }]),
      ),
      [terminal]: { run: builds[build].command, manual: true, restart: "never" },
    },
    faults: {
      hosts: replicaHosts,
      crashes: 3,
      powerLosses: 3,
      partitions: 2,
      resets: 4,
      delays: 2,
      pauses: 1,
      clockSteps: 1,
      fullDisks: 6,
      // The store promises to survive damage to a minority of its disks.
      damagedDisks: 1,
      descriptorLimits: 2,
      durationMsMax: Math.min(busyMs, 6_000),
    },
    linearizable: specifications.keyValue(),
    test: (sim) => exerciseStore(withDeadlines(sim), build, busyMs),
  });

export const current: System = storeOf("current", 20_000);

/** Short enough for every change. */
export const brief: System = storeOf("current", 1_000);

/** Needs the build of release 0.3.0 in `releasedFolder`. */
export const released: System = storeOf("released", 20_000);
