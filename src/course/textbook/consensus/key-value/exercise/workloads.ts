import type { NodeId } from "../../../../../model/index.ts";
import type { Draw, Script } from "../../../../../tools/simulator/index.ts";
import { letterOf, unguessable } from "../../../exercise-workloads.setup.ts";

/** The calls from which a client draws. A call that is listed twice is drawn twice as often. */
export type Mix = readonly (readonly [request: "get" | "put" | "append", key: string])[];

export const appends: Mix = [["append", "x"]];
export const puts: Mix = [["put", "x"]];
export const gets: Mix = [["get", "x"]];
/** Most calls share a key, and few puts hide the appends before them. */
export const mixed: Mix = [
  ...appends,
  ...appends,
  ...gets,
  ...gets,
  ["put", "x"],
  ["append", "y"],
  ["put", "y"],
  ["get", "y"],
];

export const bulkKey = "z";
export const bulkLength = 1_000;
const withBulk = (...requests: readonly ("put" | "append")[]): Mix => [
  ...appends,
  ...appends,
  ...gets,
  ["get", bulkKey],
  ...requests.map((request) => [request, bulkKey] as const),
];
/** Long texts fill the log with few calls. These overwrite each other, so the state stays small. */
export const overwriting: Mix = withBulk("put", "put", "put", "put", "put", "put");
/** As much log, but a command that a snapshot has lost stays visible for longer. */
export const bulky: Mix = withBulk("put", "append", "append", "append", "append", "append");

/** Every text ends with its only dot, so a value can be split into the texts that it was made of. */
export const textsIn = (value: string): readonly string[] => value.match(/[^.]*\.|[^.]+/g) ?? [];

/** A client that makes `length` calls, one at a time. Some calls equal the one before, so the content identifies none. */
export const scriptOf = (draw: Draw, node: NodeId, mix: Mix, length: number, pauseMsMax: number): Script => {
  const calls: Script["calls"][number][] = [];
  for (let at = 0; at < length; at++) {
    const [request, key] = draw.pick("call", mix);
    const name = unguessable(`${letterOf(node)}${at + 1}`, draw, "faults");
    const text = `${key === bulkKey ? name.padEnd(bulkLength - 1, "0") : name}.`;
    const fresh = { request, args: request === "get" ? [key] : [key, text], until: ["result"] };
    const call = at > 0 && draw.chance("same call", 0.15) ? calls[at - 1]! : fresh;
    calls.push({ ...call, afterMs: draw.pause("pause", pauseMsMax) });
  }
  return { node, resumes: true, calls };
};

/** The same kind of script for each of `clients`. */
export const workloadOf =
  (clients: readonly NodeId[], mix: Mix, length: number, pauseMsMax: number) =>
  (draw: Draw): readonly Script[] =>
    clients.map((node) => scriptOf(draw, node, mix, length, pauseMsMax));

/**
 * Like `workloadOf` with `mixed` calls, but some clients only read or only append, and some never pause. A stale read
 * needs a client that is not held up by a write of its own, or one that reads right after a write.
 */
export const variedWorkloadOf =
  (clients: readonly NodeId[], length: number, pauseMsMax: number) =>
  (draw: Draw): readonly Script[] =>
    clients.map((node, at) => {
      const mix = draw.pick("mix", [mixed, mixed, at === 0 ? appends : gets]);
      return scriptOf(draw, node, mix, length, draw.chance("no pauses", 0.2) ? 1 : pauseMsMax);
    });
