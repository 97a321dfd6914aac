import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { releasedFile } from "../../../../../test/released/release.ts";
import { openBackup } from "../../../../service/client/backup/open-backup.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-backup-"));
afterAll(() => rmSync(folder, { recursive: true }));
const text = readFileSync(releasedFile("0.2.0", "backup.jsonl"), "utf8");

const entriesIn = async (content: string | Buffer) => {
  const path = join(folder, "backup");
  writeFileSync(path, content);
  const backup = await openBackup(path);
  const entries = [];
  for await (const entry of backup.entries) entries.push(entry);
  await backup.close();
  return entries;
};

it.each([
  ["CRLF", text.replaceAll("\n", "\r\n")],
  ["CR", text.replaceAll("\n", "\r")],
  ["no last line end", text.trimEnd()],
  ["blank lines", `\n${text}\n \n`],
  ["a byte order mark", `\ufeff${text}`],
  ["UTF-16, as PowerShell writes it", Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le")],
])("all keys are read from a backup with %s", async (_how, content) => {
  const entries = await entriesIn(content);
  expect(entries).toHaveLength(304);
  expect(entries).toEqual(await entriesIn(text));
});

it.each([
  ["a changed value", text.replace("value 17", "value  17"), /damaged/],
  ["a missing line", text.replace(/.*value 17".*\n/, ""), /damaged/],
  ["a line after its end", `${text}{"key":"a","value":""}\n`, /damaged/],
  ["UTF-16 without a byte order mark", Buffer.from(text, "utf16le"), /encoding UTF-8/],
  ["half of its lines", text.slice(0, text.length / 2), /incomplete/],
])("a backup with %s is refused", (_how, content, error) => expect(entriesIn(content)).rejects.toThrow(error));
