import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectTls } from "node:tls";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { until } from "../../../../test/support/until.ts";
import type { NodeId } from "../../../model/index.ts";
import type { Address } from "../address.ts";
import { ListenError } from "../errors.ts";
import type { HostEvent, TransportLimits } from "../node-host-options.ts";
import { type Credentials, readCredentials } from "../tls/credentials.ts";
import { type IssuedCertificates, issueCertificates } from "../tls/issue-certificates.ts";
import { channelsAnnouncing, featureNames } from "./features.ts";
import { introductionsIn, introductionsOf, logged, type MemberOptions, withIntroduced } from "./introductions.ts";
import { Transport } from "./transport.ts";
import type { TransportEvent } from "./transport-options.ts";
import { greetingOf, type Hello } from "./wire.ts";

const limits: TransportLimits = {
  frameBytesMax: 1_000_000,
  queueBytesMax: 4_000_000,
  strangersMax: 3,
  handshakeMsMax: 400,
  silenceMsMax: 600,
  reconnectMsMin: 5,
  reconnectMsMax: 40,
};

interface Seen {
  readonly events: HostEvent[];
  readonly messages: unknown[];
  readonly sessions: (readonly [kind: string, peer: NodeId, session: number])[];
  readonly directories: Map<NodeId, string>;
}

const anotherDisk = { reason: "directory", message: "came back with another disk" } as const;

const directoryInfo = { boots: [], state: { kind: "unrecorded" } } as const;

const open: Transport[] = [];
const makeTransport = (
  self: NodeId,
  over: Partial<ConstructorParameters<typeof Transport>[0]> = {},
): { transport: Transport; seen: Seen } => {
  const seen: Seen = { events: [], messages: [], sessions: [], directories: new Map() };
  const transport = new Transport({
    cluster: "bank",
    self,
    directory: `disk ${self}`,
    incarnation: 0,
    channels: ["a", "b"],
    limits,
    credentials: null,
    directories: {
      info: () => directoryInfo,
      refusalOf: ({ from, directory }) => {
        const known = seen.directories.get(from);
        return known === undefined || known === directory ? null : anotherDisk;
      },
      sessionOpened: ({ from, directory }) => void seen.directories.set(from, directory),
      refusedBy: () => undefined,
    },
    onMessage: (from, channel, _keys, body) => seen.messages.push([from, channel, body]),
    onSession: (kind, peer, session) => seen.sessions.push([kind, peer, session]),
    onEvent: (event) => seen.events.push(event),
    ...over,
  });
  open.push(transport);
  return { transport, seen };
};

const loopback = { host: "127.0.0.1", port: 0 };
const refusals = ({ events }: Seen): string[] =>
  events.flatMap((event) => (event.kind === "connection refused" ? [event.error.reason] : []));

/** Two connected transports that number their channels differently. */
const pair = async (over: Partial<ConstructorParameters<typeof Transport>[0]> = {}) => {
  const one = makeTransport(0, over);
  const other = makeTransport(1, { channels: ["b", "unknown", "a"], ...over });
  const address = await other.transport.listen(loopback);
  other.transport.setAddresses(new Map([[0, loopback]]));
  one.transport.setAddresses(new Map([[1, address]]));
  await until(() => one.transport.sessionsOpen === 1 && other.transport.sessionsOpen === 1);
  return { one, other, address };
};

afterEach(async () => {
  for (const transport of open.splice(0)) await transport.close(false);
});

it("pings measure the round trip, and are not passed to the stack", async () => {
  const answered: NodeId[] = [];
  const observer = {
    onRoundTrip: (peer: NodeId) => void answered.push(peer),
    onDialFailed: () => undefined,
    onSendFailed: () => undefined,
  };
  const { one, other } = await pair({ observer });
  await until(() => new Set(answered).size === 2);
  expect([one.seen.messages, other.seen.messages]).toEqual([[], []]);
});

