import { KeyValueClient } from "../../../service/client/index.ts";
import { type ClusterFlags, clusterFileOf } from "../../options/cluster-flags.ts";
import { loginOf } from "../../options/passwords.ts";

/** Options of `quorate kv …`. */
export interface KeyValueFlags extends ClusterFlags {
  readonly serializable?: boolean;
  readonly prefix?: boolean;
  readonly limit?: number;
  readonly timeout?: number;
}

/** The exit code if the key does not exist, or does not have the expected value. */
export const exitNot = 1;

/** Runs a command with a client of the cluster that its options name. */
export const withClient = async (
  flags: KeyValueFlags,
  use: (client: KeyValueClient) => Promise<number>,
): Promise<number> => {
  await using client = await KeyValueClient.open({
    cluster: clusterFileOf(flags),
    timeoutMs: timeoutOf(flags),
    ...(await loginOf(flags)),
  });
  return await use(client);
};

const timeoutOf = ({ timeout = 10 }: KeyValueFlags): number => timeout * 1_000;
