// Reads the users and roles of etcd. Its API shows neither passwords nor their hashes.

import { byteSize } from "../../../../../model/text/numbers.ts";
import { bytesOf } from "../../../../../service/client/kv/latin1-bytes.ts";
import type { Decoded } from "../../../../../service/server/frontends/etcd/schema/message-types.ts";
import { codes } from "../../../../../service/server/frontends/etcd/statuses.ts";
import {
  noAccess,
  type Rules,
  rulesBytes,
  type User,
  withRows,
} from "../../../../../service/store/auth/access-state.ts";
import { accessLimits, type Permission, root } from "../../../../../service/store/auth/access-types.ts";
import { hashPassword } from "../../../../../service/wire/passwords.ts";
import { usage } from "../../../../../tools/errors/cli-error.ts";
import type { EtcdOptions } from "./etcd-options.ts";
import { type EtcdSource, statusIn } from "./etcd-source.ts";

type Login = EtcdOptions["login"];

/** In the order of etcd's enumeration. */
const permissionTypes = ["read", "write", "readwrite"] as const;

/**
 * Whether etcd has authentication enabled. etcd 3.4 has no `AuthStatus`, and reveals this only in its answer to a
 * login.
 */
const isEnabledIn = async (source: EtcdSource, login: Login): Promise<boolean> => {
  if (login !== null) return true;
  try {
    return (await source.call("AuthStatus", {})).enabled;
  } catch (error) {
    if (statusIn(error)?.code !== codes.unimplemented) throw error;
  }
  try {
    await source.call("Authenticate", { name: "", password: "" });
  } catch (error) {
    const message = statusIn(error)?.message ?? "";
    if (message.includes("authentication is not enabled")) return false;
    if (!message.includes("authentication failed")) throw error;
  }
  return true;
};

/**
 * Converts the permissions of a role. etcd may list a range twice, and then allows what either entry allows. Its older
 * releases also accept ranges that contain no keys.
 */
export const permissionsOf = (listed: readonly Decoded<"Permission">[]): readonly Permission[] => {
  const byRange = new Map<string, Permission>();
  for (const { key: first, range_end, permType } of listed) {
    const key = bytesOf(first);
    const end = bytesOf(range_end);
    const allows = permissionTypes[permType];
    if (allows === undefined || key === "" || (end !== "" && end !== "\0" && end <= key)) continue;
    const range = JSON.stringify([key, end]);
    const isSame = (byRange.get(range)?.allows ?? allows) === allows;
    byRange.set(range, { key, end, allows: isSame ? allows : "readwrite" });
  }
  return [...byRange.values()].sort(({ key }, other) => Number(key > other.key) - Number(key < other.key));
};

const checkName = (what: "user" | "role", name: string): void => {
  if (name.length > accessLimits.nameLengthMax)
    throw usage(
      `the name of the ${what} that begins with ${JSON.stringify(name.slice(0, 40))} has more than ${accessLimits.nameLengthMax} characters: delete it in etcd`,
    );
};

const usersIn = async (source: EtcdSource, login: Login): Promise<ReadonlyMap<string, User>> => {
  const users = new Map<string, User>();
  for (const name of (await source.call("UserList", {})).users) {
    checkName("user", name);
    const { roles } = await source.call("UserGet", { name });
    const password = name === login?.name ? await hashPassword(login.password) : null;
    users.set(name, { password, roles: roles.toSorted() });
  }
  return users;
};

const rolesIn = async (source: EtcdSource): Promise<ReadonlyMap<string, readonly Permission[]>> => {
  const roles = new Map<string, readonly Permission[]>();
  for (const role of (await source.call("RoleList", {})).roles) {
    checkName("role", role);
    roles.set(role, role === root ? [] : permissionsOf((await source.call("RoleGet", { role })).perm));
  }
  return roles;
};

/**
 * Reads the users and roles. Only the user of `login` keeps its password, so that the operator can log in and set the
 * other passwords.
 *
 * @throws CliError.
 */
export const rulesOfEtcd = async (source: EtcdSource, login: Login): Promise<Rules> => {
  const rules: Rules = {
    ...noAccess.rules,
    isEnabled: await isEnabledIn(source, login),
    users: withRows(noAccess.rules.users, await usersIn(source, login)),
    roles: withRows(noAccess.rules.roles, await rolesIn(source)),
  };
  if (rulesBytes(rules) > accessLimits.rulesBytesMax)
    throw usage(
      `the users and roles of etcd have ${byteSize(rulesBytes(rules))}, and the limit is ${byteSize(accessLimits.rulesBytesMax)}: delete some in etcd`,
    );
  return rules;
};
