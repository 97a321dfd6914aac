import { existsSync, statSync } from "node:fs";
import { open } from "node:fs/promises";
import { byteSize, grouped } from "../../../../model/text/numbers.ts";
import { SnapshotReader, type VerifiedSnapshot } from "../../../../service/client/backup/snapshot-reader.ts";
import { errorText } from "../../../../service/host/error-text.ts";
import type { SnapshotHeader } from "../../../../service/wire/snapshot-format.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { escapeControls } from "../../../../tools/reports/text/terminal-text.ts";
import { duration, ProgressLine } from "../../../terminal/progress.ts";

const readBytes = 1_048_576;

/** `1.2 GiB of 8.0 GiB · 250 MiB/s · 28 s left`. */
export const transferText = (bytes: number, totalBytes: number | undefined, startedAtMs: number): string => {
  const rate = (1_000 * bytes) / Math.max(1, performance.now() - startedAtMs);
  if (totalBytes === undefined || totalBytes < bytes || bytes === 0) return `${byteSize(bytes)} · ${byteSize(rate)}/s`;
  const left = duration((totalBytes - bytes) / rate);
  return `${byteSize(bytes)} of ${byteSize(totalBytes)} · ${byteSize(rate)}/s · ${left} left`;
};

/** Runs `use` with a reader of a file, and reports its progress. @throws CliError if the file cannot be read. */
export const readingSnapshot = async <T>(
  path: string,
  task: string,
  use: (reader: SnapshotReader) => Promise<T>,
): Promise<T> => {
  const unreadable = (error: Error): never => {
    throw usage(`${path} cannot be read: ${errorText(error)}`);
  };
  await using file = await open(path, "r").catch(unreadable);
  const { size } = await file.stat();
  async function* pieces(): AsyncGenerator<Uint8Array> {
    const buffer = new Uint8Array(readBytes);
    for (;;) {
      const { bytesRead } = await file.read(buffer, 0, readBytes, null).catch(unreadable);
      if (bytesRead === 0) return;
      yield buffer.subarray(0, bytesRead);
    }
  }
  const reader = new SnapshotReader(path, pieces());
  const startedAtMs = performance.now();
  const progress = new ProgressLine(() => `${task} · ${transferText(reader.offset, size, startedAtMs)}`);
  try {
    return await use(reader);
  } finally {
    progress.end();
  }
};

/** Null if the file cannot be read, is not a snapshot, or has a damaged header. */
export const headerOf = (path: string): Promise<SnapshotHeader | null> =>
  readingSnapshot(path, "reading", (reader) => reader.header()).catch(() => null);

/** @throws CliError if a new snapshot would replace anything but an empty file, or a snapshot of the same source. */
export const checkReplaceable = async (path: string, isOwn: (header: SnapshotHeader) => boolean): Promise<void> => {
  const stats = existsSync(path) ? statSync(path) : undefined;
  if (stats?.isFile() !== true || stats.size === 0) return;
  const header = await headerOf(path);
  if (header !== null && isOwn(header)) return;
  const what = header === null ? "not a readable snapshot" : `a snapshot of cluster ${JSON.stringify(header.cluster)}`;
  throw usage(`${path} exists, and is ${what}: name another file, or move this one away`);
};

export const snapshotJson = (file: string, { header, fileBytes, sha256 }: VerifiedSnapshot): object => ({
  file,
  fileBytes,
  sha256,
  ...header,
});

export const snapshotText = ({ header, fileBytes, sha256 }: VerifiedSnapshot): string => {
  const { source, cluster, member, savedAt, machine, version, index, revision, entries, accessControl } = header;
  const rows: readonly (readonly [string, string | undefined])[] = [
    ["cluster", source === undefined ? `${cluster}, replica ${member}` : `${cluster} of ${source}`],
    ["saved at", savedAt],
    ["machine", `${machine}, version ${version}`],
    ["log index", source === undefined ? `${index}` : undefined],
    ["revision", revision?.toString()],
    ["entries", entries === undefined ? undefined : grouped(entries)],
    ["access", accessControl === undefined ? undefined : accessControl ? "users only" : "every client"],
    ["size", byteSize(fileBytes)],
    ["sha256", sha256],
  ];
  return rows.map(([name, value]) => (value ? `  ${name.padEnd(9)}  ${escapeControls(value)}\n` : "")).join("");
};
