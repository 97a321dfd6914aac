// The disk calls that the story shows. Programs lock and publish files by changing names, and a file that is rewritten
// in place is incomplete for a while.
import { constants } from "node:fs";
import { basename } from "node:path";
import { counted } from "../../../model/text/numbers.ts";
import { running } from "../../process/simulated-process.ts";
import type { NodeFunction } from "../patch.ts";

const tell = (text: string): void => running().machine.remark(text, { isDiskCall: true });

const changesNames = /^(?:mkdir|rmdir|rename|unlink|link|symlink|open|openFileHandle)$/;

const callText = (name: string, args: readonly unknown[]): string => {
  const paths = args.slice(0, /^(?:rename|link|symlink)$/.test(name) ? 2 : 1).map(String);
  const parts = new Set(paths.map((path) => basename(path))).size < paths.length ? 2 : 1;
  const names = paths.map((path) => path.split("/").slice(-parts).join("/")).join(" to ");
  return `${name.startsWith("open") ? "create" : name} ${names}`;
};

/** Makes a function of the binding tell its calls, if it changes names. */
export const told = (name: string, call: NodeFunction): NodeFunction => {
  if (!changesNames.test(name)) return call;
  return (...args) => {
    // Of the calls of `open`, only an exclusive one decides who owns a name.
    const isShared = name.startsWith("open") && (Number(args[1]) & constants.O_EXCL) === 0;
    if (isShared || !running().machine.isTracing) return call(...args);
    try {
      const result = call(...args);
      // A recursive mkdir returns the first folder that it has made, if any.
      if (name !== "mkdir" || args[2] !== true || result !== undefined) tell(callText(name, args));
      return result;
    } catch (error) {
      if (Object(error).syscall !== undefined) tell(`${callText(name, args)} fails: ${Object(error).code}`);
      throw error;
    }
  };
};

/** Tells a step in the rewriting of a file, such as `open data.json (0 bytes) during a write of it`. */
export const tellRewriting = (verb: string, path: string, bytes?: number, overlap = ""): void =>
  tell(`${verb} ${basename(path)}${bytes === undefined ? "" : ` (${counted(bytes, "byte")})`}${overlap}`);
