/*
 * A reader of stored data. A log without a recorded starter was applied to the result of `init` itself, not to a copy.
 * That matters only if `init` returns a constant, which the code may also read directly, or compare by identity.
 */
import { describe } from "../../../model/index.ts";
import { replacedObjectsOf } from "../../../model/plain/copy-initial.ts";
import { lastStarterOf } from "../../host/directory/last-starter.ts";
import { DirectoryRefusedError } from "../../host/errors.ts";
import { nodeFiles } from "../../host/index.ts";
import { copiedInitFeature } from "../../host/transport/features.ts";
import { synchronous } from "../../replication/state-machine.ts";
import type { ReplicaServerOptions, ServedService } from "./replica-options.ts";

/** An object that every call of `init` returns, and that a replica replaces with a copy. */
const constantOf = ({ machine }: ServedService): object | undefined => {
  const replaced = (): ReadonlySet<object> => replacedObjectsOf(synchronous("init", machine.init()));
  const [constant] = replaced().intersection(replaced());
  return constant;
};

/**
 * The service to run. If the copy matters, it needs the feature that keeps away members that don't copy.
 *
 * @throws DirectoryRefusedError if the directory's log might replay to another state.
 */
export const checkSharedInit = async ({
  configuration: { directory },
  service,
  storage,
}: ReplicaServerOptions): Promise<ServedService> => {
  const constant = constantOf(service);
  if (constant === undefined) return service;
  const last = await lastStarterOf(storage?.files ?? nodeFiles, directory);
  if (last !== "unrecorded") return { neededFeature: copiedInitFeature, ...service };
  throw new DirectoryRefusedError(
    `${directory} was last used by an older release, which did not copy the result of \`init\`. Your \`init\` returns the same object at each call, ${describe(constant, 80)}, so the log might replay to another state. The directory is unchanged. Make these edits for every replica, and start again. Let \`init\` create that object anew, for example with structuredClone. Let your other code reach it only through the state, and compare its content instead of its identity.`,
  );
};
