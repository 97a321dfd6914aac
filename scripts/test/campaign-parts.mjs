import { except } from "./picks.mjs";
import { isPure, testFiles } from "./test-files.mjs";

const isIn = (pattern) => (file) => pattern.test(file);

/** A test file belongs to the first part that accepts it. Split a part when it takes more than an hour on two cores. */
const parts = {
  "store-protocol-tests": isIn(/^src\/(course\/service-scenarios\/store|service\/(replication|store))\//),
  "protocol-tests": isIn(/^src\/(course\/(textbook|service-scenarios)|service\/consensus)\//),
  "tool-tests": isPure,
  "process-tests": isIn(/^test\/e2e\/cli\/processes\./),
  "lab-process-tests": isIn(/^test\/e2e\/cli\/processes-of-lab\./),
  "cli-tests": isIn(/^(src\/(cli|tools|programs)|test\/e2e\/cli)\//),
  "course-tests": isIn(/^test\/(course|exercises|conformance|determinism)\//),
  "repository-tests": isIn(/^test\/repository\//),
  "release-tests": isIn(/^test\/released\//),
  "service-tests": isIn(/^(src|test\/e2e\/service)\//),
  "fault-tests": isIn(/^test\/(chaos|e2e\/(damage|processes|hosts))\//),
  "windows-tests": isIn(/^test\/windows\//),
  "simulated-store-tests": isIn(/^test\/programs\/store\//),
  "program-tests": isIn(/^test\/programs\//),
  "track-record-tests": isIn(/^test\/track-record\//),
  web: isIn(/^test\/web\//),
  "other-tests": () => true,
};

/** The tests of a file run one after the other. If that takes too long, some of them leave its part and form another. */
const splitParts = {
  "raft-exercise-tests": { file: "test/exercises/all-cases.slow.test.ts", pattern: "^(raft|key-value|sharded-store) " },
  "more-simulated-store-tests": { file: "test/programs/store/store.slow.test.ts", pattern: "in batch [5-9] of seeds" },
};

export const testPartNames = [...Object.keys(parts), ...Object.keys(splitParts)];

const allFiles = testFiles();

function remainingTests(file) {
  const patterns = Object.values(splitParts).flatMap((pick) => (pick.file === file ? [pick.pattern] : []));
  return patterns.length === 0 ? { file } : { file, pattern: except(patterns) };
}

export function picksOfPart(name) {
  if (name in splitParts) return [{ ...splitParts[name], missing: `the pattern of the part ${name} selects no test` }];
  return allFiles.filter((file) => Object.keys(parts).find((part) => parts[part](file)) === name).map(remainingTests);
}
