import {
  assert,
  type Message as Carried,
  ChannelTable,
  type EventId,
  type NodeId,
  network,
  type Output,
  programOf,
  type SystemModel,
  stack,
  type Trace,
  type TraceEvent,
  type TraceHeader,
  type TraceKind,
  traceFormat,
  traceVersion,
} from "../../../../model/index.ts";
import type { DiskLoss } from "../../../../model/runtime/disk-loss.ts";
import type { Configuration } from "../../../../service/consensus/raft/configuration.ts";
import type { RaftOptions } from "../../../../service/consensus/raft/raft-options.ts";
import type { Role } from "../../../../service/consensus/raft/replicated-log.ts";
import { type AnyProperty, at } from "../../../../tools/checkers/index.ts";
import { Recorder, type Violation } from "../../../../tools/simulator/index.ts";
import { oneVote, raftProperties } from "../../../textbook/consensus/raft/invariants/figure-3.properties.ts";
import { raftInvariants } from "../../../textbook/consensus/raft/invariants/log-safety.properties.ts";
import type { Fault } from "../faulty-servers.ts";
import { membershipInvariants } from "../invariants/membership.ts";
import { keepsAcknowledged } from "../invariants/repair.ts";
import { changedRaft } from "../scenarios/cluster.ts";
import { ScriptedServer } from "./scripted-server.ts";
import { type SessionNotice, scriptedSessions } from "./scripted-sessions.ts";
import { doubtText, type Message, membersText, messageText, nameOf, roleText } from "./transcript-text.ts";

/** A message in transit. */
export interface Flight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly sent: EventId;
}

/** A request to a server. `label` names it in the transcript. */
export interface ScriptedRequest {
  readonly name: "propose" | "read" | "changeMembers" | "transferLeadership";
  readonly argument: unknown;
  readonly label: string;
}

/**
 * What a server has reported since it last started: the commands it applied, the requests it refused, and the reads it
 * answered.
 */
interface Indications {
  applied: string[];
  readonly refused: string[];
  readonly answered: string[];
}

