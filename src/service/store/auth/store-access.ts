import type { AccessControl, Principal } from "../../replication/access-control.ts";
import type { KeyValueState } from "../kv/key-value-state.ts";
import { enableCoordination } from "../leases/coordination.ts";
import { isAccessCommand, isAccessQuery, needsHashCosts } from "./access-shapes.ts";
import { type Access, noAccess } from "./access-state.ts";
import type { AccessAnswer, AccessRefused, AccessResult } from "./access-types.ts";
import { changedAccess, factsOf, questionRefusal } from "./management.ts";
import { permits } from "./permits.ts";
import { rightsOf } from "./rights.ts";

const accessOf = ({ coordination }: KeyValueState): Access => coordination?.access ?? noAccess;

const refused = ({ revision }: KeyValueState, why: AccessRefused["why"]): AccessRefused => ({
  kind: "refused",
  why,
  revision,
});

const isAboutAccess = (request: unknown): boolean => (request as { readonly kind?: unknown } | null)?.kind === "access";

/** Refuses a request on keys, leases or the history. Returns null if it is permitted. */
const guard = (state: KeyValueState, request: unknown, principal: Principal | undefined): AccessRefused | null => {
  const { rules } = accessOf(state);
  if (!rules.isEnabled) return null;
  const rights = rightsOf(rules, principal);
  if (rights.refusal !== null) return refused(state, rights.refusal);
  const isPermitted = rights.isRoot || permits(request, rights, state.coordination!.leases);
  return isPermitted ? null : refused(state, "permission denied");
};

/** Ends all tokens after a restore. The restored state may have tokens that have since expired or were revoked. */
export const endTokens = ({ coordination }: KeyValueState): void => {
  if (coordination?.access !== undefined) coordination.access = { ...coordination.access, tokens: noAccess.tokens };
};

/** Enables password hashes that record their cost. The state keeps this beside the leases, so it enables those too. */
export const acceptHashCosts = (state: KeyValueState): void => {
  enableCoordination(state);
  state.coordination!.hasHashCosts = true;
};

/**
 * The store's access control, with users and roles. A malformed request about users or roles is passed on to the store,
 * which refuses it like any other malformed request.
 */
export const storeAccess: AccessControl<KeyValueState, unknown, AccessAnswer, unknown, AccessResult> = {
  command(state, command, principal, turn) {
    const { coordination, revision } = state;
    if (!isAboutAccess(command) || !isAccessCommand(command) || !coordination) return guard(state, command, principal);
    if (needsHashCosts(command.change) && coordination.hasHashCosts !== true) return guard(state, command, principal);
    const before = accessOf(state);
    const rights = rightsOf(before.rules, principal);
    const access = changedAccess(before, command.change, rights, coordination.timeMs, turn?.meter);
    if (typeof access === "string") return refused(state, access);
    if (access !== before) coordination.access = access;
    return { kind: "access", revision };
  },
  query(state, query, principal) {
    if (!isAboutAccess(query) || !isAccessQuery(query)) return guard(state, query, principal);
    const access = accessOf(state);
    const why = questionRefusal(access, query.question, rightsOf(access.rules, principal));
    if (why !== null) return refused(state, why);
    const facts = factsOf(access, query.question, state.coordination?.timeMs ?? 0);
    if (typeof facts === "string") return refused(state, facts);
    const hasHashCosts = query.question.kind === "status" && state.coordination?.hasHashCosts;
    return { kind: "access", revision: state.revision, ...facts, ...(hasHashCosts && { hasHashCosts }) };
  },
  backupRefusal(state, principal) {
    const { rules } = accessOf(state);
    const { refusal, isOperator } = rightsOf(rules, principal);
    return !rules.isEnabled || isOperator ? null : (refusal ?? "permission denied");
  },
  ownerOf: (state, principal) => rightsOf(accessOf(state).rules, principal).owner,
  isEnabled: (state) => accessOf(state).rules.isEnabled,
  version(state) {
    const { isEnabled, version } = accessOf(state).rules;
    return isEnabled ? version : 0;
  },
};
