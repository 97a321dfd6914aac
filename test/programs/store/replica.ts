// The program of a replica. It ends as `quorate serve` does, which has no setting for the size of segments.
import { failureOf } from "../../../src/tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../src/tools/errors/exit-code.ts";
import { builds } from "./builds.ts";
import { configurationOf, type ReplicaSettings, startedLine } from "./layout.ts";
import { tearingFiles } from "./tearing-files.ts";

const settings: ReplicaSettings = JSON.parse(process.env["REPLICA"]!);

const fail = (error: unknown): never => {
  const { exitCode, message, at } = failureOf(error);
  console.error(`${message}${at === undefined ? "" : ` (${at})`}: exits with ${exitCode}`);
  process.exit(exitCode);
};

const files = settings.tears === true && { files: tearingFiles((await import("quorate/node")).nodeFiles) };
const storage = { segmentBytes: settings.segmentBytes, ...files };
const build = builds[settings.build];
const server = await build.serve({ configuration: configurationOf(settings), storage, onFailure: fail }).catch(fail);
// This exit code makes the simulator start the replica again, unless the test has stopped it.
if (build.hasGrpc) process.on("SIGTERM", () => server.close().then(() => process.exit(exitUnavailable), fail));
console.log(startedLine);
