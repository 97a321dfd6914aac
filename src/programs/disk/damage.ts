import { join } from "node:path";
import type { Random } from "../process/random.ts";
import { type FileContents, pageBytes } from "./file-contents.ts";
import type { FileSystem } from "./file-system.ts";

/** The length without the zeros at the end, which a program may have written only to reserve space. */
const usedBytesOf = (contents: FileContents): number => {
  const page = new Uint8Array(pageBytes);
  for (let at = Math.floor(contents.size / pageBytes) * pageBytes; at >= 0; at -= pageBytes) {
    const last = page.subarray(0, contents.read(page, at)).findLastIndex((byte) => byte !== 0);
    if (last >= 0) return at + last + 1;
  }
  return 0;
};

/** Cuts or removes one written file below a folder, or flips a bit in it. Says what it did, if there was a file. */
export const damage = (files: FileSystem, folder: string, random: Random): string | undefined => {
  const candidates = [...files.writtenFiles()].filter(
    ({ inode, path }) => path.startsWith(join(folder, "/")) && usedBytesOf(inode.contents) > 0,
  );
  if (candidates.length === 0) return undefined;
  // Half of the damage hits the latest write, as with a disk that reports a sync too early.
  const latest = candidates.reduce((one, other) => (other.inode.modifiedMs > one.inode.modifiedMs ? other : one));
  const { directory, name, inode, path } =
    random.below(2) === 0 ? latest : candidates[random.below(candidates.length)]!;
  const used = usedBytesOf(inode.contents);
  // Every order of magnitude of the distance from the end is equally likely.
  const at = used - 1 - random.below(Math.min(used, 4 ** (1 + random.below(9))));
  const form = (["cut", "flip", "remove"] as const)[random.below(3)]!;
  if (form === "remove") {
    files.rename([directory, name, undefined]);
    files.sync(directory);
    return `${path} is gone`;
  }
  files.change(inode, (contents) => {
    if (form === "cut") return contents.truncate(at);
    const byte = new Uint8Array(1);
    contents.read(byte, at);
    contents.write(Uint8Array.of(byte[0]! ^ (1 << random.below(8))), at);
  });
  files.sync(inode);
  return form === "cut" ? `${path} is cut to ${at} bytes` : `a bit flips in ${path}, at byte ${at}`;
};
