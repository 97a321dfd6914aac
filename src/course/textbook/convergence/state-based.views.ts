import { describe } from "../../../model/index.ts";
import { type Cell, hueOf, type Snapshot, type StateView } from "../../../tools/simulator/index.ts";
import type { Counts, PositiveNegative } from "./counters.ts";
import type { LastWrite } from "./last-writer-wins-register.ts";

const dataOf = <Data>(node: number, { state }: Snapshot): Data => state<{ readonly data: Data }>(node, "").data;

const netCount = (data: Counts | PositiveNegative, node: number): number =>
  "plus" in data ? (data.plus[node] ?? 0) - (data.minus[node] ?? 0) : (data[node] ?? 0);

/** For each replica: the counts that it knows of all replicas, and the sum that it shows. */
export const counterViews = (snapshot: Snapshot): readonly StateView[] => {
  const { names } = snapshot;
  const rowOf = (name: string, node: number) => {
    const counts = names.map((_, of) => netCount(dataOf(node, snapshot), of));
    const cells = counts.map((count, of): Cell => ({ text: `${count}`, tone: hueOf(of + 1) }));
    return { name: `${name} has`, cells: [...cells, { text: `${counts.reduce((sum, one) => sum + one)}` }] };
  };
  const columns = [...names.map((name) => `added at ${name}`), "shows the sum"];
  return [{ kind: "table", title: "The replicas", columns, rows: names.map(rowOf) }];
};

/** The write that each replica keeps. */
export const registerViews = (snapshot: Snapshot): readonly StateView[] => {
  const { names } = snapshot;
  const rowOf = (name: string, node: number) => {
    const { time, writer, value } = dataOf<LastWrite<unknown>>(node, snapshot);
    const cells = [describe(value, 12), `${time}`, names[writer]!].map(
      (text): Cell => (time === 0 ? { text: "–" } : { text, tone: hueOf(writer + 1) }),
    );
    return { name: `${name} has`, cells };
  };
  return [
    { kind: "table", title: "The replicas", columns: ["value", "timestamp", "written at"], rows: names.map(rowOf) },
  ];
};