it("a message to a peer that is not connected is reported as a failed send", () => {
  const failed: NodeId[] = [];
  const observer = {
    onRoundTrip: () => undefined,
    onDialFailed: () => undefined,
    onSendFailed: (peer: NodeId) => void failed.push(peer),
  };
  makeTransport(0, { observer }).transport.send(2, 0, null, "lost");
  expect(failed).toEqual([2]);
});

describe("introductions", () => {
  /** Member 0 knows only member 1, whose log has member 2. */
  const trio = async (options: MemberOptions) => {
    const behind = makeTransport(0);
    const other = makeTransport(1);
    const joined = makeTransport(2);
    const one = await other.transport.listen(loopback);
    const two = await joined.transport.listen(loopback);
    const all = new Map([loopback, one, two].entries());
    joined.transport.setAddresses(all);
    other.transport.setAddresses(all, { [logged]: new Set([2]) });
    behind.transport.setAddresses(new Map([[1, one]]), options);
    await until(() => other.transport.sessionsOpen === 2);
    // Messages keep their order, so this one arrives after the introduction.
    other.transport.send(0, 0, null, "last");
    other.transport.flush();
    await until(() => behind.seen.messages.length === 1);
    return { behind, other, one, two };
  };

  it("a node connects to an introduced member, until the introduction is taken back", async () => {
    const { behind, other, one } = await trio({ [logged]: new Set() });
    await until(() => behind.transport.sessionsOpen === 2);
    other.transport.setAddresses(new Map([loopback, one].entries()), { [logged]: new Set() });
    await until(() => behind.transport.sessionsOpen === 1);
  });

  it("an introduction adds an address to those of a known member, and can't undo a removal", () => {
    const [old, inFile, moved] = [1, 2, 3].map((port) => ({ host: "a", port })) as [Address, Address, Address];
    const introduced = [1, 1, 2].map((id) => ({ id, ...moved }));
    const own = new Map([[1, old]]);
    const options = { [logged]: new Set<number>(), alternates: new Map([[1, inFile]]), removed: new Set([2]) };
    expect([...withIntroduced(own, options, introduced)]).toEqual([[1, [old, inFile, moved]]]);
    expect([...withIntroduced(own, {}, introduced)]).toEqual([[1, [old]]]);
  });

  it("a node sends no list that its peers would refuse", () => {
    const ids = Array.from({ length: 2_000 }, (_, id) => id);
    const addresses = new Map(ids.map((id) => [id, { host: "h".repeat(id === 0 ? 300 : 1), port: 1 }]));
    expect(introductionsIn(introductionsOf(addresses, { [logged]: new Set(ids) }))).toHaveLength(1_024);
  });

  it("nodes without the feature, as those of PBFT, accept each other and send no introductions", async () => {
    const { one, other, address } = await pair({ features: featureNames.filter((name) => name !== "introductions") });
    one.transport.setAddresses(new Map([[1, address]]), { [logged]: new Set([1]) });
    expect([one.transport.counts.messagesSent, other.transport.sessionsOpen]).toEqual([0, 1]);
  });
});

