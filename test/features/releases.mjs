// Earlier releases: their programs, data and replicas.
import { tests } from "./tests.mjs";

const stored = "test/released/stored.slow.test.ts";
const upgrades = "test/released/mixed-versions.slow.test.ts";
const json = "test/released/json-output.slow.test.ts";

export const releases = {
  "releases: stored data": {
    sources: ["src/service/host/directory/", "src/service/store/snapshots/"],
    works: tests(
      stored,
      "data stored by 0.1.0",
      "data stored by 0.2.0",
      "data stored by 0.3.0",
      "data stored by 0.4.0",
      "data stored by 0.5.0",
      "data stored by 0.6.0",
      "a killed ledger of 0.6.0",
      "takes over the files of the reserve",
      "replays to the hash",
    ),
    refuses: tests(stored, "the superblock reveals", "the seal of a killed replica"),
  },
  "releases: rolling upgrades": {
    sources: [
      "src/service/host/transport/features",
      "src/service/host/transport/upgrade-window",
      "src/service/replication/entry",
    ],
    works: tests(
      upgrades,
      "a rolling upgrade, with a rollback",
      "a custom state machine under load moves to transactions",
    ),
    refuses: ["test/released/downgrade.slow.test.ts", "test/e2e/service/older-replicas.test.ts"],
  },
  "releases: names and JSON": {
    sources: ["src/entries/"],
    works: [
      "test/released/names.test.ts",
      "test/released/store-output.slow.test.ts",
      ...tests(json, "results of 0.4.0 stay", "results of 0.5.0 stay"),
    ],
    refuses: "test/released/saved-runs.test.ts: is refused if the code has changed",
  },
  "releases: run hashes": {
    sources: ["src/tools/simulator/engine/run-hashes.ts"],
    works: "test/determinism/determinism.slow.test.ts: gives its stored hash",
    refuses: "test/determinism/determinism.slow.test.ts: reports the first event",
  },
  "releases: an operator's folder and log": {
    sources: ["src/cli/commands/operate/setup/", "src/service/server/log/"],
    works: ["test/released/setup.slow.test.ts", "test/released/log.slow.test.ts"],
    refuses: "test/released/log.slow.test.ts",
  },
  "releases: a student's links, progress and work": {
    sources: ["src/studio/course/progress-store.ts", "src/studio/exercise/workspace/saved-work.ts"],
    works: [
      "test/released/lesson-links.test.ts",
      "test/released/progress.test.ts",
      "test/web/released-link.test.ts: that 0.5.0 has stored",
    ],
    refuses: "test/released/progress.test.ts: unless its question is new",
  },
};
