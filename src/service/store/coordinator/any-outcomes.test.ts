import { it } from "vitest";
import { ensure, ensureEqual, forSeeds, takeAction } from "../../../../test/support/for-seeds.ts";
import { type Indicate, SteppedNode, stubPort } from "../../../../test/support/stepped-node.ts";
import { stack } from "../../../model/index.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import { coordinationFeature } from "../../replication/entry.ts";
import type { StoreCommand, StoreQuery } from "../index.ts";
import { storeMachine } from "../kv/key-value-machine.ts";
import { coordinator } from "./coordinator.ts";
import type { Ending, Grant, LockRequest } from "./coordinator-port.ts";
import type { CoordinatorState } from "./coordinator-state.ts";
import { holderRequest } from "./locks.ts";

const ttlMs = 1_000;
const trustedMs = 990;
const prefix = "_locks/a/";
const machine = storeMachine();

/** A call to the store, and the claim that made it. */
interface Call {
  readonly id: number | undefined;
  readonly request: StoreCommand | StoreQuery;
  readonly isCommand: boolean;
  readonly sentMs: number;
}

interface Claim {
  readonly lock: LockRequest | null;
  lease: number;
  /** Until when the client may rely on its lease, or waits for its revocation. */
  untilMs: number;
  isAcquired: boolean;
  isReleased: boolean;
}

/** A coordinator on a real store, whose calls the test delays and fails. The process may pause, with late timers. */
class Run {
  readonly node: SteppedNode;
  readonly state = machine.init();
  readonly calls = new Map<number, Call>();
  readonly claims = new Map<number, Claim>();
  /** The indications of this step. */
  #told: unknown[] = [];
  lastId = 0;

  constructor() {
    machine.enable!(this.state, coordinationFeature);
    const record = (isCommand: boolean) => (_: Indicate, call: number, request: Call["request"]) =>
      this.calls.set(call, { id: this.s.calls.get(call)?.id, request, isCommand, sentMs: this.nowMs });
    const cancel = (indicate: Indicate, call: number): void => {
      indicate(this.calls.get(call)!.isCommand ? "outcome" : "result", call, { kind: "failed", why: "cancelled" });
      this.calls.delete(call);
    };
    const upon = {
      renewed: (id: number, lease: number, untilMs: number) => {
        const claim = this.claims.get(id)!;
        ensureEqual([lease, untilMs], [claim.lease, claim.untilMs], "a renewal");
        this.#told.push("renewed");
      },
      acquired: (id: number, grant: Grant) => this.#onAcquired(this.claims.get(id)!, grant),
      ended: (id: number, ending: Ending) => {
        ensure(this.claims.delete(id), "a claim ends once");
        this.#told.push("why" in ending ? ending.why : ending.kind);
      },
    };
    const store = stubPort<never>({ execute: record(true), query: record(false), follow: record(false), cancel });
    this.node = new SteppedNode(stack(coordinator(), { store }), { upon });
    this.node.machine.boot();
  }

  get s(): CoordinatorState {
    return this.node.stateAt<CoordinatorState>();
  }

  get nowMs(): number {
    return this.node.clock.nowMs;
  }

  /** A waiter whose key was deleted learns of that only when its predecessor leaves. */
  isInStore({ lock, lease }: Claim): boolean {
    const result = machine.query(this.state, { key: `${prefix}${lease}` });
    return lock === null || (result.kind === "done" && result.response.count === 1);
  }

