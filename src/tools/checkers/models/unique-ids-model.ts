import { illegal, type Specification } from "../specifications/specification.ts";
import type { HistoryModel, Translate } from "./history-model.ts";
import { ModelMismatch } from "./recorded-call.ts";
import { initialList } from "./register-models.ts";

/** A request for an id. The id returned is copied into the input, so that it can serve as the key. */
interface Input {
  readonly kind: "generate";
  /** Undefined if there was no response. */
  readonly id: string | number | undefined;
}

/** The ids issued so far. If each id is checked separately as its own key, the list has at most one entry. */
type IssuedIds = readonly (string | number)[];

const specification = (taken: ReadonlySet<string | number>): Specification<IssuedIds, Input, string | number> => ({
  name: "generator of unique identifiers",
  init: () => [],
  step: (issued, { id }) => {
    if (id === undefined) return issued;
    return issued.includes(id) || taken.has(id) ? illegal : [...issued, id];
  },
  keyOf: ({ id }) => id ?? "no answer",
  readOnly: ({ id }) => id === undefined,
  describe: ({ id }) => (id === undefined ? "generate" : `generate → ${id}`),
});

const generate: Translate<Input, string | number> = (call) => {
  if (call.result !== undefined && call.operation.hasNoResult === true) {
    throw new ModelMismatch('expected the identifier, as "value" or "output", found none', true);
  }
  const id = call.result === null ? "null" : (call.element() ?? undefined);
  return { input: { kind: "generate", id }, output: id };
};

/** A generator that must never return the same id twice. */
export const uniqueIdsModel: HistoryModel<IssuedIds, Input, string | number> = {
  name: "unique-ids",
  text: "a service that gives each identifier once: generate",
  functions: { generate },
  whyUndecided: (operations, initial) =>
    initial === undefined && operations.filter(({ outcome }) => outcome === "ok").length < 2
      ? "there are no identifiers to compare: record at least two"
      : undefined,
  specification: (initial) => specification(new Set(initialList("generator of unique identifiers", initial))),
};
