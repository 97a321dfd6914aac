// Passwords are never passed as arguments, because other users of the machine can read a process's arguments.

import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { decodeText, pieceDecoder } from "../../model/plain/text-encoding.ts";
import type { LoginOptions } from "../../service/client/client-options.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import { complain } from "../terminal/terminal.ts";
import type { ClusterFlags } from "./cluster-flags.ts";

/** Reads a line at a terminal, which shows the prompt, but not what is typed. */
const readLine = (prompt: string): Promise<string> =>
  new Promise((resolve) => {
    const output = new Writable({ write: (_bytes, _encoding, done) => done() });
    const lines = createInterface({ input: process.stdin, output, terminal: true });
    process.stderr.write(prompt);
    lines.once("line", (line) => {
      resolve(line);
      lines.close();
    });
    lines.once("SIGINT", () => {
      lines.close();
      process.kill(process.pid, "SIGINT");
    });
    lines.once("close", () => {
      process.stderr.write("\n");
      resolve("");
    });
  });

/** Decoded like `--password-file`, so that one file can both set a password and log in with it. */
const firstPipedLine = async (): Promise<string> => {
  const decode = pieceDecoder();
  let text = "";
  try {
    for await (const piece of process.stdin) {
      text += decode(piece, false);
      if (/[\r\n]/.test(text)) return text.split(/[\r\n]/)[0]!;
    }
    return text + decode(new Uint8Array(), true);
  } catch (error) {
    throw usage(`the standard input cannot be read: ${(error as Error).message}`);
  }
};

const firstLineOf = (path: string): string => {
  try {
    return decodeText(readFileSync(path)).split(/\r?\n/)[0]!;
  } catch (error) {
    throw usage(`--password-file ${path} cannot be read: ${(error as Error).message}`);
  }
};

/** The client's options for `--user`. @throws CliError if there is no password. */
export const loginOf = async ({ user, passwordFile }: ClusterFlags): Promise<LoginOptions> => {
  if (user === undefined && passwordFile !== undefined) throw usage("--password-file needs --user");
  if (user === undefined) return {};
  // A name with a colon is valid, so only warn. The warning doesn't quote the name, which may contain a password.
  if (user.includes(":"))
    complain("note: --user takes only a name, not NAME:PASSWORD, so the colon is part of the name");
  const password = passwordFile === undefined ? process.env["QUORATE_PASSWORD"] : firstLineOf(passwordFile);
  if (password !== undefined) return { user, password };
  // Prompt only at a terminal. A piped standard input may carry a value or a transaction instead of the password.
  if (process.stdin.isTTY !== true)
    throw usage("--user needs a password: set QUORATE_PASSWORD, or give --password-file");
  return { user, password: await readLine(`Password of ${user}: `) };
};

/** Asks twice at a terminal, and otherwise takes the first line of the standard input. @throws CliError. */
export const readNewPassword = async (user: string): Promise<string> => {
  const isTerminal = process.stdin.isTTY === true;
  const password = isTerminal ? await readLine(`New password of ${user}: `) : await firstPipedLine();
  if (password === "") throw usage("the new password is empty: type it, or write it to the standard input");
  if (isTerminal && (await readLine("Repeat it: ")) !== password)
    throw usage("the passwords differ; nothing was changed");
  return password;
};
