export const isBatchFile = (path: string): boolean => /\.(?:cmd|bat)$/i.test(path);

/**
 * cmd.exe takes everything between quotation marks literally, except these characters. Their escapes depend on how often
 * the batch file parses its arguments again, so none is safe.
 */
const unquotable = /["%\r\n]/;

const quoted = (word: string): string => {
  const character = unquotable.exec(word)?.[0];
  if (character !== undefined)
    throw new Error(
      `cmd.exe would interpret the ${JSON.stringify(character)} in ${JSON.stringify(word)}: remove it, or name the program that the batch file starts`,
    );
  // The program behind the batch file would read a backslash before the closing quotation mark as an escape.
  return /^[\w.:\\/-]+$/.test(word) ? word : `"${word.replace(/\\+$/, "$&$&")}"`;
};

/**
 * The arguments with which cmd.exe runs a batch file: without AutoRun commands (/d), without expanding `!` (/v:off), and
 * with only the outer quotation marks removed (/s). Throws if a word can't be passed unchanged.
 */
export const batchCommandLine = (file: string, args: readonly string[]): readonly string[] => [
  ...["/d", "/v:off", "/s", "/c"],
  `"${[file, ...args].map(quoted).join(" ")}"`,
];
