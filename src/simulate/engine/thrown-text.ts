import { isError, isTypeError } from "../../model/plain/realm.ts";

/** What engines say when code changes a frozen value; `freeze` says it itself for a Map or a Set. */
const frozenChange = /object is not extensible|read only property|Cannot delete property|Cannot redefine|is frozen:/;

/** One frame of a stack trace: its file and line. */
const frame = /(?:\(|at )((?:file:\/\/)?[^()]+):(\d+):\d+\)?$/;

const placesIn = (trace: string): readonly (readonly [file: string, line: string])[] =>
  trace.split("\n").flatMap((line) => {
    const [, file, number] = frame.exec(line.trimEnd()) ?? [];
    return file === undefined || number === undefined ? [] : [[file.replace("file://", ""), number] as const];
  });

/** The folders of this package's own code, as stack traces name it; the file itself where everything is in one. */
const ownCode = (): readonly string[] => {
  const [own = ""] = placesIn(new Error("here").stack ?? "")[0] ?? [];
  const [, root, slash] = /^(.*[\\/])(?:src|dist)([\\/])/.exec(own) ?? [];
  // Source maps apply only to the modules that are loaded after they are enabled.
  if (root !== undefined) return [`${root}src${slash}`, `${root}dist${slash}`];
  return [/^https?:.*\/chunks\//.exec(own)?.[0] ?? own];
};

let own: readonly string[] | null = null;

/** The innermost line outside this package that a stack trace names, as `file.ts:12`; empty where there is none. */
export const sourceLineOf = (trace: string): string => {
  own ??= ownCode();
  const outside = placesIn(trace).find(
    ([file]) => !own!.some((folder) => file.startsWith(folder)) && !file.startsWith("node:"),
  );
  return outside === undefined ? "" : `${outside[0].replace(/^.*[\\/]/, "")}:${outside[1]}`;
};

/** Whether a clause made by `thrownText` is about a change of what was sent, written or indicated. */
export const isChangeAfterSending = (clause: string): boolean => clause.endsWith(changeAfterSending);

const changeAfterSending = "what was sent, written or indicated must not change, so change a copy of it";

/** What a handler threw, with the line of the author's code that did it. */
export const thrownText = (thrown: unknown): string => {
  if (!isError(thrown)) return String(thrown);
  const place = sourceLineOf(thrown.stack ?? "");
  const text = place === "" ? thrown.message : `${thrown.message} (${place})`;
  return isTypeError(thrown) && frozenChange.test(thrown.message) ? `${text}: ${changeAfterSending}` : text;
};
