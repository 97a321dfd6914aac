import type { NodeId } from "../../../model/index.ts";
import { ownProperty } from "./own-property.ts";
import type { AnyProperty, Inspection, Property } from "./property.ts";

export type Predicate = (states: readonly unknown[], nodes: readonly NodeId[]) => unknown;

/** The predicate of a property that `invariant` has made. It is kept with `inspect`, which every copy shares. */
export const predicateOf = ({ inspect }: { readonly inspect?: unknown }): Predicate | undefined =>
  (inspect as { readonly holds?: Predicate } | undefined)?.holds;

/** The processes whose states an invariant sees: those that are up, and have the module. */
export const nodesWithState = (look: Inspection, all: readonly NodeId[], path: string): readonly NodeId[] =>
  all.filter((node) => look.state(node, path) !== undefined);

/**
 * A state invariant, checked after every step and crash. `holds` gets the state of the module at `path` (default: the top
 * of the stack) in each process that is up and not Byzantine, and the ids of these processes in the same order. The
 * verdict is unknown if no process has such a module, or if no state of it ever changes.
 */
export const invariant = <State>(
  id: string,
  text: string,
  holds: (states: readonly State[], nodes: readonly NodeId[]) => boolean,
  path = "",
): AnyProperty => {
  type Own = Property<readonly NodeId[]>;
  const inspect: Own["inspect"] = function (this: Own | undefined, all, look, report) {
    // `at` moves a property to another module.
    const port = this?.port ?? path;
    const nodes = nodesWithState(look, all, port);
    if (nodes.length === 0) return;
    report.premise();
    const verdict: unknown = holds(
      nodes.map((node) => look.state(node, port) as State),
      nodes,
    );
    // Users' files are not type-checked, and a forgotten `return` must not look like a violation.
    if (typeof verdict !== "boolean") throw new TypeError(`an invariant must return true or false, not ${verdict}`);
    if (!verdict) report.violated(`this is false after the last step: ${text}`, look.event);
  };
  return ownProperty({
    id,
    kind: "safety",
    text,
    port: path,
    init: ({ nodes }) => [...nodes.keys()],
    inspect: Object.assign(inspect, { holds }),
  });
};
