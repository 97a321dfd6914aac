import { isPure, testFiles } from "./test-files.mjs";

const isIn = (pattern) => (file) => pattern.test(file);

/** A test file belongs to the first part that accepts it. Split a part when it takes more than an hour. */
const parts = {
  "protocol-tests": isIn(/^src\/(course\/(textbook|service-scenarios)|service\/(consensus|replication|store))\//),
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
  web: isIn(/^test\/web\//),
  "other-tests": () => true,
};

export const testPartNames = Object.keys(parts);

const allFiles = testFiles();

export const filesOfPart = (name) =>
  allFiles.filter((file) => testPartNames.find((part) => parts[part](file)) === name);
