import { type Blueprint, blueprintOf } from "../../../model/contract/stack.ts";
import { childPath } from "../../../model/runtime/program.ts";
import type { Inspection } from "../../checkers/index.ts";
import type { Goal, Prepared } from "../../simulator/index.ts";
import { unknownPathText } from "../../simulator/scenario/never-checked.ts";

type Declaration = readonly [name: string, initial: unknown];

/** The names that a goal has read on the disk of one module. */
type Reads = { readonly [kind in "record" | "log"]: Set<string> };

/** What the module at the path `wanted` declares in its `disk`. */
const declarationsAt = (stack: Blueprint, path: string, wanted: string): readonly Declaration[] => {
  if (stack.kind === "network") return [];
  if (stack.kind === "many") return declarationsAt(stack.template, `${path}[]`, wanted);
  if (stack.kind === "shared" || stack.kind === "among") return declarationsAt(stack.one, path, wanted);
  if (path === wanted) return Object.entries(stack.module.disk ?? {});
  return Object.entries(stack.below).flatMap(([port, one]) => declarationsAt(one, childPath(path, port), wanted));
};

const unknownNameText = ({ setup }: Prepared, path: string, reads: Reads): string | null => {
  const wanted = path.replace(/\[\d+\]/g, "[]");
  const declared = new Set(
    setup.processes
      .flatMap(({ stack }) => declarationsAt(blueprintOf(stack), "", wanted))
      .map(([name, initial]) => `${initial === "log" ? "log" : "record"} "${name}"`),
  );
  const unknown = Object.entries(reads)
    .flatMap(([kind, names]) => [...names].map((name) => `${kind} "${name}"`))
    .find((read) => !declared.has(read));
  if (unknown === undefined) return null;
  const known = [...declared].join(", ") || "nothing";
  return `the goal reads the ${unknown}, but no module at the path "${path}" declares it. Declared in its disk: ${known}`;
};

/** Watches a goal during a search, because a mistake in its code would otherwise make it unreachable. */
export class GoalAudit {
  readonly #readsByPath = new Map<string, Reads>();
  #returned: "never called" | "only undefined" | "a value" = "never called";

  /** Whether a state satisfies the goal. */
  isReached(goal: Goal, look: Inspection): boolean {
    const result: boolean | undefined = goal.reached(look);
    if (this.#returned !== "a value") this.#returned = result === undefined ? "only undefined" : "a value";
    return Boolean(result);
  }

  /** The same inspection, which also notes every path and name that it is asked for. */
  noting(look: Inspection): Inspection {
    const note = (path: string, kind?: keyof Reads, name = ""): string => {
      if (!this.#readsByPath.has(path)) this.#readsByPath.set(path, { record: new Set(), log: new Set() });
      if (kind !== undefined) this.#readsByPath.get(path)![kind].add(name);
      return path;
    };
    return {
      ...look,
      state: (node, path) => look.state(node, note(path)),
      record: (node, path, name) => look.record(node, note(path, "record", name), name),
      log: (node, path, name) => look.log(node, note(path, "log", name), name),
    };
  }

  /** Describes the first mistake that the goal has shown, or returns null. */
  mistakeIn(prepared: Prepared): string | null {
    for (const [path, reads] of this.#readsByPath) {
      const text = unknownPathText(prepared, String(path), false) ?? unknownNameText(prepared, String(path), reads);
      if (text !== null) return text;
    }
    return this.#returned === "only undefined"
      ? "the goal returned undefined in every state. Make its function `reached` return true or false"
      : null;
  }
}
