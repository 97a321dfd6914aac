import { X509Certificate } from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { quorateHere, scratchFolder } from "./command.ts";
import { changedSince, contentOf } from "./folder-content.ts";

/** A folder, and a function that runs `quorate certs` on it and lists the certificates that this has written. */
const certsInFolder = () => {
  const folder = scratchFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return async (line: string) => {
    const before = contentOf(folder);
    const finished = await quorateHere(["certs", folder, ...line.split(" ")]);
    const read = (name: string) => new X509Certificate(readFileSync(join(folder, `${name}.crt`)));
    return { ...finished, read, written: [...new Set(changedSince(before, folder).map((name) => name.slice(0, -4)))] };
  };
};

const members = ["member-0", "member-1", "member-2"];

it("in a new folder, the members have a default although a client is named", async () => {
  const { written, stdout, read } = await certsInFolder()("--cluster orders --clients web");
  expect(written).toEqual(["authority", "client-web", ...members]);
  expect(stdout).toContain("The certificate authority is new");
  const daysOf = (name: string): number => Math.round((Date.parse(read(name).validTo) - Date.now()) / 86_400_000);
  expect(["member-0", "client-web", "authority"].map(daysOf)).toEqual([365, 365, 3_650]);
});

it("in a used folder, only the named certificates are replaced, and the expiry of the others is shown", async () => {
  const certs = certsInFolder();
  await certs("--cluster orders --clients web --days 30");
  const guest = await certs("--cluster orders --clients guest --days 1");
  expect([guest.written, guest.stderr]).toEqual([["client-guest"], ""]);
  const member = await certs("--cluster orders --members 1 --json");
  expect(member.written).toEqual(["member-1"]);
  const { unchanged } = JSON.parse(member.stdout) as { unchanged: { expiresAt: string }[] };
  const daysLeft = unchanged.map(({ expiresAt }) => Math.round((Date.parse(expiresAt) - Date.now()) / 86_400_000));
  expect(daysLeft).toEqual([1, 30, 30, 30]);
  expect(guest.stdout.replace(/\s+/g, " ")).toContain(
    `expiring on ${unchanged[1]!.expiresAt.slice(0, 10)}: client-web.crt`,
  );
});

it("without --members and --clients, a used folder gets all default certificates again", async () => {
  const certs = certsInFolder();
  await certs("--cluster orders");
  expect(await certs("--cluster orders")).toMatchObject({ written: ["client-client", ...members], stderr: "" });
  expect(await certs("--cluster ordres")).toMatchObject({ status: 0, stderr: expect.stringContaining("is mistyped") });
});

it("the name of another cluster is refused", async () => {
  const certs = certsInFolder();
  await certs("--cluster orders");
  const stderr = expect.stringContaining('of cluster "orders", not of "ordres": correct --cluster');
  expect(await certs("--cluster ordres --members 0")).toMatchObject({ status: 64, written: [], stderr });
});

it("without --hosts, a renewed certificate keeps its hosts, and a new member gets localhost and a warning", async () => {
  const certs = certsInFolder();
  await certs("--cluster orders --hosts db1");
  const { stderr, read } = await certs("--cluster orders --members 0");
  expect([stderr, read("member-0").subjectAltName]).toEqual(["", "URI:quorate://orders/member/0, DNS:db1"]);
  expect((await certs("--cluster orders --members 3")).stderr).toContain("replica 3 names only localhost");
  expect(["localhost", "db1"].map((host) => read("member-3").checkHost(host))).toEqual(["localhost", undefined]);
});
