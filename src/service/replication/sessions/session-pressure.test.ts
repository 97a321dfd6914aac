import { describe, expect, it } from "vitest";
import { logOfOne } from "../../../../test/support/log-of-one.ts";
import { encodeCompact, type NodeHost, NodeMachine, OutputGate, programOf, stack } from "../../../model/index.ts";
import { keyValueMachine } from "../../store/kv/key-value-machine.ts";
import type { Entry } from "../entry.ts";
import { replicatedService } from "../replicated-service.ts";
import type { ToClient } from "../service-messages.ts";
import { idOffsetMin } from "../timeline.ts";

/** A session is named after its entry, and the epoch is the first entry. */
const sessionOf = (token: number): number => idOffsetMin + 1 + token;

type Box = Parameters<NodeHost["arm"]>[0];

/** A single leader with room for three sessions, which expire after a minute. */
const leader = () => {
  const log: Entry[] = [];
  const said: ToClient<unknown, unknown>[] = [];
  const gate = new OutputGate((output) => {
    if (output.kind === "answer" && output.name === "reply") said.push(output.args[1] as ToClient<unknown, unknown>);
  });
  let counting: Box | null = null;
  const nothing = (): undefined => undefined;
  const arm = (box: Box): void => {
    counting = box;
  };
  const zero = (): number => 0;
  const host = { write: nothing, arm, disarm: nothing, wantSettled: nothing, clock: zero, random: zero, mark: nothing };
  const service = replicatedService(keyValueMachine(), { limits: { sessionsMax: 3, expiryMs: 60_000 } });
  const own = stack(
    logOfOne((entry) => log.push(entry)),
    {},
  );
  const machine = new NodeMachine(programOf(service.replica(own)), host as unknown as NodeHost, {
    self: 0,
    nodes: [0],
    incarnation: 0,
    disk: new Map(),
    gate,
    freeze: false,
  });
  machine.boot();
  return {
    log,
    /** Requests a session, and returns the reply. */
    open: (token: number): ToClient<unknown, unknown> | undefined => {
      machine.request("receive", [token, { kind: "open", token }]);
      machine.settle();
      return said.pop();
    },
    /** Sends a command, which waits for the next batch. */
    queue: (session: number): void => {
      const run = { session, doneBelow: 0, first: 1, count: 1, commands: encodeCompact([null], "commands") };
      machine.request("receive", [0, { kind: "execute", run }]);
    },
    /** Advances the service time. The leader counts it in steps of 100 ms. */
    pass: (seconds: number): void => {
      for (let step = 0; step < 10 * seconds; step++) machine.fire(counting!);
    },
  };
};

describe("a full session table", () => {
  it("a full session table evicts the longest idle session through a log entry", () => {
    const { open, pass, log } = leader();
    for (const token of [1, 2, 3]) expect(open(token)).toMatchObject({ kind: "opened", session: sessionOf(token) });
    pass(6);
    log.length = 0;
    expect([open(4), open(5)]).toMatchObject([{ kind: "opened" }, { kind: "opened" }]);
    const opened = { kind: "open" };
    const ended = (token: number) => ({ kind: "close", session: sessionOf(token) });
    expect(log).toMatchObject([opened, ended(1), opened, opened, ended(2), opened]);
  });

  it("a full session table keeps an idle session whose next command has arrived", () => {
    const { open, queue, pass, log } = leader();
    for (const token of [1, 2, 3]) open(token);
    pass(6);
    queue(sessionOf(1));
    open(4);
    expect(log.filter(({ kind }) => kind === "close")).toMatchObject([{ session: sessionOf(2) }]);
  });

  it("a full session table rejects a new client if all sessions are active", () => {
    const { open, pass } = leader();
    for (const token of [1, 2, 3]) open(token);
    pass(4);
    expect(open(4)).toEqual({ kind: "open refused", token: 4, why: "too many sessions", leader: null });
  });
});
