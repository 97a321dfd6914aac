import { lchownSync, lstatSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { keepingOwner } from "./directory-owner.ts";

it("root gives the replica's files back to the owner of the log, and no other file", () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const self = lstatSync(directory).uid;
  // Only root can give a file away. For any other user, nothing may change.
  const owner = process.geteuid?.() === 0 ? 4_242 : self;
  for (const name of ["log", "files", "other"]) mkdirSync(join(directory, name));
  const own = ["log/1.wal", "files/1", "restored.json", "superblock"];
  const foreign = ["other/file"];
  for (const name of [...own, ...foreign]) writeFileSync(join(directory, name), "");
  symlinkSync(join(directory, "other"), join(directory, "reserve"), "junction");
  if (owner !== self) lchownSync(join(directory, "log"), owner, owner);
  keepingOwner(directory)[Symbol.dispose]();
  const ownersOf = (names: readonly string[]) => new Set(names.map((name) => lstatSync(join(directory, name)).uid));
  expect(ownersOf([...own, "files"])).toEqual(new Set([owner]));
  expect(ownersOf([...foreign, "other", "."])).toEqual(new Set([self]));
});
