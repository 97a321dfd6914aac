import { assert } from "../assert.ts";
import type { Port } from "./module.ts";
import { type Blueprint, type Bound, blueprintOf, type ErasedModule, many, stack } from "./stack.ts";

type WithKey<T> = {
  readonly [K in keyof T]: T[K] extends (...args: infer A) => void ? (key: number, ...args: A) => void : never;
};

/** A port whose requests and indications all start with the key of a family member. */
export interface ByKey<P extends Port> extends Port {
  readonly requests: WithKey<P["requests"]>;
  readonly indications: WithKey<P["indications"]>;
}

const requestsOf = (blueprint: Blueprint): readonly string[] => {
  assert(blueprint.kind !== "many" && blueprint.kind !== "network", "byKey needs a module, not the network");
  return blueprint.kind === "module" ? Object.keys(blueprint.module.upon["request"] ?? {}) : requestsOf(blueprint.one);
};

/**
 * Offers a family of instances as one port, for protocols that treat each transaction, object or peer separately. The
 * protocol is written for a single transaction, object or peer, and no module has to keep a table of instances or
 * forward calls. As in every family, the members are restored from their records on disk.
 *
 * A member's requests and indications don't pass through the step's queue a second time, so indications and messages
 * stay in order. A request or indication may have at most three arguments besides the key.
 */
export const byKey = <P extends Port>(template: Bound<P>): Bound<ByKey<P>> => {
  const owner: ErasedModule = {
    name: "each by itself",
    source: "the contract",
    init: () => ({}),
    upon: {},
    passesOn: requestsOf(blueprintOf(template)),
  };
  return stack(owner, { each: many(template) }) as Bound<ByKey<P>>;
};
