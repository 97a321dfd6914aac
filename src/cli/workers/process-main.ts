// The program of each real process.
import { serveRelay } from "../../tools/real-processes/serve-relay.ts";
import { type ProcessJob, prepareJob } from "./prepare-job.ts";

await serveRelay((job) => prepareJob(job as ProcessJob));
