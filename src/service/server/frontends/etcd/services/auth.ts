import { arrayOf, bytesOf } from "../../../../client/kv/latin1-bytes.ts";
import { preparePasswords } from "../../../../client/kv/prepare-passwords.ts";
import type { AccessChange, PasswordHash } from "../../../../store/auth/access-types.ts";
import { askAccess, changeAccess, requireRight } from "../backend/access.ts";
import type { Backend } from "../backend/backend.ts";
import type { Call } from "../call.ts";
import { addressOfCall } from "../call-log.ts";
import type { Service } from "../service.ts";
import { etcdStatus, noLeader, ownStatus, statusOfRefusal, tooManyRequests } from "../statuses.ts";
import type { Tokens } from "../tokens.ts";
import { operate } from "./operator-calls.ts";

/** In the order of etcd's enumeration. */
const permissionTypes = ["read", "write", "readwrite"] as const;

const foreignHash = ownStatus("unimplemented", "hashedPassword is not supported: send the password itself");
const needlessPassword = ownStatus(
  "invalidArgument",
  "a user with no_password can't have a password: omit one of them",
);

interface NewPassword {
  readonly password: string;
  readonly hashedPassword: string;
  readonly options?: { readonly no_password: boolean } | null;
}

/** Hashes a new password. Returns null for an empty password, which must not let anyone log in. */
const hashOf = async (
  backend: Backend,
  { password, hashedPassword, options }: NewPassword,
  call: Call,
): Promise<PasswordHash | null> => {
  if (password === "" && hashedPassword === "") return null;
  // Check the right before hashing, so that unauthorized callers can't fill the queue of passwords that wait to be
  // hashed.
  await requireRight(backend, "manage", call.caller);
  if (hashedPassword !== "") throw foreignHash;
  if (options?.no_password === true) throw needlessPassword;
  await operate(backend, call, preparePasswords);
  const hash = await backend.options.handler.logins.hash(password);
  if (hash === null) throw tooManyRequests;
  return hash;
};

const changeMethods = (backend: Backend): Service => {
  const change = async (what: AccessChange, { caller }: Call) => ({
    header: backend.replica.header(await changeAccess(backend, what, caller)),
  });
  return {
    AuthEnable: (_request, call) => change({ kind: "enable" }, call),
    AuthDisable: (_request, call) => change({ kind: "disable" }, call),
    UserAdd: async (request, call) =>
      change({ kind: "add user", user: request.name, password: await hashOf(backend, request, call) }, call),
    UserDelete: ({ name: user }, call) => change({ kind: "delete user", user }, call),
    UserChangePassword: async (request, call) =>
      change({ kind: "set password", user: request.name, password: await hashOf(backend, request, call) }, call),
    UserGrantRole: ({ user, role }, call) => change({ kind: "grant role", user, role }, call),
    UserRevokeRole: ({ name: user, role }, call) => change({ kind: "revoke role", user, role }, call),
    RoleAdd: ({ name: role }, call) => change({ kind: "add role", role }, call),
    RoleDelete: ({ role }, call) => change({ kind: "delete role", role }, call),
    async RoleGrantPermission({ name: role, perm }, call) {
      if (perm === null) {
        await requireRight(backend, "manage", call.caller);
        throw etcdStatus("invalidArgument", "permission not given");
      }
      const allows = permissionTypes[perm.permType];
      if (allows === undefined) throw statusOfRefusal({ why: "malformed" });
      return change(
        { kind: "grant permission", role, key: bytesOf(perm.key), end: bytesOf(perm.range_end), allows },
        call,
      );
    },
    RoleRevokePermission: ({ role, key, range_end }, call) =>
      change({ kind: "revoke permission", role, key: bytesOf(key), end: bytesOf(range_end) }, call),
  };
};

const readMethods = (backend: Backend): Service => ({
  async AuthStatus(_request, { caller }) {
    const { revision, isEnabled, version } = await askAccess(backend, { kind: "status" }, caller);
    return { header: backend.replica.header(revision), enabled: isEnabled, authRevision: version };
  },
  async UserGet({ name: user }, { caller }) {
    const { revision, roles } = await askAccess(backend, { kind: "user", user }, caller);
    return { header: backend.replica.header(revision), roles };
  },
  async UserList(_request, { caller }) {
    const { revision, users } = await askAccess(backend, { kind: "users" }, caller);
    return { header: backend.replica.header(revision), users };
  },
  async RoleGet({ role }, { caller }) {
    const { revision, permissions } = await askAccess(backend, { kind: "role", role }, caller);
    const perm = permissions.map(({ key, end, allows }) => ({
      permType: permissionTypes.indexOf(allows),
      key: arrayOf(key),
      range_end: arrayOf(end),
    }));
    return { header: backend.replica.header(revision), perm };
  },
  async RoleList(_request, { caller }) {
    const { revision, roles } = await askAccess(backend, { kind: "roles" }, caller);
    return { header: backend.replica.header(revision), roles };
  },
});

const wrongPassword = etcdStatus("invalidArgument", "authentication failed, invalid user ID or password");

export const authService = (backend: Backend, tokens: Tokens): Service => ({
  ...changeMethods(backend),
  ...readMethods(backend),
  async Authenticate({ name, password }, call) {
    const { caller } = call;
    if (!(await askAccess(backend, { kind: "status" }, caller)).isEnabled)
      throw statusOfRefusal({ why: "not enabled" });
    const outcome = await backend.options.handler.logins.check(name, password, {
      frontEnd: "etcd",
      address: addressOfCall(call),
    });
    if (outcome.kind === "unavailable") throw outcome.why === "overloaded" ? tooManyRequests : noLeader;
    if (outcome.kind === "wrong password") throw wrongPassword;
    const { token, revision } = await tokens.issue({ ...caller, login: outcome.login }).catch((error: unknown) => {
      // If the store refuses the login, this replica has checked the password against an outdated state. Report that as
      // a wrong password.
      throw error === statusOfRefusal({ why: "authentication failed" }) ? wrongPassword : error;
    });
    return { header: backend.replica.header(revision), token };
  },
});
