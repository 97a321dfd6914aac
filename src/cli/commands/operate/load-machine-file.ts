import { existsSync, realpathSync } from "node:fs";
import { lastStarterOf } from "../../../service/host/directory/last-starter.ts";
import { DirectoryRefusedError } from "../../../service/host/errors.ts";
import { nodeFiles } from "../../../service/host/files/node-files.ts";
import { oneCompilerFeature } from "../../../service/host/transport/features.ts";
import { replicatedService, type StateMachine } from "../../../service/replication/index.ts";
import type { AnyService } from "../../../service/server/index.ts";
import type { ServedService } from "../../../service/server/replica/replica-options.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { editsForOlderLog } from "../../../tools/user-files/compare-compilers.ts";
import { stopEsbuild } from "../../../tools/user-files/esbuild-service.ts";
import { importStateMachine } from "../../../tools/user-files/import-user-file.ts";

// biome-ignore lint/suspicious/noExplicitAny: the types of a user's state machine are unknown here.
type AnyMachine = StateMachine<any, any, any, any, any>;

const isMachine = (value: unknown): value is AnyMachine =>
  typeof value === "object" &&
  value !== null &&
  ["init", "apply", "query"].every((name) => typeof (value as { [name: string]: unknown })[name] === "function");

const isService = (value: unknown): value is AnyService =>
  typeof value === "object" && value !== null && "machine" in value && isMachine(value.machine);

type Export = readonly [name: string, value: unknown];

/** A state machine that is exported beside its service is no second candidate. */
const candidatesIn = (exports: readonly Export[]): readonly Export[] => {
  const served = exports.flatMap(([, value]) => (isService(value) ? [value.machine] : []));
  const all = exports.filter(([, value]) => isService(value) || (isMachine(value) && !served.includes(value)));
  const byDefault = exports.find(([name, value]) => name === "default" && (isService(value) || isMachine(value)));
  return byDefault ? [byDefault] : all.filter(([, value], at) => all.findIndex(([, other]) => other === value) === at);
};

/** The service that a user's file exports: a state machine, or the result of `replicate`. */
const serviceIn = (exports: readonly Export[], file: string): AnyService => {
  const candidates = candidatesIn(exports);
  const [[name, value] = [], second] = candidates;
  if (name === undefined)
    throw usage(`${file} exports no state machine: an object with name, version, init, apply and query`);
  if (second !== undefined)
    throw usage(
      `${file} exports several state machines: ${candidates.map(([one]) => one).join(", ")}. Make the one to run the default export, as in \`export default ${name}\``,
    );
  return isService(value) ? value : replicatedService(value as AnyMachine);
};

/** @throws DirectoryRefusedError if a log that was applied under another compiler might replay to another state. */
const checkOlderLog = (directory: string, file: string): void => {
  const edits = existsSync(file) ? editsForOlderLog(realpathSync(file)) : [];
  if (edits.length === 0) return;
  throw new DirectoryRefusedError(
    `${directory} was last used by an older release or by an embedded replica, which compiled your state machine differently. So its log might replay to another state. The directory is unchanged. If an application ran your state machine through a compiler of its own, such as tsc or tsx, make no edit: start that application again, and move the data with \`quorate snapshot\`. Otherwise, to keep the old behaviour, make these edits for every replica, and start again. ${edits.join(" ")}`,
  );
};

const loadFor = async (directory: string, file: string): Promise<AnyService & ServedService> => {
  const last = await lastStarterOf(nodeFiles, directory);
  const hadOtherCompiler = last === "unrecorded" || last === "application";
  const isNew = last === "none" || last === "restore";
  // Check also if loading fails, since the difference may be the cause.
  const exports = await importStateMachine(file).finally(() => hadOtherCompiler && checkOlderLog(directory, file));
  const service = { ...serviceIn(exports, file), hasOneCompiler: true };
  // A new replica may get its log from members with the other compiler. If that matters, the feature keeps them away.
  const needsFeature = isNew && editsForOlderLog(realpathSync(file)).length > 0;
  return needsFeature ? { ...service, neededFeature: oneCompilerFeature } : service;
};

/** The service in a user's file. `directory` is that of the replica that is to run it, and is not changed. */
export const loadMachineFile = async (file: string, directory: string | undefined): Promise<AnyService> => {
  try {
    return directory === undefined ? serviceIn(await importStateMachine(file), file) : await loadFor(directory, file);
  } finally {
    stopEsbuild();
  }
};
