// Replicas of different releases apply one log. So each rule and each number in this model is part of the log's meaning.
import { expect, it } from "vitest";
import { ensure, ensureEqual, forSeeds } from "../../../../test/support/for-seeds.ts";
import { SteppedNode } from "../../../../test/support/stepped-node.ts";
import { encode, stack } from "../../../model/index.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import { type CommandEnd, type CommandRun, commandsOf, type End, type Entry, type RunEnd } from "../entry.ts";
import { plainBytes } from "../plain-bytes.ts";
import type { StateMachine } from "../state-machine.ts";
import { idOffsetMin } from "../timeline.ts";
import type { Host } from "./host-options.ts";
import { machineHost } from "./machine-host.ts";
import type { SnapshotChunk } from "./service-snapshot.ts";

/** A command is the work that it reports, or an answer of some bytes. */
type Command = number | "keep alive" | "throw" | { readonly bytes: number };

/** Answers each command with its number among all effects. */
const machine: StateMachine<{ effects: number }, Command, number | Uint8Array> = {
  name: "effects",
  version: 2,
  init: () => ({ effects: 0 }),
  apply(state, command, { meter }) {
    state.effects++;
    if (command === "throw") throw new Error("it fails");
    if (meter !== undefined && typeof command === "number") meter.spent += command;
    return typeof command === "object" ? new Uint8Array(command.bytes) : state.effects;
  },
  isKeepAlive: (command) => command === "keep alive",
  query: (_state, query) => query,
  enable: (state) => void state.effects++,
  afterRestore: (state) => void state.effects++,
};

const limits = { expiryMs: 1_200, sessionsMax: 3, commandsMax: 4 };
const workPerMs = 16_384;

interface Session {
  readonly id: number;
  activeAtMs: number;
  doneBelow: number;
  readonly ends: Map<number, CommandEnd<unknown>>;
  /** When the work so far is paid for, and until when it costs a sixteenth. */
  paidAtMs: number;
  cheapUntilMs: number;
  keepsAlive: boolean;
  lastDeferred: number;
}

class Model {
  /** The least recently active first. */
  sessions: Session[] = [];
  readonly addresses = new Map<number, unknown>();
  effects = 0;
  timeMs = 0;
  idOffset: number | null = null;
  floor = 0;

