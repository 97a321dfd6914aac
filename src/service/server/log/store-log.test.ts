import { expect, it } from "vitest";
import type { AccessChange } from "../../store/auth/access-types.ts";
import { eventLevel, logText } from "../replica/event-text.ts";
import { ReplicaLog } from "./replica-log.ts";
import { StoreLog } from "./store-log.ts";

/** The log of a leader, for which the entries from index 10 on are new. */
const leading = () => {
  const lines: string[] = [];
  const log = new ReplicaLog((event) => lines.push(`${eventLevel(event)} ${logText(event)}`));
  const store = new StoreLog(log, (index) => index >= 10);
  const change = async (change: object, answer: object = { kind: "done" }, index = 10): Promise<void> =>
    store.onAccessAnswer({ kind: "access", change }, answer, undefined, index);
  return { lines, store, change };
};

const user = "ann";
const role = "shop";
const password = `scrypt$${"s".repeat(22)}$${"k".repeat(43)}`;
const digest = "d".repeat(43);

it.each<[Pick<AccessChange, "kind"> & Record<string, unknown>, string]>([
  [{ kind: "enable" }, "enabled access control"],
  [{ kind: "add user", user, password }, 'added user "ann"'],
  [{ kind: "delete user", user }, 'deleted user "ann"'],
  [{ kind: "set password", user, password }, 'changed the password of user "ann"'],
  [{ kind: "set password", user, password: null }, 'removed the password of user "ann"'],
  [{ kind: "grant role", user, role }, 'granted role "shop" to user "ann"'],
  [{ kind: "revoke role", user, role }, 'revoked role "shop" from user "ann"'],
  [{ kind: "add role", role }, 'added role "shop"'],
  [{ kind: "delete role", role }, 'deleted role "shop"'],
  [
    { kind: "grant permission", role, allows: "read", key: "a", end: "b" },
    'granted role "shop" read access to keys from "a" to "b"',
  ],
  [{ kind: "revoke permission", role, key: "a", end: "" }, 'revoked the access of role "shop" to key "a"'],
  [{ kind: "revoke certificate", serial: "AB" }, 'revoked the certificate with serial number "AB"'],
  [{ kind: "reinstate certificate", serial: "AB" }, 'reinstated the certificate with serial number "AB"'],
])("the change %j has a line without secrets", async (made, text) => {
  const { lines, change } = leading();
  await change(made);
  expect(lines).toEqual([`info an unidentified client ${text}`]);
});

it("disabling access control is a warning, and tokens and replayed changes have no line", async () => {
  const { lines, change } = leading();
  await change({ kind: "disable" });
  await change({ kind: "keep token", digest });
  await change({ kind: "renew token", digest });
  await change({ kind: "enable" }, { kind: "done" }, 9);
  expect(lines).toEqual(["warn an unidentified client disabled access control"]);
});

it("refused changes are summarized after 5, and successful ones never", async () => {
  const { lines, change } = leading();
  for (let count = 0; count < 60; count++)
    await change({ kind: "add role", role }, { kind: "refused", why: "no user" });
  expect(lines).toEqual(
    Array(5).fill("warn refused a change of access control (add role) by an unidentified client: no user"),
  );
  for (let count = 0; count < 60; count++) await change({ kind: "add role", role });
  expect(lines).toHaveLength(65);
});

it("a full store is reported once, and has room again when it has shrunk by 5 %", () => {
  const { lines, store } = leading();
  const holds = (bytes: number): void => store.onSize({ entries: 1, bytes, bytesMax: 1_100 });
  store.onAnswer({ kind: "refused", why: "no space" }, 9);
  holds(900);
  for (const index of [10, 11]) {
    store.onAnswer({ kind: "refused", why: "no space" }, index);
    holds(1_000);
  }
  for (const bytes of [951, 950, 100]) holds(bytes);
  expect(lines).toEqual([
    "error the store has refused a write for lack of space: it holds 1000 bytes, and its quota is 1100",
    "info the store has room again: it holds 950 bytes, and its quota is 1100",
  ]);
});
