import { readFileSync } from "node:fs";
import { decodeText, TextEncodingError } from "../../model/plain/text-encoding.ts";
import { usage } from "../../tools/errors/cli-error.ts";

const reasons: { readonly [code: string]: string } = {
  ENOENT: "there is no such file",
  EISDIR: "it is a directory",
  EACCES: "permission denied",
  ENOTDIR: "a part of its path is not a directory",
  ENAMETOOLONG: "its name is too long",
  ELOOP: "it is a loop of symbolic links",
  ERR_STRING_TOO_LONG: "it is too large",
};

/** Reads a trace file. Throws a usage error that names the cause. */
export const readInput = (path: string): string => {
  if (path.trim() === "") throw usage("the path of the trace is empty: give a file that --trace FILE wrote.");
  try {
    return decodeText(readFileSync(path));
  } catch (thrown) {
    if (thrown instanceof TextEncodingError) throw usage(`${path} cannot be read: ${thrown.message}.`);
    const { code = "", message } = thrown as NodeJS.ErrnoException;
    throw usage(`${path} cannot be read: ${reasons[code] ?? message}. Give a file that --trace FILE wrote.`);
  }
};
