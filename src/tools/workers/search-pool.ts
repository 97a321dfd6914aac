import { builtFile } from "../package/built-files.ts";
import { heapMegabytesMax } from "./lost-report.ts";
import { WorkerPool } from "./worker-pool.ts";

/** A pool of search workers. */
export const searchPool = (size: number): WorkerPool =>
  new WorkerPool(builtFile("cli/workers/search-worker.js"), size, {
    // Without the second flag, Node ignores the callback by which a simulated program's `eval("import(…)")` is refused.
    execArgv: ["--no-warnings", "--experimental-vm-modules"],
    resourceLimits: { maxOldGenerationSizeMb: heapMegabytesMax },
  });