describe("the transport", () => {
  it("routes messages by channel name, in order, with one socket write per flush", async () => {
    const { one, other } = await pair();
    const writes = one.transport.counts.socketWrites;
    for (let n = 0; n < 500; n++) one.transport.send(1, 0, null, { n });
    one.transport.send(1, 1, [3], "b");
    one.transport.flush();
    await until(() => other.seen.messages.length === 501);
    expect(other.seen.messages.slice(0, 500)).toEqual(Array.from({ length: 500 }, (_, n) => [0, 2, { n }]));
    expect(other.seen.messages[500]).toEqual([0, 0, "b"]);
    expect(one.transport.counts.socketWrites).toBe(writes + 1);
  });

  it("if a session breaks, a prefix of its messages is delivered, and a new session opens with a higher number", async () => {
    const { one, other, address } = await pair();
    for (let n = 0; n < 2_000; n++) one.transport.send(1, 0, null, [n, "x".repeat(500)]);
    one.transport.flush();
    await until(() => other.seen.messages.length > 0);
    await other.transport.close(false);
    await until(() => one.seen.sessions.some(([kind]) => kind === "ended"));
    const got = other.seen.messages.map((message) => (message as [number, number, [number]])[2][0]);
    expect(got).toEqual(Array.from({ length: got.length }, (_, n) => n));
    one.transport.send(1, 0, null, "into the void");
    expect(one.transport.counts.messagesDropped).toBe(1);
    const again = makeTransport(1);
    await again.transport.listen(address);
    again.transport.setAddresses(new Map([[0, loopback]]));
    await until(() => one.seen.sessions.length === 3);
    const [first, ended, second] = one.seen.sessions;
    expect(ended).toEqual(["ended", 1, first![2]]);
    expect(second![2]).toBeGreaterThan(first![2]);
  });

  it("ends a session whose send queue overflows", async () => {
    const { one } = await pair();
    for (let n = 0; n < 100 && one.transport.sessionsOpen === 1; n++) {
      one.transport.send(1, 0, null, "y".repeat(100_000));
      // The queue can't drain, because the event loop never runs in between.
      one.transport.flush();
    }
    expect(one.transport.sessionsOpen).toBe(0);
    expect(one.seen.events.some(({ kind }) => kind === "queue overflow")).toBe(true);
  });

  it("ends a session for a message that is too large, and does not blame the peer", async () => {
    const { one } = await pair();
    one.transport.send(1, 0, null, "y".repeat(1_000_001));
    expect(one.transport.sessionsOpen).toBe(0);
    expect(one.seen.events.filter(({ kind }) => !kind.startsWith("session"))).toMatchObject([
      { kind: "message too large", peer: 1, bytesMax: 1_000_000 },
    ]);
  });

  it("keeps an idle session open, but ends one whose peer sends no heartbeats", async () => {
    const { one, other } = await pair();
    await sleep(1_000);
    expect(one.transport.sessionsOpen).toBe(1);
    expect(other.seen.sessions).toHaveLength(1);
    // A peer that completes the handshake and then sends nothing.
    const server = createServer((socket: Socket) => {
      socket.on("error", () => undefined);
      socket.once("data", () => socket.write(helloFrom(6, 5, 0)));
    });
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as { port: number };
    const caller = makeTransport(5);
    caller.transport.setAddresses(new Map([[6, { host: "127.0.0.1", port }]]));
    await until(() => caller.seen.sessions.length >= 2);
    expect(caller.seen.sessions.slice(0, 2)).toEqual([
      ["opened", 6, 0],
      ["ended", 6, 0],
    ]);
    await caller.transport.close(false);
    server.close();
  });

  it("listening on a port in use throws ListenError", async () => {
    const { address } = await pair();
    await expect(makeTransport(3).transport.listen(address)).rejects.toBeInstanceOf(ListenError);
  });
});

