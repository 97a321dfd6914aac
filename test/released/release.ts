import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { freePorts } from "../../src/service/server/local-cluster/free-ports.ts";
import { readLocalCluster } from "../../src/service/server/local-cluster/local-cluster.ts";

/** The releases whose data this build must open. */
export const releases = ["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"] as const;

export type Release = (typeof releases)[number];

/** The release from which a cluster upgrades one replica at a time, and whose manual still holds. */
export const previousRelease = "0.6.0" satisfies Release;

/** The path of a file that was archived from a release. */
export const releasedFile = (release: Release, name: string): string =>
  fileURLToPath(new URL(`${release}/${name}`, import.meta.url));

/** The releases that have a list. An earlier one keeps only the entries that later ones lack. */
export const releasesWith = (list: string): readonly Release[] =>
  releases.filter((release) => existsSync(releasedFile(release, list)));

/** The lines of a text file of a release. */
export const releasedLines = (release: Release, name: string): readonly string[] =>
  readFileSync(releasedFile(release, name), "utf8").trim().split("\n");

/** The content of a JSON file of a release. */
export const releasedJson = <Content>(release: Release, name: string): Content =>
  JSON.parse(readFileSync(releasedFile(release, name), "utf8"));

/** Unpacks an archive of a release into a new folder. */
export const unpack = (release: Release, archive: string, folder: string): string => {
  mkdirSync(folder, { recursive: true });
  execFileSync("tar", ["-xzf", releasedFile(release, `${archive}.tar.gz`), "-C", folder]);
  return folder;
};

/** Replaces fields of a JSON file. */
export const changeFile = (file: string, fields: object): void =>
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), ...fields }));

export type StoredCluster = ReturnType<typeof readLocalCluster>;

/** Rewrites an unpacked cluster's config files to use free local ports and no TLS. */
export const localizeCluster = async (directory: string): Promise<StoredCluster> => {
  const stored: { id: number }[] = JSON.parse(readFileSync(join(directory, "replica-0.json"), "utf8")).members;
  const ports = await freePorts(3 * stored.length);
  const at = (id: number, listener: number): string => `127.0.0.1:${ports[3 * id + listener]}`;
  const security = { kind: "open" };
  const members = stored.map((member) => ({ ...member, peer: at(member.id, 0), client: at(member.id, 1) }));
  for (const { id } of members)
    changeFile(join(directory, `replica-${id}.json`), { members, admin: at(id, 2), security });
  const clientMembers = members.map(({ id, client }) => ({ id, client, admin: at(id, 2) }));
  changeFile(join(directory, "cluster.json"), { members: clientMembers, security });
  return readLocalCluster(directory);
};
