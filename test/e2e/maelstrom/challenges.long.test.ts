import { expect, it } from "vitest";
import { runNode } from "./run.ts";

it.each([
  ["1", "echo", ""],
  ["3c", "broadcast", ""],
  ["4", "g-counter", "--rate 100"],
  ["5b", "kafka", ""],
  ["6c", "txn-rw-register local", "--availability total --nemesis partition"],
])(
  "challenge %s is passed by %s",
  async (challenge, node, repeated) => {
    const { status, text } = await runNode(node, `--challenge ${challenge} ${repeated}`);
    expect({ status, text }).toEqual({ status: 0, text: expect.stringContaining(`Challenge ${challenge} passed`) });
  },
  120_000,
);
