import { expect } from "vitest";
import type { Rows } from "./etcdctl.ts";

const root = "--user=root:root-secret";
const alice = "--user=alice:second-secret";

/** These rows follow one user and one role, in this order. */
export const authRows: Rows = {
  async "role add"(etcdctl) {
    for (const role of ["root", "app"]) await etcdctl.prints(`role add ${role}`, `Role ${role} created`);
    await etcdctl.fails("role add app", "role name already exists");
  },
  "role list": (etcdctl) => etcdctl.prints("role list", "app root"),
  async "role grant-permission"(etcdctl) {
    await etcdctl.prints("role grant-permission app readwrite app/ --prefix", "Role app updated");
    await etcdctl.prints("role grant-permission app read shared", "Role app updated");
  },
  "role get": (etcdctl) =>
    etcdctl.prints(
      "role get app",
      "Role app KV Read: [app/, app0) (prefix app/) shared KV Write: [app/, app0) (prefix app/)",
    ),
  async "user add"(etcdctl) {
    await etcdctl.prints("user add root:root-secret", "User root created");
    await etcdctl.prints("user add alice:first-secret", "User alice created");
  },
  "user list": (etcdctl) => etcdctl.prints("user list", "alice root"),
  async "user passwd"(etcdctl) {
    expect(await etcdctl.text("user passwd alice --interactive=false", "second-secret\n")).toBe("Password updated");
  },
  async "user grant-role"(etcdctl) {
    await etcdctl.prints("user grant-role root root", "Role root is granted to user root");
    await etcdctl.prints("user grant-role alice app", "Role app is granted to user alice");
  },
  "user get": (etcdctl) => etcdctl.prints("user get alice", "User: alice Roles: app"),
  async "auth enable"(etcdctl) {
    await etcdctl.prints("auth enable", "Authentication Enabled");
    await etcdctl.prints(`put app/key value ${alice}`, "OK");
    await etcdctl.prints(`get shared ${alice}`, "");
    await etcdctl.fails(`put shared value ${alice}`, "permission denied");
    await etcdctl.fails("get app/key --user=alice:first-secret", "authentication failed");
    await etcdctl.fails("get app/key", "permission denied");
  },
  "auth status": (etcdctl) => etcdctl.prints(`auth status ${root}`, /^Authentication Status: true AuthRevision: \d+$/),
  async "role revoke-permission"(etcdctl) {
    await etcdctl.prints(`role revoke-permission app shared ${root}`, /is revoked from role app$/);
    await etcdctl.fails(`get shared ${alice}`, "permission denied");
  },
  async "user revoke-role"(etcdctl) {
    await etcdctl.prints(`user revoke-role alice app ${root}`, "Role app is revoked from user alice");
    await etcdctl.fails(`get app/key ${alice}`, "permission denied");
  },
  async "role delete"(etcdctl) {
    await etcdctl.prints(`role delete app ${root}`, "Role app deleted");
    await etcdctl.fails(`role get app ${root}`, "role name not found");
  },
  async "user delete"(etcdctl) {
    await etcdctl.prints(`user delete alice ${root}`, "User alice deleted");
    await etcdctl.fails(`get app/key ${alice}`, "authentication failed");
  },
  async "auth disable"(etcdctl) {
    await etcdctl.prints(`auth disable ${root}`, "Authentication Disabled");
    await etcdctl.prints("get app/key", "app/key value");
  },
};
