import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { quorateHere } from "../cli/command.ts";
import { runNode, store } from "./run.ts";

it.each([
  ["1", "echo", ""],
  ["3c", "broadcast", ""],
  ["4", "g-counter", "--rate 100"],
  ["5b", "kafka", ""],
  ["6c", "txn-rw-register local", "--availability total --nemesis partition"],
])("challenge %s is passed by %s", async (challenge, node, repeated) => {
  const { status, text } = await runNode(node, `--challenge ${challenge} ${repeated}`);
  expect({ status, text }).toEqual({ status: 0, text: expect.stringContaining(`Challenge ${challenge} passed`) });
});

it.each(["lin-kv", "kafka", "txn-list-append", "txn-rw-register", "unique-ids"])(
  "a node that keeps its state in a service passes %s although its calls time out",
  async (workload) => {
    const { status, text } = await runNode(
      workload,
      "--nemesis kill,pause --nemesis-interval 2 --time-limit 12 --rate 50",
    );
    expect({ status, text }).toEqual({ status: 0, text: expect.stringContaining("did not answer") });
    expect(text).not.toContain("stricter");
  },
);

it("the Python node of the guide passes challenge 1", async () => {
  const guide = readFileSync(new URL("../../../docs/learn/maelstrom.md", import.meta.url), "utf8");
  const [, code] = /```python\n([^`]*)```/.exec(guide)!;
  const args = ["maelstrom", "test", "--store", store, "--challenge", "1", "--bin", "python3", "--", "-c", code!];
  expect(await quorateHere(args)).toMatchObject({ status: 0, stdout: expect.stringContaining("Challenge 1 passed") });
});

it("finds a script by its relative path if its interpreter is a path too", async () => {
  const script = relative(".", fileURLToPath(new URL("node.mjs", import.meta.url)));
  const args = ["maelstrom", "test", "--store", store, "-w", "echo", "--time-limit", "1", "--node-count", "1"];
  expect(await quorateHere([...args, "--bin", process.execPath, script, "echo"])).toMatchObject({ status: 0 });
});
