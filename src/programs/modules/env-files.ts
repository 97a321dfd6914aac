// Node reads the files of `--env-file` at each start, so a restart sees what the test has written to them.
import { resolve } from "node:path";
import { parseEnv } from "node:util";
import { running } from "../process/simulated-process.ts";
import { textOnHost } from "./host-files.ts";

/** Node's exit code for an invalid argument. */
const invalidArgumentExitCode = 9;

const variablesIn = (name: string, isOptional: boolean): object => {
  const { machine, folder } = running();
  const text = textOnHost(resolve(folder, name));
  if (text !== undefined) return parseEnv(text);
  machine.print(isOptional ? `${name} not found. Continuing without it.\n` : `node: ${name}: not found\n`);
  return isOptional ? {} : running().exit(invalidArgumentExitCode);
};

/** A later file wins over an earlier one, and the host's `env` wins over all files. */
export const loadEnvFiles = (): void => {
  const { command, machine } = running();
  const variables: { [name: string]: string } = {};
  for (const { kind, value } of command.startup?.options ?? [])
    if (kind.startsWith("env-file")) Object.assign(variables, variablesIn(value, kind === "env-file-if-exists"));
  for (const [name, value] of Object.entries(variables))
    if (!Object.hasOwn(command.env, name)) globalThis.process.env[name] = value;
  if (/(?:^|\s)(?:-r|--require|--import)\b/.test(command.env["NODE_OPTIONS"] ?? variables["NODE_OPTIONS"] ?? ""))
    machine.leaveOut(`the modules that NODE_OPTIONS preloads on ${machine.name} (move them to nodeOptions)`);
};
