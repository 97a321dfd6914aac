import type { NodeId } from "../../../model/index.ts";
import { type AnyProperty, property } from "./property.ts";

/**
 * A state invariant, checked after every step and crash. `holds` gets the state of the module at `path` (default: the top
 * of the stack) in each process that is up and not Byzantine, and the ids of these processes in the same order. If no
 * process has such a module, the verdict is unknown, and lists the paths that exist.
 */
export const invariant = <State>(
  id: string,
  text: string,
  holds: (states: readonly State[], nodes: readonly NodeId[]) => boolean,
  path = "",
): AnyProperty =>
  property<{ readonly processes: number }>({
    id,
    kind: "safety",
    text,
    port: path,
    init: ({ nodes }) => ({ processes: nodes.length }),
    inspect({ processes }, look, report) {
      const all = Array.from({ length: processes }, (_, node) => node);
      const nodes = all.filter((node) => look.state(node, path) !== undefined);
      if (nodes.length === 0) return;
      report.premise();
      const verdict: unknown = holds(
        nodes.map((node) => look.state(node, path) as State),
        nodes,
      );
      // Users' files are not type-checked, and a forgotten `return` must not look like a violation.
      if (typeof verdict !== "boolean") throw new TypeError(`an invariant must return true or false, not ${verdict}`);
      if (!verdict) report.violated(`this is false after the last step: ${text}`, look.event);
    },
  });
