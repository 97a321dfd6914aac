import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { figure, type Measurement } from "../support/measurement.ts";
import type { PeerRate } from "./dragonboat.ts";
import { medianMs, type Outages } from "./kills.ts";
import type { ManyKeys } from "./many-keys.ts";
import type { Row } from "./request-tables.ts";
import { sharedClient } from "./workload.ts";

/** A system's memory use and recovery times. */
export interface SystemSummary {
  readonly system: string;
  readonly memoryMb: number;
  /** Milliseconds from the kill of the leader to the next put that succeeds. */
  readonly backMs: number;
  /** Milliseconds until a put succeeds after all replicas were killed and started. */
  readonly allBackMs?: number | undefined;
}

interface HostRow {
  readonly outstanding: number;
  readonly putsPerSecond: number;
}

/** Runs bench/host.ts and returns its puts per second with 256 outstanding, or null if it fails. */
export const bareLog = (seconds: number): number | null => {
  const bench = fileURLToPath(new URL("../host.js", import.meta.url));
  const { status, stdout } = spawnSync(process.execPath, [bench, "--json", "--open", "--seconds", String(seconds)], {
    encoding: "utf8",
  });
  if (status !== 0) return null;
  return (JSON.parse(stdout) as HostRow[]).find(({ outstanding }) => outstanding === 256)?.putsPerSecond ?? null;
};

/** Divides quorate's figure by that of another system. */
const ratio = (
  ours: number | undefined,
  theirs: number | undefined,
  peer: string,
): Pick<Measurement, "measured" | "unit" | "beside"> =>
  ours === undefined || theirs === undefined
    ? { measured: null, unit: "×", beside: `needs ${peer}: see bench/README.md` }
    : { measured: ours / theirs, unit: "×", beside: `${figure(ours)}; ${peer}: ${figure(theirs)}` };

/** Compares the shared client's put rate with TLS, with dragonboat and with the bare log. */
export const putMeasurements = (
  rows: readonly Row[],
  bare: number | null,
  dragonboat: PeerRate | null,
): readonly Measurement[] => {
  const rateOf = (name: string): number | undefined =>
    rows.find(
      ({ system, workload }) => system === name && workload.operation === "put" && workload.name === sharedClient.name,
    )?.perSecond;
  const what = `puts per second, ${sharedClient.name}`;
  return [
    { what: `${what}, with TLS`, ...ratio(rateOf("with TLS"), rateOf("quorate"), "without TLS") },
    { what, ...ratio(rateOf("quorate"), dragonboat?.perSecond, dragonboat?.name ?? "dragonboat") },
    { what, ...ratio(rateOf("quorate"), bare ?? undefined, "a bare log in Node") },
  ];
};

/** The write outages after crashes. */
export const outageMeasurements = (
  outages: readonly Outages[],
  wholes: readonly SystemSummary[],
  etcd: string,
): readonly Measurement[] => {
  const [ours, theirs] = ["quorate", "etcd"].map((name) => outages.find(({ system }) => system === name));
  if (ours === undefined) return [];
  const afterKill = (which: string, value: (all: Outages) => number): Measurement => ({
    what: `first write after SIGKILL of the leader, ${which} of ${ours.tookMs.length}`,
    measured: value(ours),
    unit: "ms",
    beside: theirs === undefined ? "" : `${etcd}: ${figure(value(theirs))} ms`,
  });
  return [
    afterKill("median", medianMs),
    afterKill("worst", ({ tookMs }) => Math.max(...tookMs)),
    ...wholes
      .flatMap(({ allBackMs }) => allBackMs ?? [])
      .map(
        (measured): Measurement => ({
          what: "first write after all replicas were killed",
          measured,
          unit: "ms",
        }),
      ),
  ];
};

/** Reports a large store's restart times if they were measured, and otherwise its memory. */
export const storeMeasurements = (stores: readonly ManyKeys[], etcd: string): readonly Measurement[] => {
  const [ours, theirs] = ["quorate", "etcd"].map((name) => stores.find(({ system }) => system === name));
  if (ours === undefined) return [];
  const mean = ({ memoryMb }: ManyKeys): number => memoryMb.reduce((sum, mb) => sum + mb) / memoryMb.length;
  const what = `memory of a replica with ${figure(ours.keys)} keys, MB`;
  if (ours.starts.length === 0) return [{ what, ...ratio(mean(ours), theirs && mean(theirs), etcd) }];
  return ours.starts.map(({ from, restarted }) => {
    const { logBytes, startMs, readMs } = restarted.toSorted((one, other) => one.startMs - other.startMs)[
      restarted.length >>> 1
    ]!;
    const start = `start with ${figure(logBytes / 1e6)} MB of log ${from === "disk" ? "on disk" : "in the page cache"}, ms`;
    return { what: start, ...ratio(startMs, readMs, "reading it once") };
  });
};
