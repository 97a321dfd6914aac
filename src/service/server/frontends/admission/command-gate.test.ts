import { setImmediate as nextIteration } from "node:timers/promises";
import { expect, it, onTestFinished, vi } from "vitest";
import { CommandError } from "../../../client/service-errors.ts";
import { onAbort } from "../../../host/abort-actions.ts";
import { CommandGate, type GatedCommand } from "./command-gate.ts";
import { WriteBudget } from "./write-budget.ts";

const MiB = 1024 * 1024;
/** The largest value, with its request. */
const large = MiB + 100;
const a = { name: "a" };
const b = { name: "b" };

const useFakeClock = (): void => {
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
};

/** A gate in front of a client whose commands end when the test says so, or at their deadline. */
const gated = (timeoutMs = 60_000) => {
  const gate = new CommandGate(new WriteBudget(), timeoutMs);
  const sent: { readonly connection: object; readonly session: string; readonly end: () => void }[] = [];
  const run = (connection: object, more: Partial<GatedCommand> = {}, { signal } = new AbortController()) =>
    gate
      .run(
        { kind: "plain", principal: "p", connection, bytes: 10, onCancel: (drop) => onAbort(signal, drop), ...more },
        (session, deadline) =>
          new Promise<string>((resolve, reject) => {
            sent.push({ connection, session, end: () => resolve("ok") });
            onAbort(deadline, () => reject(new CommandError("cancelled", "maybe")));
          }),
      )
      .catch(({ why, happened }: CommandError) => `${why}: ${happened}`);
  return { run, sent };
};

it("sends renewals, plain writes and the costly commands of other connections past a backlog, in other sessions", () => {
  const { run, sent } = gated();
  for (let at = 0; at < 3_000; at++) void run(a, { kind: "costly" });
  expect(new Set(sent.map(({ session }) => session)).size).toBe(1);
  expect(sent).toHaveLength(256);
  void run(a, { kind: "lease" });
  void run(a);
  void run(b, { kind: "costly" });
  expect(new Set(sent.map(({ session }) => session)).size).toBe(4);
});

it("uses four sessions for the costly commands of any number of connections", () => {
  const { run, sent } = gated();
  for (let at = 0; at < 100; at++) void run({}, { kind: "costly" });
  expect(sent).toHaveLength(100);
  expect(new Set(sent.map(({ session }) => session)).size).toBe(4);
});

it.each(["plain", "costly"] as const)("sends one of a connection's 24 large commands at a time (%s)", (kind) => {
  const { run, sent } = gated();
  for (let at = 0; at < 24; at++) void run(a, { kind, bytes: large });
  expect(sent).toHaveLength(1);
});

it("lets connections take turns", async () => {
  const { run, sent } = gated();
  for (const connection of [a, a, a, a, b, b]) void run(connection, { bytes: 8 * MiB });
  for (let at = 0; at < 6; at++) {
    expect(sent).toHaveLength(at + 1);
    sent[at]!.end();
    await nextIteration();
  }
  expect(sent.map(({ connection }) => connection)).toEqual([a, a, b, a, b, a]);
});

it("shares one budget among all callers, which take turns", async () => {
  useFakeClock();
  const { run, sent } = gated();
  for (const principal of "pppqqr") void run({}, { principal, bytes: large });
  for (let at = 0; at < 6; at++) {
    expect(sent).toHaveLength(at + 1);
    sent[at]!.end();
    await nextIteration();
  }
  expect(sent.map(({ session }) => session.at(-1)).join("")).toBe("ppqrpq");
});

it("sends renewals and small commands past the large ones of the same caller and connection", () => {
  const { run, sent } = gated();
  for (const kind of ["plain", "costly"] as const) for (let at = 0; at < 9; at++) void run(a, { kind, bytes: large });
  expect(sent).toHaveLength(1);
  void run(a, { kind: "lease", bytes: 0 });
  for (const kind of ["plain", "costly"] as const) void run(a, { kind, bytes: 64 * 1024 });
  expect(sent).toHaveLength(4);
});

it("keeps room for the tiny commands of a caller when others have used up the budget", () => {
  const { run, sent } = gated();
  for (let at = 0; at < 100; at++) void run(a, { principal: String(at), bytes: 64 * 1024 });
  expect(sent).toHaveLength(32);
  for (let at = 0; at < 100; at++) void run(b, { bytes: 1024 });
  expect(sent).toHaveLength(36);
});

it("sends as much as the cluster has recently committed in 100 ms, between 2 and 8 MiB", async () => {
  useFakeClock();
  const { run, sent } = gated(1e9);
  for (let at = 0; at < 2_000; at++) void run(a, { principal: String(at % 16), bytes: large });
  const pendingAt = async (mibPerSecond: number): Promise<number> => {
    for (let at = 0; at < 5 * mibPerSecond; at++) {
      vi.advanceTimersByTime(1_000 / mibPerSecond);
      sent.shift()!.end();
      await nextIteration();
    }
    return sent.length;
  };
  expect([await pendingAt(40), await pendingAt(200), await pendingAt(4)]).toEqual([4, 7, 1]);
});

it("does not send a command that has used three quarters of its time", async () => {
  useFakeClock();
  const { run, sent } = gated(2_000);
  const outcomes = [run(a, { bytes: large }), run(a, { bytes: large })];
  vi.advanceTimersByTime(1_600);
  sent[0]!.end();
  expect(await Promise.all(outcomes)).toEqual(["ok", "timeout: no"]);
  expect(sent).toHaveLength(1);
});

it("sends a large command that waited for its session's limit of commands", async () => {
  const { run, sent } = gated();
  for (let at = 0; at < 2_000; at++) void run(a);
  void run(b, { bytes: large });
  for (const { end } of sent.slice(0, 513)) end();
  await nextIteration();
  expect(sent.slice(1_024).filter(({ connection }) => connection === b)).toHaveLength(1);
});

it("drops a canceled command that waits, and counts one that was sent until it ends", async () => {
  const { run, sent } = gated();
  const controller = new AbortController();
  const outcomes = [run(a, { bytes: 8 * MiB }, controller), run(a, { bytes: large }, controller)];
  void run(b, { bytes: large });
  controller.abort();
  await nextIteration();
  expect(sent).toHaveLength(1);
  sent[0]!.end();
  expect(await Promise.all(outcomes)).toEqual(["ok", "cancelled: no"]);
  await nextIteration();
  expect(sent.map(({ connection }) => connection)).toEqual([a, b]);
});

it("times out commands, and reports those that waited as not applied", async () => {
  const { run, sent } = gated(1);
  expect(await Promise.all([run(a, { bytes: 8 * MiB }), run(a, { bytes: large })])).toEqual([
    "timeout: maybe",
    "timeout: no",
  ]);
  expect(sent).toHaveLength(1);
});
