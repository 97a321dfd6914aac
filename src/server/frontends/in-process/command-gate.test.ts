import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { CommandError } from "../../../client/service-errors.ts";
import { onAbort } from "../../../host/abort-actions.ts";
import { CommandGate, type GatedCommand } from "./command-gate.ts";

const MiB = 1024 * 1024;
const [a, b] = [{ name: "a" }, { name: "b" }];

/** A gate in front of a client whose commands end when the test says so, or at their deadline. */
const gated = (timeoutMs = 60_000) => {
  const gate = new CommandGate(timeoutMs);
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

it.each(["plain", "costly"] as const)("sends two of a connection's 24 large commands at a time (%s)", (kind) => {
  const { run, sent } = gated();
  for (let at = 0; at < 24; at++) void run(a, { kind, bytes: MiB });
  expect(sent).toHaveLength(2);
});

it("lets connections take turns", async () => {
  const { run, sent } = gated();
  for (const connection of [a, a, a, a, b, b]) void run(connection, { bytes: 8 * MiB });
  for (let at = 0; at < 6; at++) {
    expect(sent).toHaveLength(at + 1);
    sent[at]!.end();
    await nextTurn();
  }
  expect(sent.map(({ connection }) => connection)).toEqual([a, a, b, a, b, a]);
});

it("bounds the bytes of all callers together, and keeps room for small commands", async () => {
  const { run, sent } = gated();
  for (let at = 0; at < 40; at++) void run(a, { principal: String(at), bytes: MiB });
  expect(sent).toHaveLength(32);
  void run(b);
  expect(sent).toHaveLength(33);
  sent[32]!.end();
  sent[0]!.end();
  await nextTurn();
  expect(sent.slice(33)).toMatchObject([{ session: "plain 0 32" }]);
});

it("drops a canceled command that waits, and counts one that was sent until it ends", async () => {
  const { run, sent } = gated();
  const controller = new AbortController();
  const outcomes = [run(a, { bytes: 8 * MiB }, controller), run(a, {}, controller)];
  void run(b);
  controller.abort();
  await nextTurn();
  expect(sent).toHaveLength(1);
  sent[0]!.end();
  expect(await Promise.all(outcomes)).toEqual(["ok", "cancelled: no"]);
  await nextTurn();
  expect(sent.map(({ connection }) => connection)).toEqual([a, b]);
});

it("times out commands, and reports those that waited as not applied", async () => {
  const { run, sent } = gated(1);
  expect(await Promise.all([run(a, { bytes: 8 * MiB }), run(a)])).toEqual(["timeout: maybe", "timeout: no"]);
  expect(sent).toHaveLength(1);
});
