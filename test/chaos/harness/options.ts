import type { NetworkKind } from "./network.ts";
import { type Broken, brokenBuilds, type Consensus } from "./replica-ipc.ts";

export interface ChaosOptions {
  readonly seconds: number;
  readonly seed: number;
  readonly consensus: Consensus;
  readonly replicas: number;
  readonly broken: Broken | null;
  readonly network: NetworkKind;
  /** Inject no faults, and fail if the load alone causes an election. */
  readonly calm: boolean;
  /** Run a heavy load on the files of the store, with kills during their work. */
  readonly storage: boolean;
  /** The number of concurrent puts in a calm run. */
  readonly outstanding: number;
  /** The approximate limit in operations per second, or null for none. */
  readonly rate: number | null;
  readonly json: boolean;
  readonly help: boolean;
}

export class UsageError extends Error {}

export const usageText = `npm run chaos -- [options]

  --seconds N       how long faults are injected, 1 to 86400 (60); each occurs at least once
  --seed N          seed of the fault schedule and the load (random, and printed)
  --consensus raft|pbft
                    how the replicas agree (raft); with pbft the first one lies all the time
  --replicas N      how many replicas: 3 or 5 (3); with pbft 4 or 7 (4)
  --broken NAME     run a build with a deliberate bug, which must be detected
                      no-sync       acknowledges before it syncs
                      stale-reads   a deposed leader answers reads
                      lost-events   watches miss some events
                      early-expiry  leases last half their time
                      no-fencing    accepts writes of former lock holders
                      two-liars     with pbft: two of four replicas lie
  --network proxies|namespaces
                    how to partition: a proxy per pair of replicas (the default), or the
                    network of the kernel, with a namespace for each replica (Linux)
  --calm            inject no faults: load alone, on replicas as \`quorate serve\` runs
                    them; an election or a failed put fails the run
  --storage         heavy load, checked in bounded memory, with kills during
                    checkpoints, cleaning and transfers
  --outstanding N   concurrent puts in a calm run (256)
  --rate N          approximate limit in operations per second (no limit)
  --json            print JSON
  --help            print this

Exit codes: 0 each fault occurred and nothing was wrong, 1 something was wrong or a fault
never occurred, or, in a calm run, there was an election, 2 the history could not be decided,
64 bad usage, 69 it could not be started.
`;

const numberOf = (name: string, text: string | undefined, min: number, max: number): number => {
  const value = Number(text);
  if (text === undefined || !Number.isInteger(value) || value < min || value > max)
    throw new UsageError(`--${name} must be a whole number from ${min} to ${max}`);
  return value;
};

const oneOf = <const T extends string>(name: string, text: string | undefined, options: readonly T[]): T => {
  const found = options.find((option) => option === text);
  if (found === undefined) throw new UsageError(`--${name} must be one of ${options.join(", ")}`);
  return found;
};

const replicasOf: { readonly [K in Consensus]: readonly number[] } = { raft: [3, 5], pbft: [4, 7] };

/** Validates the options that depend on the consensus protocol, and fills in the default replica count. */
const withConsensus = (options: ChaosOptions): ChaosOptions => {
  const { consensus, broken, calm } = options;
  const [usual] = replicasOf[consensus];
  const replicas = options.replicas === 0 ? usual! : options.replicas;
  if (!replicasOf[consensus].includes(replicas))
    throw new UsageError(`--replicas must be one of ${replicasOf[consensus].join(", ")} with ${consensus}`);
  if (calm && consensus === "pbft") throw new UsageError("--calm supports only Raft: omit --consensus");
  if (broken !== null && (broken === "two-liars") !== (consensus === "pbft"))
    throw new UsageError(`--broken ${broken} is not available with ${consensus}`);
  if (broken !== null && replicas === 7)
    throw new UsageError("7 replicas tolerate two Byzantine replicas: omit --replicas");
  return { ...options, replicas };
};

/** @throws UsageError for invalid arguments. */
export const parseOptions = (args: readonly string[]): ChaosOptions => {
  let options: ChaosOptions = {
    seconds: 60,
    seed: Math.floor(Math.random() * 2 ** 32),
    consensus: "raft",
    replicas: 0,
    broken: null,
    network: "proxies",
    calm: false,
    storage: false,
    outstanding: 256,
    rate: null,
    json: false,
    help: false,
  };
  const rest = [...args];
  while (rest.length > 0) {
    const name = rest.shift()!;
    if (name === "--seconds") options = { ...options, seconds: numberOf("seconds", rest.shift(), 1, 86_400) };
    else if (name === "--seed") options = { ...options, seed: numberOf("seed", rest.shift(), 0, 2 ** 32 - 1) };
    else if (name === "--replicas")
      options = { ...options, replicas: Number(oneOf("replicas", rest.shift(), ["3", "4", "5", "7"])) };
    else if (name === "--consensus")
      options = { ...options, consensus: oneOf("consensus", rest.shift(), ["raft", "pbft"]) };
    else if (name === "--broken") options = { ...options, broken: oneOf("broken", rest.shift(), brokenBuilds) };
    else if (name === "--network")
      options = { ...options, network: oneOf("network", rest.shift(), ["proxies", "namespaces"]) };
    else if (name === "--calm") options = { ...options, calm: true };
    else if (name === "--storage") options = { ...options, storage: true };
    else if (name === "--outstanding")
      options = { ...options, outstanding: numberOf("outstanding", rest.shift(), 1, 10_000) };
    else if (name === "--rate") options = { ...options, rate: numberOf("rate", rest.shift(), 1, 1_000_000) };
    else if (name === "--json") options = { ...options, json: true };
    else if (name === "--help") options = { ...options, help: true };
    else throw new UsageError(`unknown option ${name}`);
  }
  if (options.calm && options.broken !== null) throw new UsageError("--calm can't be combined with --broken");
  if (options.calm && options.network !== "proxies") throw new UsageError("--calm can't be combined with --network");
  if (options.storage && (options.calm || options.broken !== null || options.consensus === "pbft"))
    throw new UsageError("--storage can't be combined with --calm, --broken or --consensus");
  return withConsensus(options);
};
