/** Default data directory of `quorate up`. */
export const dataDefault = "quorate-data";

/** Names the cluster file for commands that get neither `--cluster` nor `--data`. */
export const clusterVariable = "QUORATE_CLUSTER";
