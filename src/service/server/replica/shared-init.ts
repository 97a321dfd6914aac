/*
 * A replica runs on the result of `init` itself, unless that includes a constant. To find out, it calls `init` a few more
 * times. A log without a recorded starter was applied without those calls and without a copy, so this is also a reader
 * of stored data.
 */
import { equal } from "../../../model/index.ts";
import { replacedObjectsOf } from "../../../model/plain/copy-initial.ts";
import { lastStarterOf } from "../../host/directory/last-starter.ts";
import { DirectoryRefusedError } from "../../host/errors.ts";
import { nodeFiles } from "../../host/index.ts";
import { copiedInitFeature } from "../../host/transport/features.ts";
import { withCopiedInit } from "../../replication/copied-init.ts";
import { emptyVolume } from "../../replication/files/with-files.ts";
import { initialStateOf } from "../../replication/state-machine.ts";
import type { ReplicaServerOptions, ServedService } from "./replica-options.ts";

const constantEdit = (places: readonly string[]): string =>
  `Your \`init\` returns constants, in ${places.join(", ")}, and replicas now copy them. If they never change and are plain objects or arrays, freeze them deeply with Object.freeze. If only \`init\` uses the state's constants, wrap its whole result in structuredClone. If neither is true, make no edit yet: save a snapshot with the older release, remove the constants, and restore it.`;

/** The fields of a state that contain one of these objects. */
const placesOf = (state: object, constants: ReadonlySet<object>): readonly string[] => {
  const fields = Object.entries(state).filter(([, part]) => !constants.isDisjointFrom(replacedObjectsOf(part)));
  return constants.has(state) || fields.length === 0 ? ["the state"] : fields.map(([name]) => `state.${name}`);
};

const impureEdit =
  "Your `init` returns another state at each call, and replicas now call it more often. Let it always return what its first call returns today.";

/** The edit after which `init` has no result to copy, and no call of it affects the next. Undefined if it needs none. */
const editOfInit = ({ machine }: ServedService): string | undefined => {
  const hosted = (): ServedService["machine"] => machine.onVolume?.(emptyVolume()) ?? machine;
  const one = hosted();
  const state = initialStateOf(one);
  const objects = replacedObjectsOf(state);
  if (objects.size === 0) return undefined;
  const constants = objects.intersection(replacedObjectsOf(initialStateOf(one)));
  if (constants.size > 0) return constantEdit(placesOf(state, constants));
  // On one volume, a second call may rightly create other files.
  return equal(state, initialStateOf(hosted())) ? undefined : impureEdit;
};

/**
 * The service to run. If it copies its initial state, it needs the feature that keeps away members that don't.
 *
 * @throws DirectoryRefusedError if the directory's log might replay to another state.
 */
export const checkSharedInit = async ({
  configuration: { directory },
  service,
  storage,
}: Pick<ReplicaServerOptions, "configuration" | "service" | "storage">): Promise<ServedService> => {
  const edit = editOfInit(service);
  if (edit === undefined) return service;
  if ((await lastStarterOf(storage?.files ?? nodeFiles, directory)) === "unrecorded")
    throw new DirectoryRefusedError(
      `${directory} was last used by an older release, and its log might replay to another state. The directory is unchanged. ${edit} Do the same for every replica, and start again.`,
    );
  return { neededFeature: copiedInitFeature, ...service, machine: withCopiedInit(service.machine) };
};
