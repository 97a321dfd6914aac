import { mkdtempSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { Windows } from "./student.ts";

/** The Windows on which this process runs. */
export const nativeWindows = (): Windows => {
  // The path of the temporary folder may have a short name, such as RUNNER~1.
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), "quorate-windows-")));
  const nodeFile = process.execPath;
  return {
    folder,
    home: folder,
    nodeFile,
    node: [nodeFile],
    // Only a shell could start npm.cmd, and it would split the project's path at the space.
    npm: [nodeFile, join(dirname(nodeFile), "node_modules", "npm", "bin", "npm-cli.js")],
    env: { ...process.env, NO_COLOR: "1" },
  };
};
