// Users and roles as plain lists. It shares no code with `auth/`, and decides key by key instead of merging ranges.
import type { AccessRefusal } from "../../../../../service/replication/access-control.ts";
import type { AccessChange, AccessCommand, Permission } from "../../../../../service/store/auth/access-types.ts";
import type { AnyCommand, AnyQuery } from "../../../../../service/store/etcd/dialect.ts";
import type { LeaseId } from "../../../../../service/store/etcd/etcd-types.ts";
import type { Keys } from "../../../../../service/store/kv/key-value-types.ts";
import type { ModelStore } from "../../key-value-model.ts";
import { leaseFor } from "../../model-dialect.ts";

export interface ModelRules {
  readonly isEnabled: boolean;
  readonly users: readonly string[];
  readonly roles: readonly string[];
  readonly grants: readonly { readonly user: string; readonly role: string }[];
  readonly permissions: readonly (Permission & { readonly role: string })[];
  readonly revoked: readonly string[];
}

export const noRules: ModelRules = { isEnabled: false, users: [], roles: [], grants: [], permissions: [], revoked: [] };

/** The holder of a certificate. */
export interface Sender {
  readonly user: string;
  readonly serial: string;
}

const without = <T>(list: readonly T[], pattern: Partial<T>): readonly T[] =>
  list.filter((item) => Object.entries(pattern).some(([field, value]) => item[field as keyof T] !== value));

/** The rules after a change that the store has accepted. */
export const afterChange = (rules: ModelRules, change: AccessChange): ModelRules => {
  const { users, roles, grants, permissions, revoked } = rules;
  const { kind, ...fields } = change;
  const { user, role, key, end, allows, serial } = fields as Sender & ModelRules["permissions"][number];
  const others = without(permissions, { role, key, end });
  const effects: Record<typeof kind, Partial<ModelRules>> = {
    enable: { isEnabled: true },
    disable: { isEnabled: false },
    "add user": { users: [...users, user] },
    "delete user": { users: users.filter((other) => other !== user), grants: without(grants, { user }) },
    "grant role": { grants: [...grants, { user, role }] },
    "revoke role": { grants: without(grants, { user, role }) },
    "add role": { roles: [...roles, role] },
    "delete role": { grants: without(grants, { role }), permissions: without(permissions, { role }) },
    "grant permission": { permissions: [...others, { role, key, end, allows }] },
    "revoke permission": { permissions: others },
    "revoke certificate": { revoked: [...revoked, serial] },
    "reinstate certificate": { revoked: revoked.filter((other) => other !== serial) },
    "set password": {},
    "keep token": {},
    "renew token": {},
  };
  return { ...rules, ...effects[kind] };
};

type Need = readonly ["read" | "write", Keys] | readonly ["role", string];

const onLease = (right: "read" | "write", { entries }: ModelStore, lease: LeaseId | "any"): readonly Need[] =>
  entries
    .filter(
      (entry) =>
        entry.lease !== undefined && (lease === "any" || leaseFor(entry.lease, false) === leaseFor(lease, false)),
    )
    .map(({ key }) => [right, { key }]);

const needsOf = (store: ModelStore, request: AnyCommand | AnyQuery | AccessCommand): readonly Need[] => {
  if (!("kind" in request)) return [["read", request]];
  switch (request.kind) {
    case "range":
      return [["read", request]];
    case "put":
    case "delete": {
      const reads = request.previous === true || ("ignoreValue" in request && request.ignoreValue);
      const lease = ("lease" in request && request.lease) || 0;
      return [["write", request], ...(reads ? [["read", request] as const] : []), ...onLease("write", store, lease)];
    }
    case "transaction":
      return [
        ...request.compare.map((condition) => ["read", condition] as const),
        ...[...request.success, ...request.failure].flatMap((inner) => needsOf(store, inner as AnyCommand)),
      ];
    case "changes":
      return [["read", request.keys]];
    case "grant":
      return [];
    case "renew":
    case "revoke":
      return onLease("write", store, request.lease);
    case "lease":
      return "withKeys" in request && !request.withKeys ? [] : onLease("read", store, request.lease);
    case "leases":
      return onLease("read", store, "any");
    case "compact":
    case "hash":
      return [["role", "quorate.operator"]];
    case "access":
      return [["role", "root"]];
  }
};

const contains = ({ key, end = "" }: Keys, point: string): boolean =>
  end === "" ? point === key : point >= key && (end === "\0" || point < end);

/**
 * Whether the permissions cover all keys of a request. It suffices to test the first key and the key right after each
 * permission, because only there can a gap begin.
 */
const isCovered = (permissions: readonly Permission[], keys: Keys): boolean => {
  if (keys.key === "" && !keys.end) return true;
  const edges = permissions
    .map(({ key, end }) => (end === "" ? `${key}\0` : end))
    .filter((edge) => contains(keys, edge));
  return [keys.key || "\0", ...edges].every((point) => permissions.some((permission) => contains(permission, point)));
};

/** Why a request must be refused, or null if access control must let it pass. */
export const modelRefusal = (
  rules: ModelRules,
  store: ModelStore,
  { user, serial }: Sender,
  request: AnyCommand | AnyQuery | AccessCommand,
): AccessRefusal | null => {
  if (!rules.isEnabled) return null;
  if (rules.revoked.includes(serial)) return "certificate revoked";
  const has = (role: string): boolean => rules.grants.some((grant) => grant.user === user && grant.role === role);
  const isMet = ([right, object]: Need): boolean =>
    right === "role"
      ? has(object)
      : isCovered(
          rules.permissions.filter(({ role, allows }) => has(role) && allows.includes(right)),
          object,
        );
  return rules.users.includes(user) && (has("root") || needsOf(store, request).every(isMet))
    ? null
    : "permission denied";
};
