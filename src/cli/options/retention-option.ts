import { InvalidArgumentError, Option } from "commander";
import { parseRetention, retentionSyntax } from "../../service/server/config/retention-text.ts";
import type { ReplicaConfiguration } from "../../service/server/index.ts";
import { usage } from "../../tools/errors/cli-error.ts";

/** The option `--retention`. Its value is validated, but stays a string. */
export const retentionOption = (scope: string): Option =>
  new Option(
    "--retention <BOUNDS>",
    `how much history the store keeps, such as 1h, 500MiB, 100000revisions, several of these with commas, or off (default: 10 minutes up to 1 GiB, and the last 100,000 changes at any age); ${scope}`,
  ).argParser((text) => {
    if (parseRetention(text) === null) throw new InvalidArgumentError(`Give ${retentionSyntax}.`);
    return text;
  });

/** @throws CliError unless the replica runs the store on Raft. */
export const checkHasHistory = (isCustom: boolean, isPbft: boolean): void => {
  if (isCustom || isPbft)
    throw usage(`${isPbft ? "a cluster on PBFT" : "a custom state machine"} has no history: leave out --retention`);
};

export const withRetention = (configuration: ReplicaConfiguration, text: string | undefined): ReplicaConfiguration => {
  if (text === undefined) return configuration;
  checkHasHistory(configuration.machine !== undefined, configuration.pbft !== undefined);
  return { ...configuration, retention: parseRetention(text)! };
};
