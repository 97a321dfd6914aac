import { expect, it } from "vitest";
import { planFor } from "./name-settings.ts";

const files = { resolvConf: "", nsswitch: "hosts: files dns", hosts: "", hostname: "web", env: {} };
const ubuntu = "hosts: files mdns4_minimal [NOTFOUND=return] dns mymachines";
const fedora = "hosts: files myhostname resolve [!UNAVAIL=return] dns";

it.each([
  ["db", { nsswitch: "" }, "dns"],
  ["db", { nsswitch: ubuntu }, "dns"],
  ["db", { nsswitch: fedora }, "dns"],
  ["db.local", {}, "dns"],
  ["db.local", { nsswitch: ubuntu }, "system"],
  ["web", { nsswitch: fedora }, "system"],
  ["db", { nsswitch: "hosts: files ldap dns" }, "system"],
  ["db", { nsswitch: "hosts: dns files", hosts: "10.0.0.1 db" }, "system"],
  ["db", { nsswitch: "hosts: files # dns" }, "system"],
  ["127.1", {}, "system"],
])("%s with %j is resolved by: %s", (name, changes, kind) => {
  expect(planFor(name, { ...files, ...changes }).kind).toBe(kind);
});

it("without resolv.conf, and on other systems, every name is left to the system", () => {
  expect(planFor("db", null)).toEqual({ kind: "system" });
});

it.each([
  ["db", { hostname: "web.a" }, ["db.a", "db"]],
  ["db", { resolvConf: "search a b\r\ndomain c\r\n" }, ["db.c", "db"]],
  ["db", { resolvConf: "search .", hostname: "web.a" }, ["db"]],
  ["db", { resolvConf: "search a", env: { LOCALDOMAIN: "b c" } }, ["db.b", "db.c", "db"]],
  ["db.x", { resolvConf: "search a\noptions ndots:5", env: { RES_OPTIONS: "ndots:1" } }, ["db.x", "db.x.a"]],
])("%s with %j asks for %j", (name, changes, names) => {
  expect(planFor(name, { ...files, ...changes })).toMatchObject({ names });
});

it("a name server has as long as resolv.conf allows", () => {
  expect(planFor("db", files)).toMatchObject({ timeoutMs: 5_000, attempts: 2 });
  const resolvConf = "options timeout:15 attempts:9";
  expect(planFor("db", { ...files, resolvConf })).toMatchObject({ timeoutMs: 15_000, attempts: 5 });
});
