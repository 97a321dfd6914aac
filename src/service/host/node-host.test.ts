import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { filesWith } from "../../../test/support/files-with.ts";
import { freeAddresses } from "../../../test/support/run-on-sockets.ts";
import { until } from "../../../test/support/until.ts";
import { type Log, type Module, type Port, type Sessions, stack } from "../../model/index.ts";
import { readTrace, writeTrace } from "../../tools/trace/index.ts";
import {
  CertificateError,
  DirectoryLockedError,
  DirectoryRefusedError,
  DiskFullError,
  HostClosedError,
  LogCorruptError,
} from "./errors.ts";
import type { Files } from "./files/files.ts";
import { nodeFiles } from "./files/node-files.ts";
import { NodeHost } from "./node-host.ts";
import type { HostEvent, NodeHostOptions } from "./node-host-options.ts";
import { issueCertificates } from "./tls/issue-certificates.ts";
import { featureNames } from "./transport/features.ts";
import { hostSessions } from "./transport/host-sessions.ts";
import { type LogLine, readLog } from "./wal/read-log.ts";

interface Journal extends Port {
  readonly requests: { readonly add: (text: string) => void };
  readonly indications: {
    readonly added: (text: string, length: number) => void;
    readonly heard: (from: number, text: string) => void;
    readonly linked: (peer: number, session: number, isOpen: boolean) => void;
  };
}

/** Appends each text to disk, indicates it, and sends it to all peers. The host holds outputs until it is durable. */
const journal = (): Module<{
  provides: Journal;
  uses: { sessions: Sessions<string> };
  state: Record<never, never>;
  disk: { texts: Log<string> };
}> => ({
  name: "journal",
  source: "a test",
  disk: { texts: "log" },
  init: () => ({}),
  upon: {
    request: {
      add(_s, io, text) {
        io.disk.texts.append(text);
        io.up.added(text, io.disk.texts.end);
        for (const node of io.nodes) if (node !== io.self) io.sessions.send(node, text);
      },
    },
    sessions: {
      deliver: (_s, io, from, text) => io.up.heard(from, text),
      opened: (_s, io, peer, session) => io.up.linked(peer, session, true),
      ended: (_s, io, peer, session) => io.up.linked(peer, session, false),
    },
  },
});

