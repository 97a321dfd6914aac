/*
 * Proves a stale read or a lost update from the times of a few operations. A search would have to try every order of
 * the updates in between, which takes too long if there are many.
 */

import { equalContent } from "../content-equality.ts";
import type { EndpointOrder } from "../endpoint-order.ts";
import type { Operation } from "../history.ts";
import { isUpdate } from "../order-excerpt.ts";
import type { RegisterAccess } from "../specifications/register-view.ts";
import type { Specification } from "../specifications/specification.ts";
import type { LostUpdate, MisfitCause, StaleAnswer } from "./misfit-cause.ts";

/** Operations are identified by their index in the history. */
export interface CauseProof {
  /** With the misfit, these operations have no legal order, whatever the state before them. */
  readonly needed: readonly number[];
  /** The updates that could make the misfit's answer right. All of them returned too early. */
  readonly rivals: readonly number[];
}

interface Subject<State, Input, Output> {
  readonly specification: Specification<State, Input, Output>;
  readonly order: EndpointOrder<Input, Output>;
  readonly misfit: number;
  /** The operations that were called before the misfit returned. */
  readonly called: readonly number[];
  readonly numberOf: (operation: Operation<Input, Output>) => number;
}

const kindOf = ({ input }: Operation<unknown, unknown>): unknown => (input as { readonly kind?: unknown } | null)?.kind;

/** A register view has no access for a deletion, because that also observes the key. Its effect is a write. */
const accessOf = <State, Input, Output>(
  { specification: { register }, order, misfit }: Subject<State, Input, Output>,
  member: number,
): RegisterAccess | undefined => {
  const operation = order.operations[member]!;
  if (register === undefined) return undefined;
  // Without `specification.keyOf`, one part holds the operations of several registers.
  if (register.keyOf?.(operation.input) !== register.keyOf?.(order.operations[misfit]!.input)) return undefined;
  const access = register.access(operation.input, operation.returnedAt === undefined ? undefined : operation.output);
  return access ?? (kindOf(operation) === "delete" ? { kind: "write", value: register.initial } : undefined);
};

const updatesOf = <State, Input, Output>({ specification, order, called }: Subject<State, Input, Output>) =>
  called.filter((member) => isUpdate(specification, order.operations[member]!));

/** Whether the register may hold `value` directly after an update. */
const mayLeave = (access: RegisterAccess | undefined, value: unknown): boolean => {
  if (access?.kind === "write" || access?.kind === "update") return equalContent(access.value, value);
  if (access?.kind !== "append") return true;
  if (Array.isArray(value)) return equalContent(value.at(-1), access.item);
  return typeof value === "string" && value.endsWith(`${access.item}`);
};

/** Whether an update and some of the `appends` after it may leave `value`. */
const mayStart = (access: RegisterAccess | undefined, appends: readonly unknown[], value: unknown): boolean => {
  if ((access?.kind !== "write" && access?.kind !== "update") || typeof value !== "string") return true;
  if (typeof access.value === "string" && access.value !== "") return value.startsWith(access.value);
  return value === "" || appends.some((item) => value.startsWith(`${item}`));
};

/** A read is stale if an update lies wholly between it and every update that can leave its value. */
const staleProof = <State, Input, Output>(
  subject: Subject<State, Input, Output>,
  { later }: StaleAnswer<Input, Output>,
): CauseProof | undefined => {
  const { order, misfit, numberOf } = subject;
  const read = accessOf(subject, misfit);
  if (read?.kind !== "read" && (read?.kind !== "update" || order.operations[misfit]!.output === undefined))
    return undefined;
  const value = read.kind === "read" ? read.value : read.expected;
  const rivals = updatesOf(subject).filter((member) => member !== misfit && mayLeave(accessOf(subject, member), value));
  const lastReturn = rivals.reduce((last, member) => Math.max(last, order.returned[member]!), -1);
  const replacer = later.map(numberOf).find((member) => {
    // A compare-and-set without a known result may have changed nothing.
    const isCertain = accessOf(subject, member)?.kind !== "update" || order.operations[member]!.output !== undefined;
    return isCertain && order.invoked[member]! > lastReturn && order.returned[member]! < order.invoked[misfit]!;
  });
  return replacer === undefined ? undefined : { needed: [replacer], rivals };
};

/** An update is lost if every update that can undo it had returned before its witness was called. */
const lostProof = <State, Input, Output>(
  subject: Subject<State, Input, Output>,
  lost: LostUpdate<Input, Output>,
): CauseProof | undefined => {
  const { specification, order, misfit, numberOf } = subject;
  const update = numberOf(lost.update);
  const witness = numberOf(lost.witness);
  const isAppend = accessOf(subject, update)?.kind === "append";
  if (!isAppend && kindOf(lost.update) !== (lost.isRemoval ? "remove" : "add")) return undefined;
  const isLate = (member: number): boolean => order.returned[member]! > order.invoked[witness]!;
  const updates = updatesOf(subject);
  const appends = updates.filter(isLate).flatMap((member) => {
    const access = accessOf(subject, member);
    return access?.kind === "append" ? [access.item] : [];
  });
  const mayUndo = (member: number): boolean => {
    const other = order.operations[member]!;
    if (!isAppend) return specification.elementOf!(other.input) === lost.item && kindOf(other) !== kindOf(lost.update);
    const access = accessOf(subject, member);
    return access?.kind !== "append" && mayStart(access, appends, order.operations[misfit]!.output);
  };
  const rivals = updates.filter(mayUndo);
  const successors = lost.successor === undefined ? [] : [numberOf(lost.successor.update)];
  return rivals.some(isLate) ? undefined : { needed: [update, witness, ...successors], rivals };
};

/** Undefined if the times of the operations alone don't prove that the cause is a violation. */
export const proofOf = <State, Input, Output>(
  subject: Subject<State, Input, Output>,
  cause: MisfitCause<Input, Output>,
): CauseProof | undefined => (cause.kind === "stale" ? staleProof(subject, cause) : lostProof(subject, cause));
