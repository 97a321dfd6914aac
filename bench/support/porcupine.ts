// The baseline is porcupine's test binary, with its own models and benchmarks. In an empty folder:
//   go mod init peer && go get github.com/anishathalye/porcupine
//   go test -c -o porcupine github.com/anishathalye/porcupine
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { checkRecorded, readHistory } from "quorate/check";
import { historyModels } from "#tools";
import { figure, type Measurement } from "./measurement.ts";
import { peerProgram } from "./options.ts";

interface DataSet {
  readonly name: string;
  readonly model: string;
  /** Matches the names of porcupine's benchmarks, one for each file. */
  readonly benchmarks: string;
  readonly fileOf: (benchmark: string) => string;
  readonly repetitions: number;
  /** The number of linearizable files, according to porcupine's tests. */
  readonly holding: number;
}

const dataSets: readonly DataSet[] = [
  {
    name: "102 etcd logs",
    model: "cas-register",
    benchmarks: "EtcdJepsen[0-9]+",
    fileOf: (benchmark) => `jepsen/etcd_${benchmark.slice(-3)}.log`,
    repetitions: 1,
    holding: 23,
  },
  ...[50, 10, 1].flatMap((clients) =>
    ["Ok", "Bad"].map((outcome) => {
      const name = `c${`${clients}`.padStart(2, "0")}-${outcome.toLowerCase()}`;
      return {
        name,
        model: "kv",
        benchmarks: `Kv${clients}Clients?${outcome}`,
        fileOf: () => `kv/${name}.txt`,
        repetitions: clients === 50 ? 3 : 1_000 / clients,
        holding: outcome === "Ok" ? 1 : 0,
      };
    }),
  ),
];

interface Porcupine {
  readonly program: string;
  /** The folder of the Go module, which contains `test_data`. */
  readonly folder: string;
  readonly version: string;
}

/** Finds porcupine's module folder and version in the source paths that a Go binary embeds. */
const porcupineAt = (program: string): Porcupine => {
  const [, folder, version] = /\0([^\0]+\/porcupine@v([^/]+))\/checker\.go/.exec(readFileSync(program, "utf8")) ?? [];
  if (folder === undefined || version === undefined || !existsSync(folder))
    throw new Error(`${program} was not built from porcupine's Go module here: see bench/support/porcupine.ts`);
  return { program: resolve(program), folder, version };
};

/** The mean wall-clock time, which is also what Go's benchmarks report. */
const meanMs = (repetitions: number, work: () => void): number => {
  const start = performance.now();
  for (let done = 0; done < repetitions; done++) work();
  return (performance.now() - start) / repetitions;
};

const round = ({ program, folder }: Porcupine, data: DataSet): { readonly ms: number; readonly peerMs: number } => {
  const args = ["-test.run=^$", `-test.bench=^Benchmark${data.benchmarks}$`, `-test.benchtime=${data.repetitions}x`];
  const printed = execFileSync(program, args, { cwd: folder, encoding: "utf8" });
  const lines = [...printed.matchAll(/^(Benchmark\w+)\S*\s+\d+\s+([\d.]+) ns\/op/gm)];
  const peerMs = lines.reduce((sum, [, , ns]) => sum + Number(ns) / 1e6, 0);
  const histories = lines.map(([, name]) =>
    readHistory(readFileSync(join(folder, "test_data", data.fileOf(name!)), "utf8")),
  );
  const model = historyModels.find(({ name }) => name === data.model)!;
  const ms = meanMs(data.repetitions, () => {
    const verdicts = histories.map((one) => checkRecorded(one, model, { consistency: "linearizable" }).verdict);
    if (verdicts.includes("unknown") || verdicts.filter((verdict) => verdict === "holds").length !== data.holding)
      throw new Error(`the verdicts on ${data.name} differ from porcupine's`);
  });
  return { ms, peerMs };
};

/** Alternates the two checkers and keeps the best round of each, which excludes the warm-up. */
const compare = (peer: Porcupine, data: DataSet): Pick<Measurement, "measured" | "beside"> => {
  const rounds = Array.from({ length: 4 }, () => round(peer, data));
  const ms = Math.min(...rounds.map((one) => one.ms));
  const peerMs = Math.min(...rounds.map((one) => one.peerMs));
  return { measured: peerMs / ms, beside: `${figure(ms)} ms; porcupine ${peer.version} ${figure(peerMs)} ms` };
};

/** Compares check times on porcupine's data sets, excluding parsing. Porcupine may use all cores. */
export const porcupineMeasurements = (): readonly Measurement[] => {
  const program = peerProgram("porcupine");
  const peer = program === undefined ? undefined : porcupineAt(program);
  return dataSets.map((data) => ({
    what: `linearizability of ${data.name}, speed against porcupine`,
    unit: "×",
    ...(peer === undefined
      ? { measured: null, beside: "needs --porcupine PATH: see bench/support/porcupine.ts" }
      : compare(peer, data)),
  }));
};