describe("features", () => {
  it("a member's features are announced in its greeting, and remembered while it is disconnected", async () => {
    const { one, other } = await pair({ features: ["compression", "new snapshots"] });
    expect(one.transport.featuresOf(1)).toEqual(["compression", "new snapshots"]);
    expect(other.seen.events).toContainEqual(
      expect.objectContaining({ kind: "session opened", peer: 0, features: ["compression", "new snapshots"] }),
    );
    await other.transport.close(false);
    await until(() => one.transport.sessionsOpen === 0);
    expect(one.transport.everyMemberKnows("compression")).toBe(true);
    expect(one.transport.everyMemberKnows("encryption")).toBe(false);
  });

  it("a feature counts as unsupported if a member was never seen or announces no features", async () => {
    const { one, address } = await pair();
    const [feature] = featureNames;
    expect(one.transport.everyMemberKnows(feature!)).toBe(true);
    one.transport.setAddresses(
      new Map([
        [1, address],
        [9, loopback],
      ]),
    );
    expect(one.transport.everyMemberKnows(feature!)).toBe(false);
    const { one: caller } = await pair({ features: [] });
    expect(caller.transport.featuresOf(1)).toEqual([]);
    expect(caller.transport.everyMemberKnows(feature!)).toBe(false);
  });

  it.each([0, 1])("member %i is refused if it lacks a required feature, and both sides know the step", async (id) => {
    const older = { features: featureNames.filter((name) => name !== "hash costs") };
    const caller = makeTransport(0, id === 0 ? older : {}).transport;
    const called = makeTransport(1, id === 1 ? older : {}).transport;
    called.setAddresses(new Map([[0, loopback]]));
    caller.setAddresses(new Map([[1, await called.listen(loopback)]]));
    await until(() => caller.refusals.has(1) && called.refusals.has(0));
    const step = new RegExp(`member ${id} runs a release before 0.6.0, .*: stop all replicas, upgrade all of them`);
    expect(caller.refusals.get(1)).toMatch(step);
    expect(called.refusals.get(0)).toMatch(step);
  });
});

const helloFrom = (from: NodeId, to: NodeId, session: number, over: Partial<Hello> = {}): Uint8Array =>
  greetingOf({
    kind: "hello",
    protocol: 2,
    cluster: "bank",
    from,
    to,
    directory: "disk",
    session,
    channels: channelsAnnouncing(["a"], featureNames),
    ...directoryInfo,
    ...over,
  });

