import type { AccessRefusal, Principal } from "../../replication/access-control.ts";
import { type Span, spanOf } from "../kv/span.ts";
import { type Rules, rowOf } from "./access-state.ts";
import { operatorRole, type Permission, root } from "./access-types.ts";
import { type Credentials, credentialsOf, passwordIdOf } from "./principal.ts";
import type { Spans } from "./span-search.ts";

/** What a principal may do once access control is enabled. */
export interface Rights {
  readonly credentials: Credentials;
  /** Why it may do nothing at all, or null. */
  readonly refusal: AccessRefusal | null;
  /** The owner of its sessions. */
  readonly owner: string;
  readonly roles: readonly string[];
  readonly isRoot: boolean;
  readonly isOperator: boolean;
  readonly readable: Spans;
  readonly writable: Spans;
}

const merged = (permissions: readonly Permission[]): Spans => {
  const spans: Span[] = [];
  const sorted = permissions
    .map(spanOf)
    .sort(({ from }, other) => Number(from > other.from) - Number(from < other.from));
  for (const { from, end } of sorted) {
    const last = spans.at(-1);
    if (last?.end === null) break;
    if (last === undefined || from > last.end) spans.push({ from, end });
    else if (end === null || end > last.end) spans[spans.length - 1] = { from: last.from, end };
  }
  return spans;
};

/** Why credentials don't prove the name that they carry, or null. */
const flawOf = ({ users, revoked }: Rules, { serial, passwordId, user }: Credentials): AccessRefusal | null => {
  if (rowOf(revoked, serial) !== undefined) return "certificate revoked";
  if (passwordId === "") return user === "" ? "no user" : null;
  const password = rowOf(users, user)?.password ?? null;
  return password !== null && passwordIdOf(password) === passwordId ? null : "authentication failed";
};

const computeRights = (rules: Rules, principal: Principal | undefined): Rights => {
  const credentials = credentialsOf(principal);
  const flaw = flawOf(rules, credentials);
  const user = flaw === null ? rowOf(rules.users, credentials.user) : undefined;
  const roles = user?.roles ?? [];
  const permissions = roles.flatMap((role) => rowOf(rules.roles, role) ?? []);
  const isRoot = roles.includes(root);
  return {
    credentials,
    refusal: flaw ?? (user === undefined ? "permission denied" : null),
    // Sessions belong to the user, so they outlive the renewal of a certificate. Invalid credentials, such as a revoked
    // certificate, get a different owner, so they can't use those sessions.
    owner: flaw === null ? `user ${credentials.user}` : `unproven ${principal}`,
    roles,
    isRoot,
    isOperator: isRoot || roles.includes(operatorRole),
    readable: merged(permissions.filter(({ allows }) => allows !== "write")),
    writable: merged(permissions.filter(({ allows }) => allows !== "read")),
  };
};

/** Rules are immutable, so a cached result never differs from a computed one. */
const cache = new WeakMap<Rules, Map<Principal | undefined, Rights>>();
const cachedMax = 20_000;

export const rightsOf = (rules: Rules, principal: Principal | undefined): Rights => {
  let known = cache.get(rules);
  const cached = known?.get(principal);
  if (cached !== undefined) return cached;
  if (known === undefined || known.size >= cachedMax) known = new Map();
  const rights = computeRights(rules, principal);
  cache.set(rules, known.set(principal, rights));
  return rights;
};
