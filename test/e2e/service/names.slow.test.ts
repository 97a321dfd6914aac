import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { run } from "../../judges/run.ts";
import { builtCommand } from "../../support/serve-process.ts";
import { scratchFolder } from "../cli/command.ts";

/** The system's resolver waits 150 s for a dead name, which is longer than any wait of the drill. */
const files = {
  "resolv.conf": "nameserver 127.0.0.1\nsearch a.test b.test\noptions ndots:2 timeout:30 attempts:5\n",
  "nsswitch.conf": "hosts: files dns\n",
  hosts: "127.0.0.1 localhost\n10.1.0.1\tlisted ALIAS # hidden\n",
};

it.each([
  ["names resolve as the system resolves them, with the hosts file and search domains", "compareWithSystem"],
  ["dead, slow and moved names delay no other connection, and the log and the status name them", "survive"],
])("%s", async (_name, drill) => {
  const folder = scratchFolder();
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const mounts = Object.keys(files).map((name) => `mount --bind "$0/${name}" /etc/${name}`);
  const script = ["PATH=$PATH:/usr/sbin:/sbin", "ip link set lo up", ...mounts, 'exec "$@"'].join(" && ");
  const program = fileURLToPath(new URL("names-drill.mjs", import.meta.url));
  const { code, output } = await run("unshare", [
    ...["--map-root-user", "--net", "--mount", "--pid", "--kill-child", "--mount-proc"],
    ...["sh", "-c", script, folder, process.execPath, "--import", "tsx", program, folder, builtCommand, drill],
  ]);
  expect(code, output).toBe(0);
});
