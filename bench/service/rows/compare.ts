import { rmSync } from "node:fs";
import { join } from "node:path";
import { figure, markdownTable } from "../../support/measurement.ts";
import { releasedBuild, releaseName } from "../builds.ts";
import { startEtcd } from "../etcd.ts";
import { startQuorate } from "../quorate.ts";
import type { System, SystemOptions } from "../system.ts";
import type { ChosenRow } from "./choose-rows.ts";
import type { Figure } from "./row.ts";

export interface CompareOptions {
  readonly directory: string;
  readonly seconds: number;
  readonly rounds: number;
  /** The name of the installed etcd, if it is measured. */
  readonly etcd: string | undefined;
  readonly measuresQuorate: boolean;
  readonly keepsData: boolean;
}

/** What one system achieved in a row. A system that failed has the reason and no figures. */
interface Column {
  readonly system: string;
  readonly figures: readonly Figure[];
  readonly failure?: string;
}

export interface Comparison {
  readonly name: string;
  readonly size: number;
  readonly unit: string;
  /** The first column is compared with the others. */
  readonly columns: readonly Column[];
}

type Start = (options: SystemOptions) => Promise<System>;

const startRelease: Start = async (options) =>
  startQuorate(
    { ...options, directory: join(options.directory, "data") },
    await releasedBuild(join(options.directory, "build")),
  );

const quotaBytesDefault = 2 * 1024 ** 3;

const measureOne = async (
  { row, size }: ChosenRow,
  start: Start,
  options: CompareOptions,
): Promise<readonly Figure[]> => {
  const { directory, seconds, rounds } = options;
  const needed = row.quotaBytes?.(size) ?? 0;
  try {
    const system = await start({ directory, ...(needed > quotaBytesDefault ? { quotaBytes: needed } : {}) });
    return await row.measure(system, { size, seconds, rounds }).finally(system.stop);
  } finally {
    // A large row needs the disk space of the one before.
    if (!options.keepsData) rmSync(directory, { recursive: true, force: true });
  }
};

const failureText = ({ message, cause }: Error): string =>
  cause instanceof Error ? `${message}: ${cause.message}` : message;

/** Measures a row on each system in turn. One that fails, as by running out of memory, doesn't stop the others. */
export const compare = async (chosen: ChosenRow, options: CompareOptions): Promise<Comparison> => {
  const { name, row, size } = chosen;
  const systems = new Map<string, Start>();
  if (options.measuresQuorate) systems.set("quorate", startQuorate);
  if (options.measuresQuorate && row.besideRelease === true) systems.set(releaseName, startRelease);
  if (options.etcd !== undefined) systems.set(options.etcd, startEtcd);
  const columns: Column[] = [];
  for (const [system, start] of systems) {
    console.error(`measuring ${name}: ${system}`);
    const directory = join(options.directory, `${name}-${size}-${columns.length}`);
    try {
      columns.push({ system, figures: await measureOne(chosen, start, { ...options, directory }) });
    } catch (error) {
      columns.push({ system, figures: [], failure: failureText(error as Error) });
    }
  }
  return { name, size, unit: row.unit, columns };
};

const cell = (value: number | undefined): string => (Number.isFinite(value) ? figure(value!) : "–");

/** A Markdown table. Each ratio divides the first system's figure by the one before the ratio. */
export const comparisonTable = ({ name, size, unit, columns }: Comparison): string => {
  const [ours, ...others] = columns as readonly [Column, ...Column[]];
  const head = [
    `${name}: ${size.toLocaleString("en-US")} ${unit}`,
    ours.system,
    ...others.flatMap(({ system }) => [system, "ratio"]),
  ];
  const lines = (columns.find(({ figures }) => figures.length > 0)?.figures ?? []).map(({ what }, at) => {
    const valueIn = ({ figures }: Column): number => figures[at]?.value ?? Number.NaN;
    const beside = others.flatMap((other) => [cell(valueIn(other)), cell(valueIn(ours) / valueIn(other))]);
    return [what, cell(valueIn(ours)), ...beside];
  });
  const failures = columns.flatMap(({ system, failure }) =>
    failure === undefined ? [] : `${system} failed: ${failure}`,
  );
  return [markdownTable([head, head.map((_, at) => (at === 0 ? "---" : "---:")), ...lines]), ...failures].join("\n\n");
};
