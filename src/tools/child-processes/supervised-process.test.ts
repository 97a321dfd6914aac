import { expect, it } from "vitest";
import { runningProcesses } from "./process-table.ts";
import { backlogBytesMax, type ProcessOptions, SupervisedProcess } from "./supervised-process.ts";

const start = (script: string, onLine: ProcessOptions["onLine"] = () => undefined): SupervisedProcess =>
  new SupervisedProcess({ marker: "QUORATE_TEST_PROCESS", command: "sh", args: ["-c", script], onLine });

it("refuses input beyond its backlog while paused, and delivers all that it took after resuming", async () => {
  let lines = 0;
  const child = start("exec cat", () => lines++);
  child.signal("SIGSTOP");
  const line = `${"x".repeat(2 ** 20 - 1)}\n`;
  let taken = 0;
  while (taken < 100 && child.write(line)) taken++;
  expect(taken * line.length).toSatisfy((bytes: number) => bytes > backlogBytesMax && bytes < 1.1 * backlogBytesMax);
  child.signal("SIGCONT");
  await expect.poll(() => lines).toBe(taken);
  child.signal("SIGKILL");
  expect(await child.ended).toEqual({ kind: "signalled", signal: "SIGKILL" });
});

it("ends what a wrapper script started, and ignores input after its end", async () => {
  const child = start("sleep 600 & echo $!; exit 4");
  expect(await child.ended).toEqual({ kind: "exited", code: 4 });
  child.write("late\n");
  const [pid] = child.lastLines("stdout").map(Number);
  expect(pid).toBeGreaterThan(1);
  await expect.poll(() => runningProcesses("UNUSED").map((one) => one.pid)).not.toContain(pid);
});

it.each([
  ["an event", "/no/such/program", "ENOENT"],
  ["an exception", `${process.execPath}/below-a-file`, "ENOTDIR"],
])("a failure to start that Node reports as %s is the end of the process", async (_how, command, code) => {
  const child = new SupervisedProcess({ marker: "QUORATE_TEST_PROCESS", command, args: [] });
  child.write("lost\n");
  child.signal("SIGKILL");
  expect(await child.ended).toMatchObject({ kind: "not started", error: { code } });
});