const model: SystemModel = { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" };
const channel = "raft";
const roundsMax = 10_000;

/** These invariants assume that no disk loses a durable write. */
const needWholeDisks: readonly string[] = ["CommittedOnQuorum", "ElectableIsComplete"];

/**
 * The properties that are checked in every script: the five from figure 3 of the Raft paper, "one vote per term", and
 * further invariants of the log and the membership.
 */
const safety = (repairs: boolean): readonly AnyProperty[] => [
  ...raftProperties(""),
  at("sessions", oneVote("")),
  ...raftInvariants("").filter(({ id }) => !(repairs && needWholeDisks.includes(id))),
  ...(repairs ? [keepsAcknowledged("")] : []),
  ...membershipInvariants(""),
];

const link = (from: NodeId, to: NodeId): string => `${from}>${to}`;

/**
 * A cluster of real Raft servers that a script controls. The script chooses every timeout, message delivery, message
 * loss, crash and disk stall. After each of these events, only the affected server runs, until it has nothing left to
 * do. The cluster records each step in a trace and checks Raft's safety properties after it.
 */
export class ScriptedCluster {
  readonly servers: readonly ScriptedServer[];
  /** New lines for the transcript, such as `s1: leads in term 1`. The caller removes the lines that it has read. */
  readonly lines: string[] = [];
  /** Messages in transit, oldest first. */
  readonly flights: Flight[] = [];
  /** The number of the script line that is running. The trace uses this number as the timestamp of events. */
  lineNumber = 0;
  /** The time that every server's clock shows. It advances only when the script says `N ms pass`. */
  clockMs = 0;
  readonly #recorder: Recorder;
  readonly #channels = new ChannelTable();
  readonly #cut = new Set<string>();
  readonly #seen: Indications[] = [];
  readonly #labels = new Map<number, string>();
  readonly #repairs: boolean;
  #requests = 0;
  #sessions = 1_000;
  #cause: EventId = 0;

  constructor(n: number, options: RaftOptions<string>, fault?: Fault) {
    const nodes = Array.from({ length: n }, (_, node) => node);
    const names = nodes.map(nameOf);
    this.#repairs = (options.repairs ?? null) !== null;
    this.#recorder = new Recorder(
      safety(this.#repairs),
      { nodes, model, parameters: {} },
      { trace: true, cover: "outside", names },
    );
    const changes = { ...options.rules, ...(fault === undefined ? {} : { fault }) };
    const one = stack(changedRaft<string, readonly string[]>(options, changes), {
      sessions: stack(scriptedSessions<Message>(), { links: network(channel) }),
    });
    const program = programOf(one, this.#channels);
    this.servers = nodes.map(
      (id) =>
        new ScriptedServer(id, program, nodes, {
          onOutput: (server, output) => this.#onOutput(server, output),
          observe: (server, kind, path, name, args) => this.#observe(server, kind, path, name, args),
          note: (server, path, name, detail) => this.#record("note", server, { path, name, data: detail }),
          clockMs: () => this.clockMs,
        }),
    );
    for (const server of this.servers) {
      this.#seen.push({ applied: [], refused: [], answered: [] });
      this.#boot(server, "boot");
    }
  }

  /** The violations so far. */
  get violations(): readonly Violation[] {
    return this.#recorder.violations;
  }

  /** How often each property was checked. */
  get exercised(): ReadonlyMap<string, number> {
    return this.#recorder.exercised();
  }

  seen(server: NodeId): Readonly<Indications> {
    return this.#seen[server]!;
  }

  /** The trace of the run so far. */
  trace(scenario: string, code: string): Trace {
    const nodes = this.servers.map(({ id, name }) => ({ id, name }));
    const header = {
      format: traceFormat,
      version: traceVersion,
      scenario,
      model,
      parameters: {},
      seed: 0,
      code,
      nodes,
    };
    return { header: header as TraceHeader, events: this.#recorder.trace! };
  }

  /** Sends a server several requests as one batch. */
  request(node: NodeId, requests: readonly ScriptedRequest[]): void {
    const server = this.#running(node);
    for (const { name, argument, label } of requests) {
      const id = ++this.#requests;
      this.#labels.set(id, label);
      const args = argument === undefined ? [id] : [id, argument];
      const event = this.#record("call", server, { name, data: args });
      this.#notifyProperties(server, "request", event, "", name, args);
      this.#step(server, event, () => server.machine.request(name, args));
    }
    this.#runUntilIdle(server);
  }

  /** Makes a server save a snapshot. The snapshot lists the commands that the server has applied, one per chunk. */
  saveSnapshot(node: NodeId): void {
    const server = this.#running(node);
    const { applied } = this.#seen[node]!;
    const chunks = applied.length === 0 ? [[]] : applied.map((command) => [command]);
    for (const [number, chunk] of chunks.entries()) {
      const args = [server.state.lastApplied, number, chunk, number === chunks.length - 1];
      const event = this.#record("call", server, { name: "saveSnapshot", data: args });
      this.#step(server, event, () => server.machine.request("saveSnapshot", args));
    }
    this.#runUntilIdle(server);
  }

  /** Makes a server's timer expire now. Throws if that timer is not running. */
  fire(node: NodeId, timer: string): void {
    const server = this.#running(node);
    const box = server.timer(timer);
    box.armed = false;
    server.dueAtOnce.delete(box);
    const event = this.#record("timer", server, { path: "", name: timer, cause: box.event });
    this.#step(server, event, () => server.machine.fire(box));
    this.#runUntilIdle(server);
  }

  /** Delivers a message, or loses it if its receiver is down. */
  deliver(flight: Flight): void {
    const server = this.servers[flight.to]!;
    if (!server.up) return this.lose(flight);
    this.#removeFlight(flight);
    const { from, message, sent } = flight;
    this.#addLine(`${nameOf(from)} -> ${server.name}  ${messageText(message)}`);
    const event = this.#record("deliver", server, { peer: from, path: channel, data: message, cause: sent });
    this.#step(server, event, () => server.machine.deliver(this.#envelope(from, server.id, message)));
    this.#runUntilIdle(server);
  }

  lose(flight: Flight): void {
    this.#removeFlight(flight);
    this.#lost(flight);
  }

  /**
   * Partitions `some` from `others`: all messages that they send each other from now on are lost. Messages that are
   * already in transit can still be delivered.
   */
  cut(some: readonly NodeId[], others: readonly NodeId[]): void {
    for (const one of some)
      for (const other of others) if (one !== other) this.#cut.add(link(one, other)).add(link(other, one));
  }

  /** Heals all partitions. */
  heal(): void {
    this.#cut.clear();
  }

  /**
   * Simulates a dropped connection between two servers. The messages in transit between them are lost, and they
   * reconnect at once, even if they were partitioned.
   */
  endSession(one: NodeId, other: NodeId): void {
    for (const flight of this.flights.filter(({ from, to }) => [from, to].every((end) => end === one || end === other)))
      this.lose(flight);
    this.cut([one], [other]);
    this.#notify(one, other, { kind: "session ended", session: ++this.#sessions });
    this.#notify(other, one, { kind: "session ended", session: this.#sessions });
    this.#cut.delete(link(one, other));
    this.#cut.delete(link(other, one));
    this.#notify(one, other, { kind: "session opened", session: ++this.#sessions });
    this.#notify(other, one, { kind: "session opened", session: this.#sessions });
  }

  /** Crashes a server, which loses the writes that are not durable. */
  crash(node: NodeId): void {
    const server = this.#running(node);
    server.crash();
    this.#recordLifecycle(server, "crash");
    this.#seen[node] = { applied: [], refused: [], answered: [] };
  }

  /** Restarts a server from its disk. */
  recover(node: NodeId): void {
    const server = this.servers[node]!;
    assert(!server.up, `${server.name} is up`);
    server.recover();
    this.#boot(server, "recover");
  }

  /** Makes the disk of a crashed server lose its last durable writes. `loss` is what its next start will know of that. */
  loseWrites(node: NodeId, count: number, loss: DiskLoss): void {
    const server = this.servers[node];
    assert(server?.up === false, `${nameOf(node)} is up or does not exist`);
    assert(this.#repairs, "a script that loses writes needs the option `repairs`");
    server.disk.lose(count, loss);
    this.#record("fault", server, { name: "damaged-disk", data: count });
  }

  /** Stalls or resumes a server's disk. */
  setStalled(node: NodeId, isStalled: boolean): void {
    const server = this.#running(node);
    server.disk.isStalled = isStalled;
    this.#runUntilIdle(server);
  }

  /** Makes the oldest pending write of a stalled disk durable. */
  syncOne(node: NodeId): void {
    const server = this.#running(node);
    assert(server.disk.pending > 0, `the disk of ${server.name} has nothing to write`);
    this.#sync(server, 1);
    this.#runUntilIdle(server);
  }

  #running(node: NodeId): ScriptedServer {
    const server = this.servers[node];
    assert(server?.up === true, `${nameOf(node)} is down or does not exist`);
    return server;
  }

  #boot(server: ScriptedServer, kind: "boot" | "recover"): void {
    this.#step(server, this.#recordLifecycle(server, kind), () => server.machine.boot());
    this.#runUntilIdle(server);
  }

  #step(server: ScriptedServer, cause: EventId, run: () => void): void {
    this.#cause = cause;
    run();
    const seen = (node: NodeId) => (this.servers[node]!.up ? this.servers[node]! : undefined);
    this.#recorder.inspect({
      state: (node, path) => seen(node)?.machine.at(path)?.state,
      record: (node, path, name) => this.servers[node]!.disk.seen.get(path)?.records.get(name),
      log: (node, path, name) => this.servers[node]!.disk.seen.get(path)?.logs.get(name),
      durableLog: (node, path, name) => this.servers[node]!.disk.durable.get(path)?.logs.get(name),
      node: server.id,
      event: cause,
      at: this.lineNumber,
    });
  }

  /**
   * Runs a server until it has nothing left to do. In order of priority, the server handles completed writes, finishes
   * its current batch of input, syncs its disk (unless the disk is stalled), and fires timers with a delay of 0.
   */
  #runUntilIdle(server: ScriptedServer): void {
    for (let rounds = 0; rounds < roundsMax; rounds++) {
      const [due] = server.dueAtOnce;
      const notice = server.notices.shift();
      if (notice !== undefined) {
        const event = this.#record("durable", server, { name: notice.name, data: notice.args });
        this.#step(server, event, () => server.machine.durable(notice.instance, notice.name, notice.args));
      } else if (server.wantsSettled) {
        server.wantsSettled = false;
        this.#step(server, this.#record("settled", server, { name: "" }), () => server.machine.settle());
      } else if (!server.disk.isStalled && server.disk.pending > 0) this.#sync(server, server.disk.pending);
      else if (due !== undefined) this.fire(server.id, due.name);
      else return;
    }
    throw new Error(`${server.name} never becomes idle`);
  }

  #sync(server: ScriptedServer, count: number): void {
    const position = server.disk.sync(count);
    this.#cause = this.#record("disk", server, { name: "sync", data: position });
    server.gate.advance(position);
  }

  #onOutput(server: ScriptedServer, output: Output): void {
    if (output.kind === "durable") server.notices.push(output);
    else if (output.kind === "message") this.#send(server, output);
    else this.#onIndication(server, output.name, output.args);
  }

  #send(server: ScriptedServer, { to, body }: Carried): void {
    const message = body as Message;
    const sent = this.#record("send", server, { peer: to, path: channel, data: message, cause: this.#cause });
    const flight = { from: server.id, to, message, sent };
    if (this.#cut.has(link(server.id, to))) this.#lost(flight);
    else this.flights.push(flight);
  }

  #removeFlight(flight: Flight): void {
    const at = this.flights.indexOf(flight);
    assert(at >= 0, "the message is not in transit");
    this.flights.splice(at, 1);
  }

  #lost({ from, to, message, sent }: Flight): void {
    this.#addLine(`${nameOf(from)} -x ${nameOf(to)}  ${messageText(message)}`);
    this.#record("drop", this.servers[to]!, { peer: from, path: channel, name: "lost", data: message, cause: sent });
  }

  #notify(from: NodeId, to: NodeId, notice: SessionNotice): void {
    const server = this.servers[to]!;
    if (!server.up) return;
    const event = this.#record("fault", server, { name: notice.kind, peer: from, data: notice.session });
    this.#step(server, event, () => server.machine.deliver(this.#envelope(from, to, notice)));
    this.#runUntilIdle(server);
  }

  #envelope(from: NodeId, to: NodeId, body: unknown): Carried {
    const number = this.#channels.numberOf(channel);
    return { kind: "message", from, to, channel: number, keys: null, body, due: 0, order: 0, event: 0 };
  }

  /**
   * Handles an event that Raft reports to its application, such as a committed entry. Adds it to the trace and to the
   * transcript.
   */
  #onIndication(server: ScriptedServer, name: string, args: readonly unknown[]): void {
    const event = this.#record("answer", server, { name, data: args, cause: this.#cause });
    this.#notifyProperties(server, "indication", event, "", name, args);
    const [first, second, third] = args as readonly [number, number, unknown];
    const seen = this.#seen[server.id]!;
    const label = this.#labels.get(first) ?? "";
    if (name === "leadership") {
      const [role, currentTerm, leader] = args as readonly [Role, number, NodeId | null];
      this.#addLine(`${server.name}: ${roleText({ role, currentTerm, leader })}`);
    } else if (name === "membership")
      this.#addLine(`${server.name}: members ${membersText(args[0] as Configuration)}, by ${second}`);
    else if (name === "committed") {
      if (third !== null) seen.applied.push(third as string);
      this.#extendLine(`${server.name}: commits `, `${first}/${second} ${third === null ? "-" : String(third)}`);
    } else if (name === "appended") this.#extendLine(`${server.name}: appends `, `${second}/${String(third)} ${label}`);
    else if (name === "refused") {
      seen.refused.push(`${label}: ${String(second)}`);
      this.#addLine(`${server.name}: refuses ${label}: ${String(second)}`);
    } else if (name === "readReady") {
      seen.answered.push(label);
      this.#addLine(`${server.name}: answers ${label} at ${second}`);
    } else if (name === "restored") {
      if (second === 0) seen.applied = [];
      seen.applied.push(...(third as readonly string[]));
      this.#addLine(`${server.name}: restores chunk ${second + 1} of snapshot ${first}`);
    } else if (name === "snapshotSaved") this.#addLine(`${server.name}: has saved a snapshot of ${first}`);
    else if (name === "repairing") this.#addLine(`${server.name}: ${doubtText(server.state.doubt)}`);
    else if (name === "entriesLost") this.#addLine(`${server.name}: learns that ${nameOf(first)} has lost entries`);
    else if (name === "membersChanged") this.#addLine(`${server.name}: ${label}: done at ${second}`);
  }

  #observe(
    server: ScriptedServer,
    kind: "request" | "indication",
    path: string,
    name: string,
    args: readonly unknown[],
  ) {
    if (path === "") return;
    const event = this.#record(kind, server, { path, name, data: args, cause: this.#cause });
    this.#notifyProperties(server, kind, event, path, name, args);
  }

  #recordLifecycle(server: ScriptedServer, kind: "boot" | "crash" | "recover"): EventId {
    const event = this.#record(kind, server, { name: server.name });
    this.#notifyProperties(server, kind, event, "", "", []);
    return event;
  }

  #addLine(line: string): void {
    this.lines.push(line);
  }

  /**
   * Adds `head + rest` to the transcript. If the last line already starts with `head`, appends only `rest` to that
   * line.
   */
  #extendLine(head: string, rest: string): void {
    const last = this.lines.at(-1);
    if (last?.startsWith(head) === true) this.lines[this.lines.length - 1] = `${last}, ${rest}`;
    else this.lines.push(head + rest);
  }

  #record(
    kind: TraceKind,
    { id: node, incarnation }: ScriptedServer,
    more: Pick<TraceEvent, "peer" | "path" | "name" | "data" | "cause">,
  ): EventId {
    const at = this.lineNumber;
    const id = this.#recorder.event(kind, node, at, more.peer ?? 0, more.name ?? "", more.data);
    const clocks = { at, monotonic: this.clockMs, wall: this.clockMs };
    this.#recorder.keep({ id, kind, node, incarnation, ...clocks, ...more });
    return id;
  }

  #notifyProperties(
    { id: node, incarnation }: ScriptedServer,
    kind: "request" | "indication" | "boot" | "crash" | "recover",
    event: EventId,
    path: string,
    name: string,
    args: readonly unknown[],
  ): void {
    const clocks = { at: this.lineNumber, monotonic: this.clockMs, wall: this.clockMs };
    this.#recorder.observe({ kind, event, node, incarnation, ...clocks, path, name, args });
  }
}
