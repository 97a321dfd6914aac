// The order of the checks follows etcd, so that a request with several faults gets the same error.
import { plainBytes } from "../../replication/plain-bytes.ts";
import { type Rules, rowOf, type User, withRows } from "./access-state.ts";
import { type AccessChange, type ManagementRefusal, operatorRole, type Permission, root } from "./access-types.ts";
import { entriesOf } from "./sorted-map.ts";

type RuleChange = Exclude<AccessChange, { readonly kind: "keep token" | "renew token" }>;

/** The result of a change: the new rules, the same object if nothing changes, or a refusal. */
type Outcome = Rules | ManagementRefusal;

const withUser = (rules: Rules, name: string, user: User | null): Rules => ({
  ...rules,
  users: withRows(rules.users, [[name, user]]),
});

const withRole = (rules: Rules, name: string, permissions: readonly Permission[] | null): Rules => ({
  ...rules,
  roles: withRows(rules.roles, [[name, permissions]]),
});

const onUser = (rules: Rules, name: string, change: (user: User) => Outcome): Outcome => {
  const user = rowOf(rules.users, name);
  return user === undefined ? "no such user" : change(user);
};

const onRole = (rules: Rules, name: string, change: (permissions: readonly Permission[]) => Outcome): Outcome => {
  const permissions = rowOf(rules.roles, name);
  return permissions === undefined ? "no such role" : change(permissions);
};

const withoutRole = (user: User, role: string): User => ({ ...user, roles: user.roles.filter((own) => own !== role) });

const otherRanges = (all: readonly Permission[], { key, end }: Omit<Permission, "allows">): readonly Permission[] =>
  all.filter((other) => other.key !== key || other.end !== end);

const changes: { readonly [Change in RuleChange as Change["kind"]]: (rules: Rules, change: Change) => Outcome } = {
  enable(rules) {
    const user = rowOf(rules.users, root);
    if (user === undefined) return "no root user";
    if (!user.roles.includes(root)) return "no root role";
    return rules.isEnabled ? rules : { ...rules, isEnabled: true };
  },
  disable: (rules) => (rules.isEnabled ? { ...rules, isEnabled: false } : rules),
  "add user"(rules, { user, password }) {
    if (user === "") return "empty user name";
    return rowOf(rules.users, user) !== undefined ? "user exists" : withUser(rules, user, { password, roles: [] });
  },
  "delete user": (rules, { user }) =>
    rules.isEnabled && user === root ? "root is needed" : onUser(rules, user, () => withUser(rules, user, null)),
  "set password": (rules, { user, password }) =>
    onUser(rules, user, ({ roles }) => withUser(rules, user, { password, roles })),
  "grant role": (rules, { user, role }) =>
    onUser(rules, user, ({ password, roles }) => {
      if (role !== root && role !== operatorRole && rowOf(rules.roles, role) === undefined) return "no such role";
      return roles.includes(role) ? rules : withUser(rules, user, { password, roles: [...roles, role].sort() });
    }),
  "revoke role"(rules, { user: name, role }) {
    if (rules.isEnabled && name === root && role === root) return "root is needed";
    return onUser(rules, name, (user) =>
      user.roles.includes(role) ? withUser(rules, name, withoutRole(user, role)) : "role not granted",
    );
  },
  "add role"(rules, { role }) {
    if (role === "") return "empty role name";
    return rowOf(rules.roles, role) !== undefined ? "role exists" : withRole(rules, role, []);
  },
  "delete role"(rules, { role }) {
    if (rules.isEnabled && role === root) return "root is needed";
    const holders = entriesOf(rules.users.byName).filter(([, { roles }]) => roles.includes(role));
    const users = holders.map(([name, user]) => [name, withoutRole(user, role)] as const);
    return onRole(rules, role, () => ({ ...withRole(rules, role, null), users: withRows(rules.users, users) }));
  },
  "grant permission"(rules, { role, key, end, allows }) {
    if (key === "" || (end !== "" && end !== "\0" && end <= key)) return "invalid range";
    return onRole(rules, role, (permissions) => {
      const others = otherRanges(permissions, { key, end });
      const before = others.filter((other) => other.key <= key);
      return withRole(rules, role, [...before, { key, end, allows }, ...others.slice(before.length)]);
    });
  },
  "revoke permission": (rules, change) =>
    onRole(rules, change.role, (permissions) => {
      const others = otherRanges(permissions, change);
      return others.length === permissions.length ? "permission not granted" : withRole(rules, change.role, others);
    }),
  "revoke certificate": (rules, { serial }) => ({ ...rules, revoked: withRows(rules.revoked, [[serial, true]]) }),
  "reinstate certificate": (rules, { serial }) =>
    rowOf(rules.revoked, serial) !== undefined
      ? { ...rules, revoked: withRows(rules.revoked, [[serial, null]]) }
      : "certificate not revoked",
};

export const changedRules = (rules: Rules, change: RuleChange): Outcome => changes[change.kind](rules, change as never);

/** Copying and hashing a row takes much longer than reading as many bytes of a value. */
const workPerByte = 8;

/** The work of a change grows with the rows that it reads, whether or not it is accepted. */
export const workOfChange = ({ users, roles }: Rules, change: RuleChange): number => {
  const user = "user" in change ? rowOf(users, change.user) : undefined;
  const role = "role" in change && !("user" in change) ? rowOf(roles, change.role) : undefined;
  return workPerByte * (plainBytes([user, role]) + (change.kind === "delete role" ? users.bytes : 0));
};
