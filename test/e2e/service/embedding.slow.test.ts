// Runs the application of docs/store/embedding.md with the page's own Bash commands.
// test/repository/docs.slow.test.ts runs the page's simulated test.
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { blocksOf } from "../../repository/doc-blocks.ts";
import { builtCommand } from "../../support/serve-process.ts";
import { until } from "../../support/until.ts";
import { scratchFolder } from "../cli/command.ts";

/** The ports are fixed, so runs at the same time need different addresses. */
const network = `127.${randomInt(1, 255)}.${randomInt(1, 255)}`;
const blocks = blocksOf(readFileSync("docs/store/embedding.md", "utf8").replaceAll("127.0.0.", `${network}.`));
const blocksIn = (language: string) => blocks.filter((block) => block.language === language);

/** Creates a project that has installed the two packages, and has the page's files. */
function createProject(): string {
  const folder = scratchFolder();
  onTestFinished(() => rmSync(folder, { recursive: true, maxRetries: 5 }));
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(resolve("."), join(folder, "node_modules", "quorate"));
  symlinkSync(resolve("node_modules", "express"), join(folder, "node_modules", "express"));
  for (const { file, text } of blocksIn("js")) writeFileSync(join(folder, file), text);
  return folder;
}

/** The reader's shell. It keeps its variables and its jobs from one block to the next. */
class Shell {
  /** What the shell and its jobs have printed so far. */
  output = "";
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #pendingBlocks = blocksIn("bash").map(({ text }) => text);
  #commandCount = 0;

  constructor(folder: string) {
    // Without the user's variables, curl uses no proxy.
    const env = { PATH: `${dirname(process.execPath)}${delimiter}${process.env["PATH"]}`, QUORATE: builtCommand };
    this.#child = spawn("bash", ["--norc"], { cwd: folder, env, detached: true });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream.setEncoding("utf8").on("data", (text: string) => {
        this.output += text;
      });
    this.#child.stdin.write('npx() { shift; node "$QUORATE" "$@"; }\n');
  }

  get hasRunAllBlocks(): boolean {
    return this.#pendingBlocks.length === 0;
  }

  /** Runs commands, of which the last must succeed. Returns what was printed meanwhile. */
  async run(commands: string): Promise<string> {
    const start = this.output.length;
    const marker = `command ${++this.#commandCount} ended with`;
    this.#child.stdin.write(`${commands}\necho "${marker} $?"\n`);
    await expect.poll(() => this.output.slice(start)).toContain(marker);
    const printed = this.output.slice(start);
    expect(printed).toContain(`${marker} 0`);
    return printed;
  }

  runNextBlock(): Promise<string> {
    return this.run(this.#pendingBlocks.shift()!);
  }

  /** Kills the shell's process group, which has its jobs. */
  async kill(): Promise<void> {
    const closed = once(this.#child, "close");
    process.kill(-this.#child.pid!, "SIGKILL");
    await closed;
  }
}

const seatsEvent = (held: readonly number[], sold: readonly number[]): string =>
  `data: ${JSON.stringify({ held, sold })}\n`;

const mails = async (): Promise<unknown> => (await fetch(`http://${network}.1:3000/`)).json();

/** A replica answers `quorate status` a moment before its process listens for browsers. */
const untilListening = (host: number): Promise<unknown> =>
  until(() => fetch(`http://${network}.${host}:3000/`, { method: "HEAD" }).catch(() => null));

async function statusOfHold(body: string): Promise<number> {
  const headers = { "Content-Type": "application/json" };
  return (await fetch(`http://${network}.3:3000/hold`, { method: "POST", headers, body })).status;
}

it("the shop expires holds, pushes changes and sends mail, also after its leader is killed", async () => {
  const folder = createProject();
  const shell = new Shell(folder);
  onTestFinished(() => shell.kill());
  const untilShown = (text: string) => expect.poll(() => shell.output).toContain(text);

  await shell.runNextBlock();
  await Promise.all([1, 2, 3, 4].map(untilListening));
  // The page kills replica 0, and the loss of the leader is the harder case.
  await shell.run("until npx quorate member lead 0 --cluster $CLUSTER; do sleep 1; done");
  for (const body of ["{}", '{"seat":"7","order":"a"}', '{"seat":1e999,"order":"a"}'])
    expect(await statusOfHold(body), body).toBe(400);

  expect(await shell.runNextBlock()).toMatch(/^held$.*^sold$/ms);
  await untilShown(seatsEvent([7], [8]));
  await untilShown(seatsEvent([], [8]));
  await expect.poll(mails).toEqual(["bo@example.org has seat 8"]);

  expect(await shell.runNextBlock()).toMatch(/^held$.*^sold$/ms);
  await untilShown(seatsEvent([], [8, 10]));
  const bothMails = ["bo@example.org has seat 8", "di@example.org has seat 10"];
  await expect.poll(mails).toEqual(bothMails);

  expect(await shell.runNextBlock()).toContain(JSON.stringify(bothMails));
  await untilListening(2);
  const watchStart = shell.output.length;
  await shell.run(`curl -sN ${network}.2:3000/seats &`);
  await expect.poll(() => shell.output.slice(watchStart)).toContain(seatsEvent([], [8, 10]));

  // The block waits for the processes, which end only once they have closed everything.
  await shell.runNextBlock();
  for (const host of [2, 3, 4])
    expect(readFileSync(join(folder, `${network}.${host}.log`), "utf8")).toMatch(/stopped\n$/);
  expect(shell.hasRunAllBlocks).toBe(true);
});

it("the shop's state machine refuses an invalid command, and changes nothing", async () => {
  const { seats } = await import(pathToFileURL(join(createProject(), "seats.mjs")).href);
  const { machine } = seats;
  const state = machine.init();
  const turn = { index: 1, place: 0, timeMs: 0 };
  const purchase = { kind: "buy", seat: 1, order: "a", email: "al@example.org" };
  expect(machine.apply(state, purchase, turn)).toBe("sold");
  const before = structuredClone(state);

  const invalidCommands = [
    null,
    "buy",
    { kind: "refund", seat: 1 },
    { kind: "hold", seat: 2 },
    { kind: "hold", seat: 101, order: "a" },
    { kind: "finish mail", seat: "1" },
    { ...purchase, seat: 2.5 },
    { ...purchase, seat: 2, order: {} },
    { ...purchase, seat: 2, email: "a".repeat(201) },
  ];
  for (const command of invalidCommands)
    expect(machine.apply(state, command, turn), JSON.stringify(command)).toBe("invalid");
  expect(machine.apply(state, { ...purchase, order: "b" }, turn)).toBe("taken");
  expect(state).toEqual(before);
});