describe("connections before the handshake", () => {
  const listening = async () => {
    const { transport, seen } = makeTransport(1);
    const address = await transport.listen(loopback);
    transport.setAddresses(new Map([[0, loopback]]));
    const call = async (bytes: Uint8Array | null): Promise<Socket> => {
      const socket = connect(address.port, address.host);
      socket.on("error", () => undefined);
      await once(socket, "connect");
      if (bytes !== null) socket.write(bytes);
      socket.resume();
      return socket;
    };
    return { transport, seen, call };
  };

  it.each([
    ["another cluster", "cluster", helloFrom(0, 1, 0, { cluster: "shop" })],
    ["another protocol", "protocol", helloFrom(0, 1, 0, { protocol: 1 })],
    ["a newer protocol without this one", "protocol", helloFrom(0, 1, 0, { protocol: 4, protocolMin: 3 })],
    ["a greeting without features", "older release", helloFrom(0, 1, 0, { channels: ["a"], state: null as never })],
    ["a greeting that describes no directory", "protocol", helloFrom(0, 1, 0, { state: null as never })],
    ["a caller that expects another member", "member", helloFrom(0, 2, 0)],
    ["an unknown member", "member", helloFrom(7, 1, 0)],
    ["a caller with this member's own id", "member", helloFrom(1, 1, 0)],
    ["a frame that is too long", "protocol", new Uint8Array([0, 0, 0, 1])],
    ["noise", "protocol", new TextEncoder().encode("GET / HTTP/1.1\r\n\r\n")],
  ])("a connection is refused before the handshake: %s", async (_, reason, bytes) => {
    const { transport, seen, call } = await listening();
    const socket = await call(bytes);
    await once(socket, "close");
    expect(refusals(seen)).toEqual([reason]);
    expect(transport.sessionsOpen).toBe(0);
    expect(seen.sessions).toEqual([]);
  });

  it("a newer release that still supports this protocol version is accepted", async () => {
    const { seen, call } = await listening();
    const hello = { protocol: 4, protocolMin: 2, zone: "north" };
    await call(helloFrom(0, 1, 0, hello));
    await until(() => seen.sessions.length === 1);
    expect(refusals(seen)).toEqual([]);
  });

  it("a member with a different disk is refused, and so is a reused session number", async () => {
    const { seen, call } = await listening();
    await call(helloFrom(0, 1, 5));
    await until(() => seen.sessions.length === 1);
    await call(helloFrom(0, 1, 6, { directory: "new disk" }));
    await call(helloFrom(0, 1, 5));
    await until(() => refusals(seen).length === 2);
    expect(refusals(seen).sort()).toEqual(["directory", "protocol"]);
    expect(seen.sessions).toHaveLength(1);
  });

  it("if a member is refused because its disk was replaced, it receives the reason", async () => {
    const { transport, seen } = makeTransport(1);
    const address = await transport.listen(loopback);
    transport.setAddresses(new Map([[0, loopback]]));
    const caller = makeTransport(0);
    caller.seen.directories.set(1, "the disk before");
    caller.transport.setAddresses(new Map([[1, address]]));
    await until(() => refusals(seen).length > 0 && refusals(caller.seen).length > 0);
    expect(new Set(refusals(seen))).toEqual(new Set(["directory"]));
    const [told] = seen.events.filter((event) => event.kind === "connection refused");
    expect(told!.error).toMatchObject({ peer: 0, message: expect.stringContaining("came back with another disk") });
    expect(caller.seen.sessions).toEqual([]);
  });

  it("connections that have not completed the handshake are limited in number and time out", async () => {
    const { seen, call } = await listening();
    const quiet = await Promise.all([call(null), call(null), call(null)]);
    const fourth = await call(null);
    if (!fourth.closed) await once(fourth, "close");
    expect(refusals(seen)[0]).toBe("full");
    await Promise.all(quiet.map((socket) => once(socket, "close")));
    expect(refusals(seen).sort()).toEqual(["full", "timeout", "timeout", "timeout"]);
  });

  it("every refused connection is counted, and the events about them are summarized", async () => {
    const { transport, seen, call } = await listening();
    for (let count = 0; count < 60; count++) {
      const socket = await call(helloFrom(7, 1, 0));
      if (!socket.closed) await once(socket, "close");
    }
    expect(transport.counts.connectionsRefused).toBe(60);
    await transport.close(false);
    const events = seen.events as readonly TransportEvent[];
    expect(events.length).toBeLessThan(10);
    expect(events.reduce((sum, { repeats }) => sum + (repeats?.count ?? 1), 0)).toBe(60);
    expect(events.at(-1)!.address).toMatch(/^127\.0\.0\.1:\d+$/);
  });

  it("a malformed frame ends the session without delivering a message", async () => {
    const { transport, seen, call } = await listening();
    const socket = await call(helloFrom(0, 1, 0));
    await until(() => transport.sessionsOpen === 1);
    socket.write(new Uint8Array([2, 0, 0, 0, 255, 255]));
    await until(() => transport.sessionsOpen === 0);
    expect(seen.sessions.map(([kind]) => kind)).toEqual(["opened", "ended"]);
    expect(seen.messages).toEqual([]);
  });
});

