import { seeded } from "../../src/model/index.ts";
import type { Draw, Setup } from "../../src/tools/simulator/index.ts";
import { drawFrom } from "../../src/tools/simulator/scenario/workload.ts";
import { shortJson } from "./short-json.ts";

/** The fields of a setup that are plain data, with the long ones abridged. */
export const settingsOf = ({ processes, properties: _, vocabulary, goals, ...rest }: Setup): string =>
  shortJson({
    processes: processes.map(({ name }) => name).join(" "),
    ...rest,
    vocabulary: vocabulary?.length,
    goals: goals?.map(({ id }) => id),
  }).slice(1, -1);

/** Every distinct question that a function asks its `Draw` with the first seeds, such as `chance "no" 0.25`. */
export const drawsOf = (use: (draw: Draw) => unknown, seeds: number): readonly string[] => {
  const asked = new Set<string>();
  for (let seed = 1; seed <= seeds; seed++) {
    const methods = Object.entries(drawFrom(seeded(seed))).map(([method, real]) => [
      method,
      (name: string, ...rest: readonly unknown[]) => {
        if (name !== "letter") asked.add(`${method} "${name}" ${shortJson(rest).slice(1, -1)}`);
        return real(name, ...rest);
      },
    ]);
    use(Object.fromEntries(methods));
  }
  return [...asked];
};