describe("the Node host", () => {
  let directory = "";
  let hosts: NodeHost[] = [];
  let said: { node: number; name: string; args: readonly unknown[] }[] = [];
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "quorate-node-host-"));
    hosts = [];
    said = [];
  });
  afterEach(async () => {
    for (const host of hosts) await host.close();
    rmSync(directory, { recursive: true });
  });

  const optionsOf = (self: number, addresses: NodeHostOptions["addresses"]): NodeHostOptions => ({
    stack: stack(journal(), { sessions: hostSessions<string>("journal") }),
    cluster: "test",
    self,
    addresses,
    directory: join(directory, `${self}`),
    security: { kind: "open" },
    onIndication: (name, args) => said.push({ node: self, name, args }),
    onFailure: (error) => {
      throw error;
    },
  });
  const start = async (options: NodeHostOptions): Promise<NodeHost> => {
    const host = await NodeHost.start(options);
    hosts.push(host);
    return host;
  };
  const three = async (): Promise<NodeHostOptions[]> => {
    const addresses = new Map((await freeAddresses(3)).map((address, id) => [id, address]));
    return [0, 1, 2].map((self) => optionsOf(self, addresses));
  };

  it("links three nodes by sessions, and stores what they write", async () => {
    const [a, b, c] = await Promise.all((await three()).map(start));
    await until(() => [a, b, c].every((host) => host?.metrics().sessionsOpen === 2));
    for (let n = 0; n < 1_000; n++) a?.request("add", `text ${n}`);
    await until(() => said.filter(({ name }) => name === "heard").length === 2_000);
    const heard = said.filter(({ node, name }) => node === 1 && name === "heard").map(({ args }) => args[1]);
    expect(heard).toEqual(Array.from({ length: 1_000 }, (_, n) => `text ${n}`));
    expect(said.filter(({ name }) => name === "added")).toHaveLength(1_000);
    // All requests arrived in one event loop turn, so syncs and socket writes are batched.
    expect(a!.metrics().syncs).toBeLessThan(10);
    expect(a!.metrics().socketWrites).toBeLessThan(30);
  });

  it("restarts with all acknowledged writes, and gets a higher session number", async () => {
    const options = await three();
    const [a, b] = await Promise.all(options.map(start));
    await until(() => a?.metrics().sessionsOpen === 2);
    b?.request("add", "before");
    await until(() => said.some(({ name }) => name === "added"));
    await b?.kill();
    await until(() => said.some(({ node, name, args }) => node === 0 && name === "linked" && args[2] === false));
    const again = await start(options[1]!);
    expect(again.incarnation).toBe(1);
    again.request("add", "after");
    await until(() => said.some(({ node, args }) => node === 1 && args[0] === "after"));
    expect(said.find(({ args }) => args[0] === "after")?.args[1]).toBe(2);
    await until(
      () => said.filter(({ node, name, args }) => node === 0 && name === "linked" && args[0] === 1).length === 3,
    );
    const numbers = said
      .filter(({ node, name, args }) => node === 0 && name === "linked" && args[0] === 1 && args[2] === true)
      .map(({ args }) => args[1] as number);
    expect(numbers[1]).toBeGreaterThan(numbers[0]!);
  });

  it("locks its directory, refuses requests when closed, and closes once", async () => {
    const options = (await three())[0]!;
    const host = await start(options);
    await expect(NodeHost.start(options)).rejects.toBeInstanceOf(DirectoryLockedError);
    host.request("add", "last words");
    expect(host.close()).toBe(host.close());
    await host.close();
    // Requests made before `close` are completed.
    expect(said.map(({ name, args }) => [name, args[0]])).toEqual([["added", "last words"]]);
    expect(() => host.request("add", "late")).toThrow(HostClosedError);
    await (await NodeHost.start(options)).close();
  });

  it("connects members over mutual TLS, reloads renewed certificates, and refuses another member's certificate", async () => {
    const certificates = join(directory, "certificates");
    const issued = await issueCertificates({ cluster: "test", directory: certificates, members: [0, 1, 2] });
    const events: HostEvent[] = [];
    const options = (await three()).map(
      (one, self): NodeHostOptions => ({
        ...one,
        security: { kind: "tls", ...issued.members.get(self)! },
        onEvent: (event) => events.push(event),
      }),
    );
    const [a, , c] = await Promise.all(options.map(start));
    await until(() => hosts.every((host) => host.metrics().sessionsOpen === 2));
    a?.request("add", "sealed");
    await until(() => said.filter(({ name }) => name === "heard").length === 2);
    await a?.reloadCertificates();
    expect(events.some(({ kind }) => kind === "certificates reloaded")).toBe(false);
    await issueCertificates({ cluster: "test", directory: certificates, members: [0, 2] });
    await a?.reloadCertificates();
    expect(events.some(({ kind }) => kind === "certificates reloaded")).toBe(true);
    await c?.close();
    // New connections use the renewed certificates.
    await start(options[2]!);
    await until(() => a?.metrics().sessionsOpen === 2);
    const wrong = { ...options[1]!, self: 3, directory: join(directory, "3"), listen: { host: "127.0.0.1", port: 0 } };
    await expect(NodeHost.start(wrong)).rejects.toBeInstanceOf(CertificateError);
    // A failed start releases its directory.
    await (await NodeHost.start({ ...wrong, security: { kind: "open" } })).close();
  });

  it("refuses the directory of another member or cluster", async () => {
    const [one, other] = await three();
    await (await start(one!)).close();
    const taken = { ...other!, directory: one!.directory };
    await expect(NodeHost.start(taken)).rejects.toBeInstanceOf(DirectoryRefusedError);
    await expect(NodeHost.start({ ...one!, cluster: "shop" })).rejects.toBeInstanceOf(DirectoryRefusedError);
  });

  it("before it stores a value that needs a new feature, it records that feature in its identity file", async () => {
    const identity = join(directory, "0", "replica.json");
    const order: string[] = [];
    const writeSmall = async (path: string, bytes: Uint8Array): Promise<void> => {
      await sleep(50);
      await nodeFiles.writeSmall(path, bytes);
      if (path === identity) order.push(`format ${JSON.parse(readFileSync(path, "utf8")).format}`);
    };
    const [options, older] = await three();
    const host = await start({
      ...options!,
      storage: { files: { ...nodeFiles, writeSmall } },
      featureOf: (value) => (value === "new" ? "compression" : undefined),
      features: [...featureNames, "compression"],
      onIndication: (name, args) => void (name === "added" && order.push(`${args[0]} stored`)),
    });
    for (const text of ["old", "new"]) {
      host.request("add", text);
      await until(() => order.includes(`${text} stored`));
    }
    // The second write records the superblock.
    expect(order).toEqual(["format 2", "format 2", "old stored", "format 3", "new stored"]);
    expect(JSON.parse(readFileSync(identity, "utf8"))).toMatchObject({ features: ["compression"] });
    // A member that lacks the feature is refused, because it couldn't read the log.
    const refused: string[] = [];
    const onEvent = (event: HostEvent) =>
      void (event.kind === "connection refused" && refused.push(event.error.message));
    await start({ ...older!, onEvent });
    await until(() => refused.length > 0);
    expect(refused[0]).toMatch(/member 1 runs an older release, which cannot read the log/);
    await host.close();
    // So is the directory, by a release without the feature.
    await expect(start(options!)).rejects.toThrow("this one does not support compression");
  });

  it("holds outputs while its disk is stalled, and reports the stall and the recovery", async () => {
    const events: string[] = [];
    let release = (): void => {};
    let isStuck = false;
    const files = holdingWrites(
      () => isStuck,
      (go) => {
        release = go;
      },
    );
    const host = await start({
      ...(await three())[0]!,
      storage: { files, stuckMs: 40 },
      onEvent: ({ kind }) => events.push(kind),
    });
    isStuck = true;
    host.request("add", "slow");
    await until(() => events.includes("disk stuck"));
    expect(host.metrics().outputsHeld).toBeGreaterThan(0);
    expect(host.metrics().syncPendingMs).toBeGreaterThan(40);
    expect(said).toEqual([]);
    isStuck = false;
    release();
    await until(() => events.includes("disk recovered"));
    expect(said.map(({ args }) => args[0])).toEqual(["slow"]);
  });

  it("waits while its disk is full, and acknowledges only durable writes", async () => {
    let isFull = false;
    const failures: Error[] = [];
    const events: string[] = [];
    const files = failingWrites(() => (isFull ? Object.assign(new Error("no space"), { code: "ENOSPC" }) : null));
    const options = (await three())[0]!;
    const host = await start({
      ...options,
      storage: { files },
      onFailure: (error) => failures.push(error),
      onEvent: ({ kind }) => events.push(kind),
    });
    host.request("add", "kept");
    await until(() => said.length === 1);
    isFull = true;
    host.request("add", "late");
    await until(() => events.includes("space low"));
    expect(said).toHaveLength(1);
    isFull = false;
    await until(() => said.length === 2);
    isFull = true;
    host.request("add", "lost");
    await host.close();
    expect(said).toHaveLength(2);
    expect(failures).toEqual([]);
    const full = { ...options, storage: { files } };
    await expect(NodeHost.start(full)).rejects.toBeInstanceOf(DiskFullError);
    const again = await start(options);
    again.request("add", "next");
    await until(() => said.length === 3);
    expect(said[2]?.args).toEqual(["next", 3]);
  });

  it("dumps its log, and refuses to start if a synced byte is corrupt", async () => {
    const options = (await three())[0]!;
    const host = await start(options);
    for (const text of ["first", "second"]) {
      host.request("add", text);
      await until(() => said.some(({ args }) => args[0] === text));
    }
    await host.close();
    const lines: LogLine[] = [];
    for await (const line of readLog(options.directory, { values: true })) lines.push(line);
    const entries = lines.filter(({ kind }) => kind === "append");
    expect(entries).toMatchObject([
      { path: "", name: "texts", index: 0, value: "first" },
      { path: "", name: "texts", index: 1, value: "second" },
    ]);
    const batches = lines.flatMap((line) => (line.kind === "batch" ? [line] : []));
    expect(batches.every(({ synced, position }) => synced === position)).toBe(true);
    for await (const line of readLog(options.directory)) expect(JSON.stringify(line)).not.toContain("second");
    const file = join(options.directory, "log", readdirSync(join(options.directory, "log"))[0]!);
    const bytes = readFileSync(file);
    bytes[bytes.indexOf("second")]! ^= 1;
    writeFileSync(file, bytes);
    const refused: unknown = await NodeHost.start(options).catch((error: unknown) => error);
    expect(refused).toBeInstanceOf(LogCorruptError);
    expect(refused).toMatchObject({ code: "LOG_CORRUPT", file });
    await expect(readLog(options.directory).next()).rejects.toBeInstanceOf(LogCorruptError);
    // The refused start changed nothing, so repairing the byte is enough to start again.
    bytes[bytes.indexOf("recond")]! ^= 1;
    writeFileSync(file, bytes);
    await (await NodeHost.start(options)).close();
  });

  it("keeps its latest events as a trace, without message bodies", async () => {
    const [a, b] = await Promise.all(
      (await three()).slice(0, 2).map((options) => start({ ...options, traceEventsMax: 64 })),
    );
    await until(() => b?.metrics().sessionsOpen === 1);
    for (let n = 0; n < 50; n++) a?.request("add", "a secret");
    await until(() => said.filter(({ name }) => name === "heard").length === 50);
    const { header, events } = b!.trace();
    expect(events).toHaveLength(64);
    const text = writeTrace({ header, events });
    expect(text).not.toContain("secret");
    expect(readTrace(text).events).toHaveLength(64);
    expect(events.map(({ kind }) => kind)).toContain("deliver");
    // The last event may be the end of a sync, which has no cause.
    const caused = events.findLast(({ cause }) => cause !== undefined)!;
    expect(caused.cause).toBeLessThan(caused.id);
  });

  it("rejects the start and releases the directory if its signal is aborted at any startup step", async () => {
    const [options] = (await three()) as [NodeHostOptions];
    const abortedBy = async (files: (abort: () => void) => Files, at: number): Promise<void> => {
      const stop = new AbortController();
      const directory = `${options.directory}-${at}`;
      const storage = { files: files(() => stop.abort()) };
      await expect(NodeHost.start({ ...options, directory, storage, signal: stop.signal })).rejects.toThrow("aborted");
      await (await start({ ...options, directory })).close();
    };
    for (const [at, name] of (["makeDirectory", "readSmall", "list", "open", "rename"] as const).entries())
      await abortedBy(
        (abort) => ({
          ...nodeFiles,
          [name]: (...args: [string, string]) => {
            abort();
            return nodeFiles[name](...args);
          },
        }),
        at,
      );
    // The second write stores the incarnation number, which is the last disk step of startup.
    await abortedBy((abort) => {
      let writes = 0;
      return filesWith(nodeFiles, (file) => ({
        writeDurably: (bytes, offset) => {
          if (++writes === 2) abort();
          return file.writeDurably(bytes, offset);
        },
      }));
    }, 9);
  });

  it("closes when its signal is aborted", async () => {
    const stop = new AbortController();
    const options = (await three())[0]!;
    const host = await start({ ...options, signal: stop.signal });
    stop.abort();
    expect(() => host.request("add", "late")).toThrow(HostClosedError);
    await host.close();
    await expect(NodeHost.start({ ...options, signal: stop.signal })).rejects.toThrow("aborted");
  });
});

/** The real file system, with each durable write waiting for `gate`. */
const gatedWrites = (gate: () => Promise<void>): Files =>
  filesWith(nodeFiles, (file) => ({
    writeDurably: async (bytes, offset) => {
      await gate();
      await file.writeDurably(bytes, offset);
    },
  }));

const holdingWrites = (isStuck: () => boolean, waits: (go: () => void) => void): Files =>
  gatedWrites(() => (isStuck() ? new Promise(waits) : Promise.resolve()));

const failingWrites = (error: () => Error | null): Files =>
  gatedWrites(async () => {
    const found = error();
    if (found !== null) throw found;
  });
