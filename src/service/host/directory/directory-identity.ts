import { randomUUID } from "node:crypto";
import { join } from "node:path";
import type { NodeId } from "../../../model/index.ts";
import { DirectoryRefusedError } from "../errors.ts";
import type { SmallFiles } from "../repair/small-files.ts";
import { featureNames } from "../transport/features.ts";

/** The content of `replica.json` in a data directory. */
export interface DirectoryIdentity {
  readonly format: number;
  readonly cluster: string;
  readonly member: NodeId;
  /** Random id of the directory. A member that returns with another one has lost its data. */
  readonly directory: string;
  /** Features that a release needs to read the data. Only in format 3. */
  readonly features?: readonly string[];
  /**
   * The directory has had a superblock. Without this flag, a directory that has lost its superblock would look like
   * one from before its first superblock.
   */
  readonly hasSuperblock?: true;
}

/**
 * The format of new directories, whose log has values in the compact encoding. Directories in format 1 are migrated;
 * their log entries stay as they are.
 */
const directoryFormat = 2;

/** The format of a directory that lists features. A directory changes to it before the first write that needs one. */
const formatWithFeatures = 3;

/** Migrates the content of `replica.json` from one format to the next. */
export type DirectoryMigration = (content: { readonly [field: string]: unknown }) => {
  readonly [field: string]: unknown;
};

/** Migrations by the format that they start from. */
const knownMigrations: ReadonlyMap<number, DirectoryMigration> = new Map([[1, (content) => content]]);

const fileName = "replica.json";

/**
 * A pseudo-feature that the directory lists while it has lost synced writes. It makes an older release refuse the
 * directory, since that release would vote as if it still had the writes.
 */
export const unfinishedRepair = "an unfinished repair";

const parse = (path: string, bytes: Uint8Array): { readonly [field: string]: unknown } => {
  try {
    const content: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
    if (typeof content === "object" && content !== null) return content as { readonly [field: string]: unknown };
  } catch {
    // Reported below.
  }
  throw new DirectoryRefusedError(
    `${path} is damaged. A crash cannot be the cause, since it is written atomically: restore it from a copy.`,
  );
};

const bytesOf = (content: object): Uint8Array => new TextEncoder().encode(`${JSON.stringify(content, null, 2)}\n`);

const migrated = async (
  files: SmallFiles,
  path: string,
  bytes: Uint8Array,
  migrations: ReadonlyMap<number, DirectoryMigration>,
): Promise<{ readonly [field: string]: unknown }> => {
  let content = parse(path, bytes);
  const written = content["format"];
  if (typeof written !== "number" || !Number.isSafeInteger(written))
    throw new DirectoryRefusedError(`${path} has no format number, so it is damaged: restore it from a copy.`);
  if (written > formatWithFeatures)
    throw new DirectoryRefusedError(
      `${path} has format ${written}, but this version only supports formats up to ${formatWithFeatures}: start the version that wrote it, or a newer one.`,
    );
  for (let format = written; format < directoryFormat; format++) {
    const migration = migrations.get(format);
    if (migration === undefined)
      throw new DirectoryRefusedError(`${path} has format ${written}, which is no longer supported.`);
    content = { ...migration(content), format: format + 1 };
  }
  if (written >= directoryFormat) return content;
  await files.writeSmall(`${path}.format-${written}`, bytes);
  await files.writeSmall(path, bytesOf(content));
  return content;
};

/**
 * The features that the data needs.
 *
 * @throws DirectoryRefusedError if this release lacks one.
 */
const neededFeatures = (path: string, content: { readonly [field: string]: unknown }): readonly string[] => {
  const { features } = content;
  if (!Array.isArray(features) || !features.every((name) => typeof name === "string"))
    throw new DirectoryRefusedError(`${path} does not list the features of its data: restore it from a copy.`);
  const missing = features.filter((name) => !featureNames.includes(name) && name !== unfinishedRepair);
  if (missing.length > 0)
    throw new DirectoryRefusedError(
      `${path}: this data was written by a newer release, and this one does not support ${missing.join(", ")}. Start the newer release.`,
    );
  return features;
};

/** The features that the data of a directory needs, without opening it. `identify` reports an unreadable file. */
export const featuresNeededIn = async (
  files: Pick<SmallFiles, "readSmall">,
  directory: string,
): Promise<readonly unknown[]> => {
  const path = join(directory, fileName);
  const bytes = await files.readSmall(path).catch(() => null);
  const features = bytes && parse(path, bytes)["features"];
  return Array.isArray(features) ? features : [];
};

/** Records that the data needs these features. From then on, releases without them refuse the directory. */
export const needFeatures = (
  files: SmallFiles,
  directory: string,
  { cluster, member, directory: name, hasSuperblock }: Omit<DirectoryIdentity, "format">,
  features: readonly string[],
): Promise<void> => {
  const fields = { cluster, member, directory: name, hasSuperblock };
  return files.writeSmall(
    join(directory, fileName),
    bytesOf(
      features.length === 0
        ? { format: directoryFormat, ...fields }
        : { format: formatWithFeatures, ...fields, features },
    ),
  );
};

/**
 * Reads the identity of a directory, or assigns a new directory to this member.
 *
 * @throws DirectoryRefusedError if it belongs to another member, or has an unsupported format.
 */
export const identify = async (
  files: SmallFiles,
  directory: string,
  cluster: string,
  member: NodeId,
  migrations: ReadonlyMap<number, DirectoryMigration> = knownMigrations,
): Promise<DirectoryIdentity> => {
  const path = join(directory, fileName);
  const bytes = await files.readSmall(path);
  if (bytes === null) {
    const others = (await files.list(directory)).filter((name) => name === "log");
    if (others.length > 0)
      throw new DirectoryRefusedError(`${directory} has a log but no ${fileName}: restore it from a copy.`);
    const identity: DirectoryIdentity = { format: directoryFormat, cluster, member, directory: randomUUID() };
    await needFeatures(files, directory, identity, []);
    return identity;
  }
  const content = await migrated(files, path, bytes, migrations);
  if (typeof content["cluster"] !== "string" || typeof content["member"] !== "number")
    throw new DirectoryRefusedError(`${path} names no member, so it is damaged: restore it from a copy.`);
  if (content["cluster"] !== cluster || content["member"] !== member)
    throw new DirectoryRefusedError(
      `${directory} belongs to member ${String(content["member"])} of cluster ${JSON.stringify(content["cluster"])}, ` +
        `not to member ${member} of ${JSON.stringify(cluster)}. Give each replica its own directory.`,
    );
  if (typeof content["directory"] !== "string")
    throw new DirectoryRefusedError(`${path} has no directory id: restore it from a copy.`);
  const superblock = content["hasSuperblock"] === true && ({ hasSuperblock: true } as const);
  const identity = { cluster, member, directory: content["directory"], ...superblock };
  if (content["format"] !== formatWithFeatures) return { format: directoryFormat, ...identity };
  return { format: formatWithFeatures, ...identity, features: neededFeatures(path, content) };
};