  #onAcquired(claim: Claim, { lease, key, token }: Grant): void {
    const result = machine.query(this.state, holderRequest(prefix));
    const holder = result.kind === "done" ? result.response.entries[0] : undefined;
    ensure(
      !claim.isAcquired && !claim.isReleased && this.nowMs < claim.untilMs,
      "a claim is acquired once, with a valid lease",
    );
    const expected = claim.lock === null ? ["", 0] : [holder?.key, holder?.createRevision];
    ensureEqual([lease, key, token], [claim.lease, ...expected], "a grant");
    claim.isAcquired = true;
    this.#told.push("acquired");
  }

  #step(act: () => unknown, expected: readonly string[]): void {
    this.#told = [];
    const before = [...this.claims.values()].filter(({ lease, isReleased }) => lease !== 0 && !isReleased);
    act();
    ensureEqual(this.#told, expected, "the indications");
    const revoked = [...this.calls.values()].flatMap(({ request }) =>
      "kind" in request && request.kind === "revoke" ? request.lease : [],
    );
    const callers = [...this.calls.values()].map(({ id }) => id);
    for (const id of this.claims.keys())
      ensure(
        callers.filter((caller) => caller === id).length <= 2,
        "a claim has one call for its lease and one for its lock",
      );
    // Otherwise enough held leases would block every further claim.
    for (const id of [...this.s.joining, ...this.s.backlog])
      ensure(this.claims.get(id)?.isAcquired === false, "only a pending claim counts against the limit of joining");
    ensure(!revoked.includes(0), "only a granted lease is revoked");
    for (const claim of before)
      ensure(
        revoked.includes(claim.lease) || [...this.claims.values()].includes(claim),
        "an ended claim revokes its lease",
      );
  }

  acquire(lock: LockRequest | null, isValid: boolean): void {
    const id = ++this.lastId;
    this.claims.set(id, { lock, lease: 0, untilMs: Number.POSITIVE_INFINITY, isAcquired: false, isReleased: false });
    this.#step(() => this.node.request("acquire", id, isValid ? ttlMs : 1, lock), []);
  }

  /** The claim may have ended, or be unknown. */
  release(id: number): void {
    const claim = this.claims.get(id);
    if (claim?.isReleased === false) Object.assign(claim, { isReleased: true, untilMs: this.nowMs + ttlMs });
    this.#step(() => this.node.request("release", id), claim?.lease === 0 ? ["released"] : []);
  }

  apply(command: StoreCommand) {
    machine.passTime!(this.state, this.nowMs);
    return machine.apply(this.state, command, { index: 0, place: 0, timeMs: this.nowMs });
  }

  #take(number: number): Call & { readonly claim: Claim | undefined } {
    const call = this.calls.get(number)!;
    this.calls.delete(number);
    return { ...call, claim: this.claims.get(call.id ?? 0) };
  }

  fail(number: number, why: string, happens: boolean): void {
    const { request, isCommand, claim } = this.#take(number);
    if (isCommand && happens) this.apply(request as StoreCommand);
    const isTrying = claim?.lock?.waits === false && "kind" in request && request.kind === "transaction";
    const isFinal = isCommand && (claim?.lease === 0 || why === "too large" || (why === "disk full" && isTrying));
    const expected = claim === undefined ? [] : claim.isReleased ? ["released"] : isFinal ? [why] : [];
    this.#step(
      () => this.node.indicate("store", isCommand ? "outcome" : "result", number, { kind: "failed", why }),
      expected,
    );
  }

  #afterRenewal(claim: Claim, lease: number, sentMs: number): string[] {
    const isLate = this.nowMs >= (claim.isAcquired ? claim.untilMs : sentMs + trustedMs);
    const isFirst = claim.lease === 0;
    Object.assign(claim, { lease, untilMs: sentMs + trustedMs });
    return isLate ? ["lost"] : isFirst && claim.lock === null ? ["renewed", "acquired"] : ["renewed"];
  }

  #afterReading(claim: Claim, keys: readonly string[]): string[] {
    if (keys[0] !== `${prefix}${claim.lease}`) return ["lost"];
    if (keys.length > 1) return claim.lock!.waits ? [] : ["taken"];
    return claim.isAcquired ? [] : this.nowMs < claim.untilMs ? ["acquired"] : ["lost"];
  }

  answer(number: number): void {
    const { request, isCommand, claim, sentMs } = this.#take(number);
    if (!isCommand) {
      const result = machine.query(this.state, request as StoreQuery);
      const keys = result.kind === "done" ? result.response.entries.map(({ key }) => key) : null;
      const expected = keys === null ? [] : this.#afterReading(claim!, keys);
      return this.#step(() => this.node.indicate("store", "result", number, { kind: "answer", result }), expected);
    }
    const answer = this.apply(request as StoreCommand);
    let expected: string[] = [];
    if (claim?.isReleased) expected = ["released"];
    else if (claim !== undefined && answer.kind === "lease") expected = this.#afterRenewal(claim, answer.lease, sentMs);
    else if (claim !== undefined && answer.kind === "refused")
      expected = [answer.why === "lease ended" ? "lost" : answer.why];
    this.#step(() => this.node.indicate("store", "outcome", number, { kind: "answer", answer }), expected);
  }

  /** Fires the timers of the next milliseconds. */
  pass(durationMs: number): void {
    const { node } = this;
    const untilMs = this.nowMs + durationMs;
    while (node.dueMs <= untilMs) {
      const [box] = [...node.timers].find(([, { dueMs }]) => dueMs === node.dueMs)!;
      const claim = box.name === "expire" ? this.claims.get(box.args[0] as number) : undefined;
      if (box.name === "expire") ensureEqual(node.dueMs, claim?.untilMs, "the time of an expiry");
      this.#step(() => node.fireNext(untilMs), claim === undefined ? [] : [claim.isReleased ? "released" : "lost"]);
    }
    node.clock.nowMs = untilMs;
    for (const claim of this.claims.values()) ensure(claim.untilMs > untilMs, "a claim ends with its lease");
  }

  /** Answers all calls, as a healthy store does, for some time. It holds polls that have no events. */
  serve(durationMs: number): void {
    const isHeld = ({ request }: Call): boolean =>
      "kind" in request && request.kind === "changes" && machine.polling!.isEmpty(machine.query(this.state, request));
    for (let passedMs = 0; passedMs < durationMs; passedMs += 100) {
      let answers = 0;
      for (const [number, call] of this.calls) {
        ensure(++answers < 500, "a client falls silent until something changes");
        if (!isHeld(call)) this.answer(number);
      }
      machine.passTime!(this.state, this.nowMs);
      this.pass(100);
    }
  }
}

