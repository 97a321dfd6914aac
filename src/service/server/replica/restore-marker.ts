import { join } from "node:path";
import { featuresNeededIn } from "../../host/directory/directory-identity.ts";
import { DirectoryRefusedError } from "../../host/errors.ts";
import type { Files } from "../../host/files/files.ts";
import { nodeFiles } from "../../host/files/node-files.ts";
import { epochsFeature, type Restore } from "../../replication/index.ts";
import { restoreShape } from "../../wire/client-protocol.ts";

/**
 * The file that marks a directory as restored. The replica declares that restore at every start. The file can stay,
 * since a restore takes effect only once.
 */
const markerName = "restored.json";

/** Listed among the features of a directory until `quorate snapshot restore` has written the whole directory. */
export const unfinishedRestore = "an unfinished restore";

const parseMarker = (path: string, bytes: Uint8Array): Restore => {
  try {
    const restore: unknown = JSON.parse(new TextDecoder().decode(bytes));
    if (restoreShape(restore)) return restore as Restore;
  } catch {
    // Reported below.
  }
  throw new DirectoryRefusedError(`${path} is damaged: write it again with \`quorate mark-restored\`.`);
};

/** @throws DirectoryRefusedError if a restore is unfinished. */
export const featuresIfWhole = async (
  files: Pick<Files, "readSmall">,
  directory: string,
): Promise<readonly unknown[]> => {
  const features = await featuresNeededIn(files, directory);
  if (!features.includes(unfinishedRestore)) return features;
  throw new DirectoryRefusedError(
    `the restore of ${directory} did not finish: repeat \`quorate snapshot restore\`, or delete the directory to start without data.`,
  );
};

export const writeMarker = (files: Pick<Files, "writeSmall">, directory: string, restore: Restore): Promise<void> =>
  files.writeSmall(join(directory, markerName), new TextEncoder().encode(`${JSON.stringify(restore)}\n`));

/**
 * The restore that a directory is marked with, or null.
 *
 * @throws DirectoryRefusedError if the marker is damaged, or a restore is unfinished.
 */
export const readMarker = async (
  directory: string,
  files: Pick<Files, "readSmall"> = nodeFiles,
): Promise<Restore | null> => {
  // A directory lists this feature before it gets a marker.
  if (!(await featuresIfWhole(files, directory)).includes(epochsFeature)) return null;
  const path = join(directory, markerName);
  const bytes = await files.readSmall(path);
  return bytes && parseMarker(path, bytes);
};
