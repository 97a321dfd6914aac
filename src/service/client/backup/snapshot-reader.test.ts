import { Readable } from "node:stream";
import { expect, it } from "vitest";
import type { SnapshotChunk } from "../../replication/index.ts";
import { SnapshotWriter } from "../../wire/snapshot-format.ts";
import { SnapshotReader } from "./snapshot-reader.ts";

const header = { cluster: "c", member: 1, release: "0.3.0", savedAt: "now", index: 7, machine: "m", version: 1 };
const chunks: readonly SnapshotChunk[] = [
  { kind: "service", machine: "m", version: 1, timeMs: 5, addresses: new Map() },
  { kind: "machine", chunk: new Uint8Array([1, 2, 3]) },
  { kind: "machine", chunk: new Uint8Array([4, 5, 6]) },
];

/** The records of a snapshot file: first its signature and header, then one record for each chunk, then the end. */
const recordsOf = (more: object = {}): Buffer[] => {
  const writer = new SnapshotWriter();
  const parts = [writer.begin({ ...header, ...more }), ...chunks.map((chunk) => writer.add(chunk)), writer.end()];
  return parts.map((each) => Buffer.concat(each));
};
const file = Buffer.concat(recordsOf());

/** The chunks that the reader hands out, and how it ends. */
const read = async (...pieces: Uint8Array[]) => {
  const reader = new SnapshotReader("f", Readable.from(pieces));
  const seen: SnapshotChunk[] = [];
  try {
    await reader.header();
    for await (const chunk of reader.chunks()) seen.push(chunk);
    return { seen, end: await reader.end() };
  } catch (error) {
    expect(error).toMatchObject({ code: "BACKUP" });
    expect(seen).toEqual(chunks.slice(0, seen.length));
    return { seen, error: (error as Error).message };
  }
};

it("reads what was written, however the bytes are split", async () => {
  const end = { header: { format: 1, ...header }, fileBytes: file.length, sha256: file.subarray(-32).toString("hex") };
  expect(await read(file)).toEqual({ seen: chunks, end });
  expect(await read(...Array.from(file, (byte) => Uint8Array.of(byte)))).toEqual({ seen: chunks, end });
});

it("detects every flipped bit, and hands out no damaged chunk", async () => {
  for (let bit = 0; bit < 8 * file.length; bit++) {
    const damaged = Buffer.from(file);
    damaged[bit >> 3]! ^= 1 << (bit & 7);
    expect((await read(damaged)).error).toMatch(/damaged/);
  }
});

it("detects every cut, bytes after the end, and records that are swapped or missing", async () => {
  for (let length = 0; length < file.length; length++)
    expect((await read(file.subarray(0, length))).error).toMatch(/truncated|not a file of/);
  expect((await read(file, Uint8Array.of(0))).error).toMatch(/bytes follow its end/);
  const records = recordsOf();
  for (const order of ["01324", "0134", "0124"])
    expect((await read(...Array.from(order, (at) => records[Number(at)]!))).error).toMatch(/checksum/);
});

it("refuses a newer format and an incomplete header, and ignores unknown fields", async () => {
  expect((await read(...recordsOf({ format: 3 }))).error).toMatch(/format 3, which a newer release wrote/);
  expect((await read(...recordsOf({ index: "7" }))).error).toMatch(/header is not valid/);
  expect((await read(...recordsOf({ later: true }))).error).toBeUndefined();
});

it("reads a file of format 1 as it was first written", async () => {
  const first =
    "cXVvcmF0ZSBzbmFwc2hvdAprAAAAHq9jzXsiZm9ybWF0IjoxLCJjbHVzdGVyIjoiYyIsIm1lbWJlciI6MSwicmVsZWFzZSI6IjAuMy4wIiwi" +
    "c2F2ZWRBdCI6Im5vdyIsImluZGV4Ijo3LCJtYWNoaW5lIjoibSIsInZlcnNpb24iOjF9BgQNQzYAAAAG4R2MAuUEa2luZAdtYWNoaW5lB3Zl" +
    "cnNpb24GdGltZU1zCWFkZHJlc3Nlc4dzZXJ2aWNlgW1BRQwARfU7uRoAAADDlSqPAuIEa2luZAVjaHVua4dtYWNoaW5lCgMBAgPuQ4IYGgAA" +
    "AOoPRUAC4gRraW5kBWNodW5rh21hY2hpbmUKAwQFBj6EkhYAAAAAG74vYBu+L2D2cibV7AZALbLrYAqTB0XRpFpi0wF+xFbOVFLA9C81fw==";
  expect((await read(Buffer.from(first, "base64"))).seen).toEqual(chunks);
});
