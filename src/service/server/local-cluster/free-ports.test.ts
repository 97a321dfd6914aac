import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { freePorts } from "./free-ports.ts";
import { portRangeBeside } from "./port-range.ts";

it("two processes that draw the same numbers get different ports, although no replica listens yet", async () => {
  let draws = 0;
  const random = vi.spyOn(Math, "random").mockImplementation(() => ++draws / 1_001);
  onTestFinished(() => random.mockRestore());
  const ours = await freePorts(3);
  const program = `
    const { freePorts } = await import("#internals");
    let draws = 0;
    Math.random = () => ++draws / 1_001;
    console.log(JSON.stringify(await freePorts(3)));`;
  const theirs = JSON.parse(
    execFileSync(process.execPath, ["--input-type=module", "-e", program], { encoding: "utf8" }),
  );
  expect(new Set([...ours, ...theirs]).size).toBe(6);
});

it("a replica can listen on a reserved port", async () => {
  const [port] = await freePorts(1);
  await using server = createServer().listen(port, "127.0.0.1");
  await once(server, "listening");
  expect(server.address()).toMatchObject({ port });
});

it.each([
  ["32768\t60999\n", 15_000, 32_000],
  ["20000\t60999\n", 15_000, 19_999],
  ["15000\t61000\n", 61_001, 65_535],
  ["10000\t65535\n", 1_024, 9_999],
  ["1024\t65535\n", 15_000, 32_000],
  ["", 15_000, 32_000],
  [undefined, 15_000, 32_000],
])("beside the ephemeral ports %j, replicas get ports from %i to %i", (ephemeral, min, max) => {
  expect(portRangeBeside(ephemeral)).toEqual({ min, max });
});
