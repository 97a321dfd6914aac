/** The oldest release whose replicas and clients work together with those of this release. */
export const oldestRelease = "0.6.0";

/** Why a replica of an earlier release is refused, with the upgrade step. The replica's name comes before it. */
export const tooOldText: string = `runs a release before ${oldestRelease}, which can't run beside this one: stop all replicas, upgrade all of them, then start them`;

const rankOf = (version: string): number =>
  version.split(".", 3).reduce((rank, part) => 1_000 * rank + Number.parseInt(part, 10), 0);

export const isTooOld = (version: string): boolean => rankOf(version) < rankOf(oldestRelease);
