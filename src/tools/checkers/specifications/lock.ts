import { describe } from "../../../model/plain/plain.ts";
import { type Applied, type Specification, specificationOf } from "./specification.ts";

/** Identifies the client or session that uses a lock. */
export type Owner = string | number;

/** An operation on a lock. */
export type LockInput = { readonly kind: "acquire" | "release"; readonly owner: Owner };

const apply = (holder: Owner | null, { kind, owner }: LockInput): Applied<Owner | null, boolean> => {
  if (kind === "acquire") return holder === null ? { state: owner, output: true } : { state: holder, output: false };
  return holder === owner ? { state: null, output: true } : { state: holder, output: false };
};

/**
 * A non-reentrant lock. The state is the holder, or null. An acquire succeeds if the lock is free, and a release
 * succeeds if the owner holds it; both return whether they succeeded. Model a blocking acquire as one successful
 * operation that spans the whole wait.
 */
export const lock = (initial: Owner | null = null): Specification<Owner | null, LockInput, boolean> =>
  specificationOf<Owner | null, LockInput, boolean>({
    name: "lock",
    init: () => initial,
    apply,
    readOnly: (_input, output) => output === false,
    describe: ({ kind, owner }, output) =>
      output === undefined ? `${kind}(${owner})` : `${kind}(${owner}) → ${describe(output)}`,
  });
