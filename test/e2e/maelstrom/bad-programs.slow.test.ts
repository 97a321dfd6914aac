import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { runningProcesses } from "../../../src/tools/child-processes/process-table.ts";
import { quorateHere, startQuorate } from "../cli/command.ts";
import { nodeFile, runProgram, store, testArguments } from "./run.ts";

const flood = (stream: string, text: string): string =>
  `const text = ${text}; const more = () => process.${stream}.write(text, more); more();`;
const toItself = 'JSON.stringify({ src: "n0", dest: "n0", body: "x".repeat(1e5) }) + "\\n"';

it.each([
  [
    "exits",
    'console.error("out of luck"); process.exit(3)',
    "",
    /n0 exited with code 3 .* standard error: out of luck/,
  ],
  ["prints debug text", 'console.log("got \\x1b[2J")', "", /not valid JSON: "got \\u001b\[2J".* standard error/],
  ["writes to nobody", 'console.log(`{"src":"n0","dest":"n9","body":{}}`)', "", /to "n9", which is not a node/],
  ["never ends its line", flood("stdout", '"x".repeat(1e6)'), "", /more than 16 MB without a newline/],
  ["floods and never reads", flood("stdout", toItself), "", /n0 has left 32 MB of its standard input unread/],
  ["floods a slow network", flood("stdout", toItself), "--latency 60000", /128 MB of messages are in flight/],
])("a program that %s fails with a sentence", async (_what, code, options, sentence) => {
  const { status, text } = await runProgram(`-w echo --node-count 1 ${options}`.trim(), ["-e", code]);
  expect({ status, text }).toEqual({ status: 1, text: expect.stringMatching(sentence) });
  expect(text.length).toBeLessThan(4_000);
});

it("a program that hangs fails after the time for init, and its long log keeps both ends", async () => {
  const code = `console.error("first"); console.error("noise ".repeat(2000).concat("\\n").repeat(2000));
    console.error("last"); process.stdout.write("no newline"); setInterval(() => {}, 1000)`;
  const { status, text } = await runProgram("-w echo --node-count 1", ["-e", code]);
  expect({ status, text }).toEqual({ status: 1, text: expect.stringMatching(/init within 10 s.*flush.* no newline/) });
  const log = join(store, "latest/node-logs/n0.log");
  expect(statSync(log).size).toBeLessThan(7e6);
  expect(readFileSync(log, "utf8").match(/first|left out|last/g)).toEqual(["first", "left out", "last"]);
});

it.each([
  ["--log-stderr", ["n0: hello"]],
  ["--log-net-send", ["send init", "send init_ok"]],
  ["--log-net-recv", ["recv init", "recv init_ok"]],
])("%s prints only its own lines, and --test-count stops at a test that fails", async (option, expected) => {
  const code = `console.error("hello"); require("node:readline").createInterface(process.stdin).on("line", (line) => {
    const { src, dest, body } = JSON.parse(line);
    if (body.type !== "init") process.exit(3);
    console.log(JSON.stringify({ src: dest, dest: src, body: { type: "init_ok", in_reply_to: body.msg_id } })); })`;
  const options = `-w echo --node-count 1 --time-limit 600 --test-count 2 ${option}`;
  const { status, stderr } = await quorateHere(testArguments(options, ["-e", code]));
  const lines = stderr.replace(/\{.*"type":"(\w+)".*/g, "$1").match(/^.*(hello|init|init_ok)$/gm);
  expect([status, lines]).toEqual([1, expected]);
});

it("--test-count repeats a test that passes with the next seed, and --json prints only the last", async () => {
  const options = "-w echo --node-count 1 --rate 50 --recovery-time 0 --test-count 2 --seed 7 --json";
  const { status, stdout } = await runProgram(options, [nodeFile, "echo"]);
  expect([status, JSON.parse(stdout).seed]).toEqual([0, 8]);
});

const script = (name: string, text: string, mode: number): string => {
  writeFileSync(join(store, name), text, { mode });
  return join(store, name);
};

it.each([
  [["--bin", "./absent"], 'there is no program "./absent"'],
  [["--bin", store], "is a directory"],
  [["--bin", script("plain", "", 0o644)], "chmod +x"],
  [["--bin", script("windows", "#!/bin/sh\r\n", 0o755)], "check its #! line"],
  [["--bin", "sh", "–-nemesis", "partition"], "write --nemesis"],
  [["--bin", "sh", "--challenge", "3d", "--latency", "1"], "challenge 3d has another --latency"],
  [["--bin", "sh", "--challenge", "3d", "--recovery-time", "60"], "challenge 3d has another --recovery-time"],
  [["--bin", "sh", "--nodes", "n1,seq-kv"], '"seq-kv" cannot name a node'],
  [["--bin", "sh", "--nemesis", "flood"], "Give any of partition, kill, pause"],
  [["--bin", "./absent", "--no-ssh"], "--no-ssh has no effect"],
])("refuses %j", async (args, sentence) => {
  const { status, stderr } = await quorateHere(["maelstrom", "test", "--store", store, ...args]);
  expect({ status, stderr }).toEqual({ status: 64, stderr: expect.stringContaining(sentence) });
});

it.each([
  ["SIGINT", 130],
  ["SIGKILL", null],
] as const)("no node outlives %s of the command, not even a paused one", async (signal, status) => {
  const file = join(store, signal);
  vi.stubEnv("PID_FILE", file);
  const { child, finished } = startQuorate(testArguments("-w echo --time-limit 600", [nodeFile, "echo"]));
  vi.unstubAllEnvs();
  const pids = (): readonly number[] =>
    (existsSync(file) ? (readFileSync(file, "utf8").match(/\d+/g) ?? []) : []).map(Number);
  await expect.poll(pids).toHaveLength(2);
  process.kill(pids()[0]!, "SIGSTOP");
  child.kill(signal);
  expect((await finished).status).toBe(status);
  const left = (): readonly unknown[] => runningProcesses("UNUSED").filter(({ pid }) => pids().includes(pid));
  await expect.poll(left).toEqual([]);
});