describe("mutual TLS", () => {
  let directory = "";
  let issued: IssuedCertificates;
  let foreign: IssuedCertificates;
  const credentialsOf = (from: IssuedCertificates, cluster: string, member: NodeId): Promise<Credentials> =>
    readCredentials({ kind: "tls", ...from.members.get(member)! }, cluster, member);
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "quorate-tls-"));
    const own = { cluster: "bank", members: [0, 1, 2], clients: ["tool"] };
    issued = await issueCertificates({ ...own, directory: join(directory, "own") });
    foreign = await issueCertificates({ ...own, directory: join(directory, "foreign") });
  });
  afterAll(() => rmSync(directory, { recursive: true }));

  const server = async () => {
    const made = makeTransport(1, { credentials: await credentialsOf(issued, "bank", 1) });
    const address = await made.transport.listen(loopback);
    made.transport.setAddresses(new Map([[0, loopback]]));
    return { ...made, address };
  };

  it("connects members with matching certificates, and presents a renewed one without closing sessions", async () => {
    const { transport, seen, address } = await server();
    const caller = makeTransport(0, { credentials: await credentialsOf(issued, "bank", 0) });
    caller.transport.setAddresses(new Map([[1, address]]));
    await until(() => transport.sessionsOpen === 1 && caller.transport.sessionsOpen === 1);
    caller.transport.send(1, 0, null, "sealed");
    caller.transport.flush();
    await until(() => seen.messages.length === 1);
    const before = await credentialsOf(issued, "bank", 1);
    expect(transport.setCredentials(before)).toBe(false);
    await issueCertificates({ cluster: "bank", members: [1], directory: join(directory, "own") });
    expect(transport.setCredentials(await credentialsOf(issued, "bank", 1))).toBe(true);
    expect(transport.sessionsOpen).toBe(1);
    const probe = connectTls({
      ...(await credentialsOf(issued, "bank", 0)),
      port: address.port,
      host: address.host,
      checkServerIdentity: () => undefined,
    });
    await once(probe, "secureConnect");
    expect(Buffer.compare(probe.getPeerX509Certificate()!.raw, Buffer.from(pemOf(before.cert)))).not.toBe(0);
    expect(probe.getProtocol()).toBe("TLSv1.3");
    probe.destroy();
  });

  it("a handshake succeeds even if the greeting changes while it is in progress", async () => {
    const { transport, seen, address } = await server();
    const caller = makeTransport(0, { credentials: await credentialsOf(issued, "bank", 0) });
    caller.transport.setAddresses(new Map([[1, address]]));
    const isLinked = (): boolean => transport.sessionsOpen === 1 && caller.transport.sessionsOpen === 1;
    for (let turns = 0; turns < 10_000 && !isLinked(); turns++) {
      if (turns < 100) caller.transport.greetAgain();
      await new Promise(setImmediate);
    }
    await until(isLinked);
    expect([refusals(seen), refusals(caller.seen)]).toEqual([[], []]);
  });

  it.each([
    ["of another authority", async () => credentialsOf(foreign, "bank", 0)],
    ["of another member", async () => credentialsOf(issued, "bank", 2)],
  ])("refuses a caller with a certificate %s", async (_, credentials) => {
    const { transport, seen, address } = await server();
    const caller = makeTransport(0, { credentials: await credentials() });
    caller.transport.setAddresses(new Map([[1, address]]));
    await until(() => refusals(seen).includes("certificate") && refusals(caller.seen).includes("certificate"));
    expect(transport.sessionsOpen).toBe(0);
  });

  it("refuses a caller without TLS, and one without a certificate", async () => {
    const { transport, seen, address } = await server();
    const plain = connect(address.port, address.host);
    plain.on("error", () => undefined).resume();
    plain.write(helloFrom(0, 1, 0));
    await new Promise((resolve) => plain.once("close", resolve));
    const { ca } = await credentialsOf(issued, "bank", 0);
    const bare = connectTls({ ca, port: address.port, host: address.host, checkServerIdentity: () => undefined });
    bare.on("error", () => undefined).resume();
    await new Promise((resolve) => bare.once("close", resolve));
    await until(() => refusals(seen).length >= 2);
    expect(transport.sessionsOpen).toBe(0);
  });

  it("opens no session with a server that is a different member", async () => {
    const { address } = await server();
    const caller = makeTransport(0, { credentials: await credentialsOf(issued, "bank", 0) });
    caller.transport.setAddresses(new Map([[2, address]]));
    await until(() => refusals(caller.seen).length > 0);
    expect(caller.transport.sessionsOpen).toBe(0);
  });
});

const pemOf = (pem: Buffer): Uint8Array =>
  Buffer.from(pem.toString("latin1").replace(/-----[^-]+-----|\s/g, ""), "base64");
