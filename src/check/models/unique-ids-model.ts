import { illegal, type Specification } from "../specifications/specification.ts";
import type { HistoryModel, Translate } from "./history-model.ts";
import { initialList } from "./register-models.ts";

/** A request for an identifier. The one that was given is part of it: each is an object of its own. */
interface Input {
  readonly kind: "generate";
  /** Undefined where no answer came: then it can have been any. */
  readonly id: string | number | undefined;
}

/** The identifiers that were given out: of one key for linearizability, of all for sequential consistency. */
type Given = readonly (string | number)[];

const specification = (taken: ReadonlySet<string | number>): Specification<Given, Input, string | number> => ({
  name: "generator of unique identifiers",
  init: () => [],
  step: (given, { id }) => {
    if (id === undefined) return given;
    return given.includes(id) || taken.has(id) ? illegal : [...given, id];
  },
  keyOf: ({ id }) => id ?? "no answer",
  readOnly: ({ id }) => id === undefined,
  describe: ({ id }) => (id === undefined ? "generate" : `generate → ${id}`),
});

const generate: Translate<Input, string | number> = (call) => {
  const id = call.result === null ? "null" : (call.element() ?? undefined);
  return { input: { kind: "generate", id }, output: id };
};

/** A service that gives each identifier once. */
export const uniqueIdsModel: HistoryModel<Given, Input, string | number> = {
  name: "unique-ids",
  text: "a service that gives each identifier once: generate",
  functions: { generate },
  specification: (initial) => specification(new Set(initialList("generator of unique identifiers", initial))),
};
