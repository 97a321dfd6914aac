import { expect, it } from "vitest";
import { encodeCompact } from "../../../model/index.ts";
import { plainBytes } from "../plain-bytes.ts";
import { answerBytesMax, isAnswerTooLarge } from "./work.ts";

const isTooLarge = (answer: unknown): boolean => isAnswerTooLarge(answer, plainBytes(answer));

it("an answer may take exactly answerBytesMax", () => {
  const overhead = encodeCompact(new Uint8Array(answerBytesMax / 8)).length - answerBytesMax / 8;
  expect([0, 1].map((more) => isTooLarge(new Uint8Array(answerBytesMax - overhead + more)))).toEqual([false, true]);
});

// Replicas cache this verdict, so all releases must reach the same one.
it("the estimate decides if it is more than four times off the limit, and the encoding otherwise", () => {
  const record = { ["x".repeat(answerBytesMax / 1_024 - 24)]: null };
  const estimated = (factor: number) => new Array(Math.ceil(1_024 * factor)).fill(record);
  expect([isTooLarge(estimated(3.99)), isTooLarge(estimated(4.01))]).toEqual([false, true]);
  expect(isAnswerTooLarge(estimated(4.01), answerBytesMax / 4)).toBe(false);
});

it("an estimate of exactly four times the limit still leaves the verdict to the encoding", () => {
  const records = new Array(4_000).fill({ ["x".repeat(answerBytesMax / 1_024)]: null });
  const missing = 4 * answerBytesMax - plainBytes([records, ""]);
  expect([0, 1].map((more) => isTooLarge([records, "x".repeat(missing + more)]))).toEqual([false, true]);
});
