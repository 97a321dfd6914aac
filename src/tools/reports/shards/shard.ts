/** One of the equal parts of a search, numbered from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** The most parts of one search. */
export const shardsMax = 10_000;

/** The jobs of a shard. Jobs are assigned round-robin, since neighbouring jobs cost about the same. */
export const jobsOf = <Job>(jobs: readonly Job[], shard: Shard | undefined): readonly Job[] =>
  shard === undefined ? jobs : jobs.filter((_, at) => at % shard.count === shard.index - 1);

/** Undoes `jobsOf`: the jobs of all shards, in their original order. */
export const interleaved = <Job>(shards: readonly (readonly Job[])[]): readonly Job[] => {
  const length = Math.max(...shards.map((jobs) => jobs.length));
  return Array.from({ length }, (_, at) => shards.flatMap((jobs) => jobs.slice(at, at + 1))).flat();
};

/** The consecutive seeds of a shard. */
export const seedsOf = (seed: number, runs: number, { index, count }: Shard): { seed: number; runs: number } => {
  const before = Math.floor((runs * (index - 1)) / count);
  return { seed: seed + before, runs: Math.floor((runs * index) / count) - before };
};
