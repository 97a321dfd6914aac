// A real PBFT client against replicas that answer anything, and a model that predicts what it sends and returns.
import { deepStrictEqual } from "node:assert";
import { equal, network, type Signed, stack } from "../../../src/model/index.ts";
import { clientWithIdentities } from "../../../src/service/consensus/pbft/client.ts";
import type { ClientMessage, Hello, Outcome, Reply, Request } from "../../../src/service/consensus/pbft/messages.ts";
import { Dice } from "../../../src/tools/simulator/faults/traitors/dice.ts";
import { manualHost } from "../manual-host.ts";
import { spoil } from "./spoil.ts";
import { isVerifiable, signed } from "./subject.ts";

type Message = ClientMessage<string, string>;
const self = 20;
const silentMsMax = 10_000;
const outcomes: readonly Outcome<string>[] = [
  { kind: "result", result: "a" },
  { kind: "result", result: "b" },
  { kind: "forgotten" },
  { kind: "ahead" },
];

/** Each method returns what the client must send, and what it must tell its user. */
class ClientModel {
  identity = self;
  timestamp = 0;
  queued: string | null = null;
  open: Request<string> | null = null;
  readonly #replicas: readonly number[];
  readonly #f: number;
  readonly #changesIdentity: boolean;
  readonly #welcomes = new Map<number, number>();
  readonly #replies = new Map<number, Reply<string>>();
  #view = 0;
  #heardAtMs: number | null = null;

  constructor(replicas: readonly number[], changesIdentity: boolean) {
    this.#replicas = replicas;
    this.#f = Math.ceil(replicas.length / 3) - 1;
    this.#changesIdentity = changesIdentity;
  }

  greet(): readonly unknown[] {
    const silent = this.#replicas.filter((to) => !this.#welcomes.has(to));
    return silent.map((to) => [to, { client: this.identity, to }]);
  }

  invoke(operation: string, nowMs: number): readonly unknown[] {
    this.queued = operation;
    if (this.#heardAtMs === null) return [];
    return nowMs - this.#heardAtMs < silentMsMax ? this.#send() : this.#startOver();
  }

  retry(): readonly unknown[] {
    if (this.open !== null) return this.#replicas.map((to) => [to, this.open]);
    return this.queued === null ? [] : this.greet();
  }

  /** The f highest numbers may be lies. */
  welcome(from: number, sequence: number, nowMs: number): readonly unknown[] {
    this.#welcomes.set(from, sequence);
    if (this.#heardAtMs !== null || this.#welcomes.size + this.#f < this.#replicas.length) return [];
    this.#heardAtMs = nowMs;
    const ascending = [...this.#welcomes.values()].sort((a, b) => a - b);
    this.timestamp = Math.max(this.timestamp, ascending.at(-1 - this.#f)!);
    return this.#send();
  }

  /** A replica's first reply counts, unless it was `ahead`. */
  reply(from: number, reply: Signed<Reply<string>>, nowMs: number): readonly unknown[] {
    const { client, timestamp, outcome } = reply.body;
    const isForOpen = client === this.open?.client && timestamp === this.open.timestamp;
    const mayAnswer = (this.#replies.get(from)?.outcome.kind ?? "ahead") === "ahead";
    if (!isForOpen || !mayAnswer || reply.signer !== from || !isVerifiable(reply)) return [];
    this.#replies.set(from, reply.body);
    const agreeing = [...this.#replies.values()].filter((one) => equal(one.outcome, outcome));
    if (agreeing.length <= this.#f || (outcome.kind === "ahead" && !this.#changesIdentity)) return [];
    this.open = null;
    this.#view = Math.min(...agreeing.map(({ view }) => view));
    this.#heardAtMs = nowMs;
    if (outcome.kind !== "ahead") return [outcome.kind === "result" ? ["returned", outcome.result] : ["forgotten"]];
    this.identity++;
    this.timestamp = 0;
    return [...this.#startOver(), ["forgotten"]];
  }

  #startOver(): readonly unknown[] {
    this.#heardAtMs = null;
    this.#welcomes.clear();
    return this.greet();
  }

  #send(): readonly unknown[] {
    if (this.queued === null) return [];
    this.open = { client: this.identity, timestamp: ++this.timestamp, operation: this.queued };
    this.queued = null;
    this.#replies.clear();
    return [[this.#view % this.#replicas.length, this.open]];
  }
}

const drawMessage = (dice: Dice, { identity, timestamp }: ClientModel, from: number, n: number): Message => {
  if (dice.chance(0.3)) return { kind: "welcome", sequence: Math.max(0, timestamp - 2 + dice.below(6)) };
  if (dice.chance(0.05)) return { kind: "hello", hello: signed(from, { client: identity, to: from }) };
  const reply = signed(from, { client: identity, view: dice.below(9), timestamp, outcome: dice.pick(outcomes) });
  if (dice.chance(0.7)) return { kind: "reply", reply };
  // `spoil` needs a field besides the kind.
  return { kind: "reply", reply: spoil({ ...reply, body: { ...reply.body, outcome: outcomes[0]! } }, dice, n) };
};

/** Throws at the first step in which the client differs from the model. Returns how many operations have ended. */
export const checkClient = (seed: number, steps: number): number => {
  const dice = new Dice(seed);
  const replicas = Array.from({ length: dice.pick([1, 4, 4, 5, 7]) }, (_, node) => node);
  const changesIdentity = dice.chance(0.5);
  const model = new ClientModel(replicas, changesIdentity);
  let identity = self;
  const client = clientWithIdentities({ replicas }, changesIdentity ? () => ++identity : null);
  const host = manualHost(stack(client, { replicas: network("pbft") }), {
    ...{ self, nodes: [...replicas, self] },
    authenticator: { sign: (body) => signed(self, body), verify: isVerifiable },
  });
  const act = (): readonly unknown[] => {
    const timer = host.armed.find(({ armed }) => armed);
    const isBusy = model.open !== null || model.queued !== null;
    deepStrictEqual(timer !== undefined, isBusy, `seed ${seed}: the client retries while it has an operation`);
    if (dice.chance(0.1)) host.nowMs += silentMsMax / 2;
    if (!isBusy && dice.chance(0.3)) {
      host.machine.request("invoke", [`operation ${model.timestamp}`]);
      return model.invoke(`operation ${model.timestamp}`, host.nowMs);
    }
    if (timer !== undefined && dice.chance(0.1)) {
      timer.armed = false;
      host.machine.fire(timer);
      return model.retry();
    }
    const from = dice.below(replicas.length + 1);
    const [m, isMalformed] = [drawMessage(dice, model, from, replicas.length), dice.chance(0.1)];
    host.deliver("pbft", from, isMalformed ? { kind: m.kind } : m);
    if (isMalformed || !replicas.includes(from)) return [];
    if (m.kind === "welcome") return model.welcome(from, m.sequence, host.nowMs);
    return m.kind === "reply" ? model.reply(from, m.reply, host.nowMs) : [];
  };
  let ended = 0;
  host.machine.boot();
  for (let step = 0; step < steps; step++) {
    const expected = step === 0 ? model.greet() : act();
    const sent = host.messages.splice(0).map(({ to, body }) => {
      const { hello, request } = body as { readonly hello?: Signed<Hello>; readonly request?: Signed<unknown> };
      return [to, (hello ?? request)!.body];
    });
    const answers = host.answers.splice(0).map(({ name, args }) => [name, ...args]);
    deepStrictEqual({ seed, step, outputs: [...sent, ...answers] }, { seed, step, outputs: expected });
    ended += answers.length;
  }
  return ended;
};
