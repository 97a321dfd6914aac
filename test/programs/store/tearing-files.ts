// A simulated kill falls between two system calls, but Linux may also end a large write early.
import { setTimeout as sleep } from "node:timers/promises";
import type { Files } from "../../../src/entries/node.ts";

const parts = 12;
const pauseMs = 5;

/** Writes each batch of the log in parts, so that most kills tear one. */
export const tearingFiles = (files: Files): Files => ({
  ...files,
  async open(path) {
    const file = await files.open(path);
    if (!path.includes(".wal")) return file;
    const writeDurably = file.writeDurably.bind(file);
    file.writeDurably = async (bytes, offset) => {
      const partBytes = Math.ceil(bytes.length / parts);
      for (let at = 0; at < bytes.length; at += partBytes) {
        if (at > 0) await sleep(pauseMs);
        await writeDurably(bytes.subarray(at, at + partBytes), offset + at);
      }
    };
    return file;
  },
});
