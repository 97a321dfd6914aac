import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { LogCorruptError } from "../../host/errors.ts";
import { Repairs } from "./repairs.ts";

const damage = new LogCorruptError("files/1", 7, "a block is damaged");

it("a replica restarts for at most ten findings within a minute, and only for damage", () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const directory = mkdtempSync(join(tmpdir(), "quorate-repairs-"));
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(directory, { recursive: true });
  });
  expect(new Repairs(directory).restartFor(damage), "without its identity").toBeNull();
  writeFileSync(join(directory, "replica.json"), "{}");
  expect(new Repairs(directory).restartFor(new Error("a write failed"))).toBeNull();
  const restartsWithin = (ms: number): boolean[] => {
    const repairs = new Repairs(directory);
    const first = Array.from({ length: 10 }, () => repairs.restartFor(damage) !== null);
    vi.advanceTimersByTime(ms);
    return [first.every(Boolean), repairs.restartFor(damage) !== null];
  };
  expect([restartsWithin(59_999), restartsWithin(60_000)]).toEqual([
    [true, false],
    [true, true],
  ]);
});

it("damage that has caused a restart counts once, until its repair is complete", () => {
  const repairs = new Repairs("unused");
  const found = (file: string) => repairs.note({ kind: "disk damaged", finding: "other words", file, source: "peers" });
  repairs.note({ kind: "restarts for repair", finding: damage.finding!, file: damage.file });
  expect([found(damage.file), repairs.damageFound]).toEqual([false, 1]);
  expect([found("files/2"), repairs.damageFound]).toEqual([true, 2]);
  repairs.note({ kind: "repairing", repair: null });
  expect([found(damage.file), repairs.damageFound]).toEqual([true, 3]);
});
