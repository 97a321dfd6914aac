// Random calls of Auth, and the users who make all other calls.
import type { OutgoingHttpHeaders } from "node:http2";
import type { RandomRequests } from "./random-requests.ts";
import type { Plain, ServerPair, Side } from "./server-pair.ts";

/** These users log in, so random calls change only their roles. */
const users = ["root", "ann", "bob"] as const;
const roles = ["one", "two", "three"];

export type Sender = (typeof users)[number] | "anonymous" | "forger";

/** Adds the users and enables access control. Returns a function that chooses the sender of further calls. */
export const enableAccess = async (pair: ServerPair): Promise<(sender: Sender) => void> => {
  await pair.call("Authenticate", { name: "root", password: "secret" });
  await pair.call("AuthEnable", {});
  for (const name of users) await pair.call("UserAdd", { name, password: "secret" });
  await pair.call("AuthEnable", {});
  await pair.call("UserGrantRole", { user: "root", role: "root" });
  await pair.call("AuthEnable", {});
  await pair.call("Authenticate", { name: "ann", password: "wrong" });
  await pair.call("Authenticate", { name: "unknown", password: "secret" });
  const tokens = new Map<Side, Partial<Record<Sender, OutgoingHttpHeaders>>>();
  for (const name of users)
    await pair.call("Authenticate", { name, password: "secret" }, ({ token, ...rest }, side) => {
      tokens.set(side, { ...tokens.get(side), [name]: { token } });
      return rest;
    });
  return (sender) => {
    for (const side of pair.sides)
      side.metadata = sender === "forger" ? { token: "forged.1" } : (tokens.get(side)![sender] ?? {});
  };
};

/** As root: changes the password of a user who sends no other calls, and tries each password after each change. */
export const comparePasswords = async (pair: ServerPair): Promise<void> => {
  const [name, passwords] = ["carl", ["second", "", "first"]];
  await pair.call("UserAdd", { name, password: "first" });
  for (const changed of passwords) {
    await pair.call("UserChangePassword", { name, password: changed });
    for (const password of passwords) await pair.call("Authenticate", { name, password }, ({ token, ...rest }) => rest);
  }
};

export const compareManagement = (pair: ServerPair, requests: RandomRequests): Promise<Plain> => {
  const { random } = requests;
  const role = requests.oneIn(12) ? random.pick(["", "root", "unknown"]) : random.pick(roles);
  const user = requests.oneIn(6) ? random.pick(["", "guest"]) : random.pick(["ann", "bob"]);
  const guest = random.pick(["", "guest", "guest"]);
  const keys = requests.oneIn(20) ? {} : requests.permitted(role);
  const permit = () => pair.call("RoleGrantPermission", { name: role, perm: { ...keys, permType: random.below(3) } });
  const grant = () => pair.call("UserGrantRole", { user, role });
  const addRole = () => pair.call("RoleAdd", { name: role });
  return random.pick([
    ...[permit, permit, permit, permit, permit, permit, grant, grant, addRole, addRole],
    () => pair.call("RoleGrantPermission", { name: role }),
    () => pair.call("RoleRevokePermission", { role, ...keys }),
    () => pair.call("UserRevokeRole", requests.oneIn(8) ? { name: "root", role: "root" } : { name: user, role }),
    () => pair.call("RoleDelete", { role: requests.oneIn(3) ? role : "unknown" }),
    () => pair.call("UserAdd", { name: guest, options: { no_password: true } }),
    () => pair.call("UserDelete", { name: requests.oneIn(8) ? "root" : guest }),
    () => pair.call("UserChangePassword", { name: "unknown", password: "other" }),
    // etcd takes the empty name for that of an anonymous sender.
    () => pair.call("UserGet", { name: user || "unknown" }),
    () => pair.call("RoleGet", { role }),
    () => pair.call("UserList", {}),
    () => pair.call("RoleList", {}),
    // The servers count changes differently.
    () => pair.call("AuthStatus", {}, ({ authRevision, ...rest }) => rest),
  ])();
};