const disturb = (run: Run, draw: Draw): void => {
  const withCall = (act: (call: number) => void) => () => {
    if (run.calls.size > 0) act(draw.pick("call", [...run.calls.keys()]));
  };
  const lock = () => (draw.chance("lock", 0.8) ? { prefix, value: "", waits: draw.chance("waits", 0.7) } : null);
  const pause = (): void => {
    const deadlines = [...run.claims.values()].map(({ untilMs }) => untilMs).filter(Number.isFinite);
    run.node.clock.nowMs = Math.max(run.nowMs, draw.pick("pause", [run.nowMs + trustedMs, ...deadlines]));
  };
  const interfere = (): void => {
    const lease = draw.pick("lease", [1, ...[...run.claims.values()].map((claim) => claim.lease || 1)]);
    run.apply(
      draw.pick<StoreCommand>("command", [
        { kind: "revoke", lease },
        { kind: "delete", key: `${prefix}${lease}` },
      ]),
    );
  };
  const actions = [
    [4, () => run.claims.size < 4 && run.acquire(lock(), draw.chance("valid", 0.9))],
    [40, withCall((call) => run.answer(call))],
    [
      5,
      withCall((call) =>
        run.fail(call, draw.pick("why", ["timeout", "disk full", "too large"]), draw.chance("happens", 0.3)),
      ),
    ],
    [8, () => run.pass(draw.pick("time", [0, 50, 250]))],
    [2, () => run.release(run.lastId - draw.below("age", 4))],
    [1, pause],
    [1, interfere],
  ] as const;
  for (let step = 0; step < 150; step++) takeAction(draw, actions);
};

it("whatever becomes of its calls, a client reports its leases and locks truthfully, and leaves nothing behind", () => {
  forSeeds(80, (draw) => {
    const run = new Run();
    disturb(run, draw);
    run.serve(2 * ttlMs);
    // In a healthy store, the remaining claims last, and the waiters get the lock in turn.
    while (run.claims.size > 0) {
      const [id] = [...run.claims].find(([, { isAcquired }]) => isAcquired) ?? [];
      const others = [...run.claims].filter(([other, claim]) => other !== id && run.isInStore(claim));
      ensure(id !== undefined, "a free lock is acquired");
      run.release(id!);
      run.serve(300);
      ensure(
        others.every(([other]) => run.claims.has(other)),
        "the other claims last",
      );
    }
    const { claims, joining, backlog, calls, callsOf } = run.s;
    const tables = [claims, joining, backlog, calls, callsOf, run.calls, run.node.timers];
    ensureEqual(
      tables.map(({ size }) => size),
      [0, 0, 0, 0, 0, 0, 0],
      "what is left in the end",
    );
  });
});

it("if the disks fill up after the grant, a claim that must not wait fails, and a waiter keeps trying", () => {
  for (const waits of [false, true]) {
    const run = new Run();
    run.acquire({ prefix, value: "", waits }, true);
    run.answer([...run.calls.keys()][0]!);
    run.fail([...run.calls.keys()][0]!, "disk full", false);
    ensureEqual(run.claims.size, waits ? 1 : 0, "the claims that remain");
  }
});
