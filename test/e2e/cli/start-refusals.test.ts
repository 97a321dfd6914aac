import { once } from "node:events";
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { afterAll, afterEach, describe, expect, it, vi } from "vitest";
import { DirectoryLock } from "../../../src/service/host/directory/directory-lock.ts";
import { storageError } from "../../../src/service/host/files/node-files.ts";
import { issueCertificates } from "../../../src/service/host/index.ts";
import { listenErrorOf } from "../../../src/service/host/transport/listen-error.ts";
import { failureOf } from "../../../src/tools/errors/cli-error.ts";
import { quorateHere, scratchFolder } from "./command.ts";

// A supervisor restarts a replica after exit code 75 (temporary), but not after 64 or 74 (permanent).

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.useRealTimers());

/** Runs `quorate serve` with these config fields, and returns its exit code and its last line, without time and level. */
const refusalOf = async (fields: object, peer = "127.0.0.1:0"): Promise<readonly [number | null, string]> => {
  const file = join(folder, "replica.json");
  const members = [{ id: 0, peer, client: "127.0.0.1:0" }];
  const security = { kind: "open" };
  writeFileSync(
    file,
    JSON.stringify({ format: 1, cluster: "orders", member: 0, directory: "data", members, security, ...fields }),
  );
  const { status, stderr } = await quorateHere(["serve", "--config", file]);
  return [status, stderr.replace(/^.*\dZ ERROR /s, "")];
};

describe("a replica that cannot start yet exits with 75 and names the cause and the remedy", () => {
  it("a replica exits with 75 if another process has its port", async () => {
    const other = createServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    const address = `127.0.0.1:${(other.address() as AddressInfo).port}`;
    const refusal = await refusalOf({}, address);
    other.close();
    expect(refusal).toEqual([
      75,
      `quorate: cannot listen on ${address}: another process is listening there. Stop it, or choose another port (EADDRINUSE).\n`,
    ]);
  });

  it("a replica exits with 75 if its host does not have its address yet", async () => {
    expect(await refusalOf({}, "192.0.2.1:7600")).toEqual([
      75,
      expect.stringContaining("does not have the address 192.0.2.1, or not yet. Wait until its network is up"),
    ]);
  });

  it("a replica exits with 75 if another process holds its directory", async () => {
    const directory = join(folder, "held");
    mkdirSync(directory);
    const lock = await DirectoryLock.take(directory);
    const refusal = await refusalOf({ directory });
    await lock.release();
    expect(refusal).toEqual([75, expect.stringContaining(`is in use by process ${process.pid}. Stop it first`)]);
  });

  it("a replica exits with 75 if the clock is not set yet, but with 64 if its certificate has expired", async () => {
    const { members } = await issueCertificates({ cluster: "orders", directory: folder, members: [0], days: 1 });
    const { authorityFile: authority, certificateFile: certificate, keyFile: key } = members.get(0)!;
    const fields = { security: { kind: "tls", authority, certificate, key } };
    vi.useFakeTimers({ toFake: ["Date"], now: 0 });
    expect(await refusalOf(fields)).toEqual([75, expect.stringContaining("clock says 1970-01-01T00:00:00.000Z")]);
    vi.setSystemTime(Date.UTC(2300, 0));
    expect(await refusalOf(fields)).toEqual([64, expect.stringContaining("so it has expired")]);
  });
});

describe("system errors map to an exit code and a remedy", () => {
  const address = { host: "orders-0.internal", port: 600 };
  it.each([
    ["a name that does not resolve yet", listenErrorOf(address, { code: "EAI_AGAIN" }), 75, /Wait until the name/],
    ["a name that does not exist yet", listenErrorOf(address, { code: "ENOTFOUND" }), 75, /Wait until the name/],
    ["a port that needs privileges", listenErrorOf(address, { code: "EACCES" }), 64, /Choose one above 1023/],
    ["a full disk", storageError("write", "log", { code: "ENOSPC" }), 75, /Free some space/],
    ["a failed disk", storageError("write", "log", { code: "EIO", message: "i/o error" }), 74, /i\/o error$/],
    [
      "a directory of another user",
      storageError("read", "data", { code: "EACCES" }),
      74,
      /start the replica as its owner/,
    ],
    ["a file in place of the directory", storageError("make", "data", { code: "EEXIST" }), 74, /Name a directory/],
  ])("%s gives its exit code and a remedy", (_, error, exitCode, sentence) => {
    expect(failureOf(error)).toEqual({ exitCode, message: expect.stringMatching(sentence) });
  });
});

it.each(["etcd", "etcd/member"])(
  "neither a start nor a restore writes into etcd's data directory, as %s",
  async (directory) => {
    for (const name of ["snap", "wal"]) mkdirSync(join(folder, "etcd", "member", name), { recursive: true });
    writeFileSync(join(folder, "etcd", "member", "snap", "db"), "");
    const refusal = [64, expect.stringMatching(/data\s+directory\s+of\s+etcd.*snapshot\s+from-etcd/s)];
    expect(await refusalOf({ directory })).toEqual(refusal);
    const { status, stderr } = await quorateHere([
      "snapshot",
      "restore",
      "copy",
      "--config",
      join(folder, "replica.json"),
    ]);
    expect([status, stderr]).toEqual(refusal);
    expect(readdirSync(join(folder, "etcd"), { recursive: true })).toHaveLength(4);
  },
);