  #isDeferred(session: Session, sequence: number, command: Command): boolean {
    const { doneBelow, ends, paidAtMs, lastDeferred } = session;
    session.keepsAlive ||= command === "keep alive";
    if (session.keepsAlive && sequence === doneBelow + limits.commandsMax - 1)
      session.cheapUntilMs = this.timeMs + 1_000;
    const hasGap = [...ends.keys()].filter((earlier) => earlier < sequence).length < sequence - doneBelow;
    return command !== "keep alive" && (paidAtMs > this.timeMs + 250 || (lastDeferred >= doneBelow && hasGap));
  }

  #execute(session: Session, sequence: number, command: Command): CommandEnd<unknown> {
    if (sequence < session.doneBelow) return { kind: "refused", why: "answer forgotten" };
    if (sequence - session.doneBelow >= limits.commandsMax) return { kind: "refused", why: "too many commands" };
    const isMetered = this.idOffset !== null;
    if (isMetered && this.#isDeferred(session, sequence, command)) {
      session.lastDeferred = Math.max(session.lastDeferred, sequence);
      return { kind: "refused", why: "overloaded" };
    }
    if (isMetered && typeof command === "number" && command > 8_192) {
      const costMs = Math.min(command / workPerMs, 1_000) / (this.timeMs < session.cheapUntilMs ? 16 : 1);
      session.paidAtMs = Math.max(session.paidAtMs, this.timeMs) + costMs;
    }
    this.effects++;
    session.ends.set(
      sequence,
      command === "throw" ? { kind: "machine failed" } : { kind: "answer", answer: this.effects },
    );
    return session.ends.get(sequence)!;
  }

  #run(run: CommandRun): RunEnd<unknown> {
    const refused = (why: "session expired" | "malformed") => ({
      ends: new Array(run.count).fill({ kind: "refused", why }),
      again: [],
    });
    const session = this.sessions.find(({ id }) => id === run.session);
    if (session === undefined) return refused("session expired");
    this.sessions = [...this.sessions.filter((other) => other !== session), session];
    session.activeAtMs = this.timeMs;
    session.doneBelow = Math.max(session.doneBelow, run.doneBelow);
    for (const sequence of session.ends.keys()) if (sequence < session.doneBelow) session.ends.delete(sequence);
    const commands = commandsOf<Command>(run);
    if (commands === null) return refused("malformed");
    const again = [...commands.keys()].filter((at) => session.ends.has(run.first + at));
    return {
      again,
      ends: commands.map((one, at) => session.ends.get(run.first + at) ?? this.#execute(session, run.first + at, one)),
    };
  }

  #open(index: number): End<unknown> {
    const { sessions, timeMs } = this;
    const silent = sessions.filter(({ activeAtMs }) => timeMs - activeAtMs > limits.expiryMs / 12).map(({ id }) => id);
    if (sessions.length === limits.sessionsMax) return { kind: "refused", why: "too many sessions", silent };
    let id = (this.idOffset ?? 0) + index;
    while (sessions.some((other) => other.id === id)) id++;
    const throttle = { paidAtMs: 0, cheapUntilMs: 0, keepsAlive: false, lastDeferred: -1 };
    sessions.push({ id, activeAtMs: timeMs, doneBelow: 0, ends: new Map(), ...throttle });
    return { kind: "opened", session: id };
  }

  apply(index: number, entry: Entry): End<unknown> {
    this.timeMs = Math.max(this.timeMs, entry.timeMs);
    this.sessions = this.sessions.filter(({ activeAtMs }) => this.timeMs - activeAtMs <= limits.expiryMs);
    if (entry.kind === "open") return this.#open(index);
    if (entry.kind === "execute") return { kind: "executed", runs: entry.runs.map((run) => this.#run(run)) };
    if (entry.kind === "close") this.sessions = this.sessions.filter(({ id }) => id !== entry.session);
    if (entry.kind === "enable") this.effects++;
    if (entry.kind === "address" && entry.address === null) this.addresses.delete(entry.member);
    else if (entry.kind === "address") this.addresses.set(entry.member, entry.address);
    if (entry.kind !== "epoch") return { kind: "done" };
    this.idOffset = entry.idOffset;
    if (entry.restore !== null && entry.restore.after >= this.floor) {
      this.floor = entry.restore.floor;
      this.sessions = this.sessions.filter(({ id }) => id >= idOffsetMin);
      this.effects++;
    }
    return { kind: "done" };
  }
}

/** A host, and the arguments of its last indication of each name. */
const hostOf = (hosted = machine, sessionLimits = limits) => {
  const last = new Map<string, unknown[]>();
  const upon = Object.fromEntries(
    ["applied", "addresses", "sliced", "hashNow"].map((name) => [name, (...args: unknown[]) => last.set(name, args)]),
  );
  const node = new SteppedNode(stack(machineHost(hosted, { limits: sessionLimits, hashEvery: 1_000 }), {}), { upon });
  node.machine.boot();
  const apply = (index: number, entry: Entry): End<unknown> => {
    node.request("apply", index, entry);
    return last.get("applied")![2] as End<unknown>;
  };
  const snapshot = (): [index: number, number: number, chunk: SnapshotChunk, isLast: boolean][] => {
    const chunks: ReturnType<typeof snapshot> = [];
    node.request("snapshot");
    while (chunks.at(-1)?.[3] !== true) {
      node.request("slice");
      ensure(chunks.push(last.get("sliced") as never) < 20, "a snapshot ends");
    }
    // The replica's timer may ask for a chunk of a snapshot that has ended.
    node.request("slice");
    return chunks;
  };
  return { node, last, apply, snapshot };
};

const works = [1, 8_192, 8_193, 250 * workPerMs, 250 * workPerMs, 350 * workPerMs, 2_000 * workPerMs];

const drawRun = (draw: Draw, { sessions }: Model): CommandRun => {
  const session = sessions[draw.below("session", sessions.length + Number(draw.chance("unknown", 0.1)))];
  const doneBelow = (session?.doneBelow ?? 0) + draw.pick("acknowledged", [0, 0, 0, 1, 2, 3, 5, -1]);
  const commands = Array.from({ length: draw.between("count", 1, 4) }, () =>
    draw.pick("command", [...works, 1, "keep alive", "throw"]),
  );
  const count = commands.length + Number(draw.chance("malformed", 0.03));
  return {
    session: session?.id ?? 0,
    doneBelow,
    first: doneBelow + draw.between("first", -1, 3),
    count,
    commands: encode(commands),
  };
};

const drawEntry = (draw: Draw, model: Model): Entry => {
  const timeMs = model.timeMs + draw.pick("time", [0, 0, 0, 0, 50, 50, 100, 100, 500, -50]);
  if (draw.chance("commands", 0.6))
    return { kind: "execute", timeMs, runs: [drawRun(draw, model), drawRun(draw, model)].slice(draw.below("runs", 2)) };
  const after = model.floor + draw.between("backup", -1, 1);
  const restore = draw.chance("restore", 0.5) ? { after, floor: after + 2 } : null;
  return draw.pick<Entry>("entry", [
    ...new Array<Entry>(4).fill({ kind: "open", timeMs }),
    { kind: "close", timeMs, session: model.sessions[0]?.id ?? 0 },
    { kind: "epoch", timeMs, idOffset: idOffsetMin + draw.below("offset", 9), restore },
    {
      kind: "address",
      timeMs,
      member: draw.below("member", 2),
      address: draw.pick("address", [null, { peer: "a", client: "b" }]),
    },
    draw.pick<Entry>("other entry", [
      { kind: "enable", timeMs, feature: "" },
      { kind: "pass", timeMs },
    ]),
  ]);
};

it("sessions, throttling, epochs and addresses follow their reference model, also after snapshots", () => {
  forSeeds(150, (draw) => {
    const model = new Model();
    let host = hostOf();
    for (let index = 1; index <= 80; index++) {
      const entry = drawEntry(draw, model);
      ensureEqual(host.apply(index, entry), model.apply(index, entry), `the end of entry ${index}`);
      if (draw.chance("snapshot", 0.05)) {
        const chunks = host.snapshot();
        host = hostOf();
        for (const chunk of chunks) host.node.request("restore", ...chunk);
      }
      const { data, sessions } = host.node.stateAt<Host>();
      const expected = model.sessions.map(({ id, ends, paidAtMs, keepsAlive }) => [
        id,
        [...ends],
        paidAtMs || (keepsAlive ? 0 : null),
      ]);
      ensureEqual(
        [...sessions].map(([id, { ends, throttle }]) => [id, [...ends], throttle?.emptyAtMs ?? null]),
        expected,
        "the sessions",
      );
      ensureEqual(
        [data, host.last.get("addresses")?.[0] ?? new Map()],
        [{ effects: model.effects }, model.addresses],
        "the state",
      );
    }
  });
});

it.each([
  [2_500, 0],
  [40, 100_000],
])("%i sessions with answers of %i bytes are split into bounded chunks", (count, bytes) => {
  const host = hostOf(machine, { ...limits, sessionsMax: count });
  for (let session = 1; session <= count; session++) host.apply(session, { kind: "open", timeMs: 0 });
  const runs = Array.from({ length: count }, (_, at) => ({
    session: at + 1,
    doneBelow: 0,
    first: 0,
    count: 1,
    commands: encode([{ bytes }]),
  }));
  host.apply(count + 1, { kind: "execute", timeMs: 0, runs });
  const tables = host.snapshot().flatMap(([, , chunk]) => (chunk.kind === "sessions" ? [[...chunk.sessions]] : []));
  expect(tables.flat().length).toBe(count);
  for (const table of tables)
    ensure(table.length <= 500 && plainBytes(table) < 1_048_576 + 2 * bytes, "a chunk is bounded");
  const refused = host.apply(count + 2, { kind: "open", timeMs: 200 });
  expect(refused).toHaveProperty("silent.length", Math.min(count, 1_024));
});

it.each([
  [{ name: "other" }, false],
  [{ version: 1 }, false],
  [{ version: 3 }, true],
])(
  "a snapshot is restored only by the same state machine, in the same or a newer version (%o)",
  (change, isRestored) => {
    const [header] = hostOf().snapshot();
    const restore = () => hostOf({ ...machine, ...change }).node.request("restore", ...header!);
    if (isRestored) restore();
    else expect(restore).toThrow("start it with the program that the other replicas run");
  },
);

it("the state is hashed once for each index, however often the status is requested", () => {
  let hashes = 0;
  const { node, last, apply } = hostOf({ ...machine, hash: () => ++hashes });
  for (const index of [1, 2]) {
    apply(index, { kind: "pass", timeMs: 0 });
    for (let request = 0; request < 3; request++) node.request("askHash");
    expect(last.get("hashNow")).toEqual([index, { hash: index, fault: null }, null]);
  }
});
