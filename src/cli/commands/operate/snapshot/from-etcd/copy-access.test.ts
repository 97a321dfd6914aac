import { expect, it } from "vitest";
import { codes, Status } from "../../../../../service/server/frontends/etcd/statuses.ts";
import { usage } from "../../../../../tools/errors/cli-error.ts";
import { permissionsOf, rulesOfEtcd } from "./copy-access.ts";
import type { EtcdSource } from "./etcd-source.ts";

it("joins the entries of one range, and leaves out those that allow nothing in etcd", () => {
  const listed = (
    [
      ["b", "c", 0],
      ["b", "", 1],
      ["b", "c", 1],
      ["a", "\0", 0],
      ["a", "\0", 0],
      ["", "\0", 2],
      ["z", "y", 2],
      ["q", "", 7],
    ] as const
  ).map(([key, end, permType]) => ({ key: Buffer.from(key), range_end: Buffer.from(end), permType }));
  expect(permissionsOf(listed)).toEqual([
    { key: "a", end: "\0", allows: "read" },
    { key: "b", end: "c", allows: "readwrite" },
    { key: "b", end: "", allows: "write" },
  ]);
});

const refusal = (code: number, message: string): Error =>
  Object.assign(usage(message), { cause: new Status(code, message) });

/** etcd 3.4, which refuses a login with this message. */
const oldEtcd = (message: string, users: readonly string[] = []): EtcdSource =>
  ({
    async call(method: string) {
      if (method === "AuthStatus") throw refusal(codes.unimplemented, "unknown method AuthStatus");
      if (method === "Authenticate") throw refusal(codes.invalidArgument, message);
      return { users, roles: [] };
    },
  }) as unknown as EtcdSource;

it("learns from a login whether etcd 3.4 is protected, and never guesses", async () => {
  const rulesAfter = (message: string) => rulesOfEtcd(oldEtcd(`etcdserver: ${message}`), null);
  expect(await rulesAfter("authentication is not enabled")).toMatchObject({ isEnabled: false });
  expect(await rulesAfter("authentication failed, invalid user ID or password")).toMatchObject({ isEnabled: true });
  await expect(rulesAfter("no leader")).rejects.toThrow("no leader");
});

it("refuses a name that no request could use", async () => {
  const source = oldEtcd("authentication is not enabled", ["u".repeat(257)]);
  await expect(rulesOfEtcd(source, null)).rejects.toThrow("has more than 256 characters");
});
