// One real PBFT replica, and what a test can observe of each of its steps.

import { type Group, groupOf } from "../../../src/course/service-scenarios/pbft/invariants/group.ts";
import {
  applyFrame,
  copyImage,
  type DiskImage,
  network,
  type Signed,
  stack,
  type TimerBox,
} from "../../../src/model/index.ts";
import type { Hello, ReplicaMessage, Reply, Request } from "../../../src/service/consensus/pbft/messages.ts";
import { pbftReplica } from "../../../src/service/consensus/pbft/replica.ts";
import type { PbftState } from "../../../src/service/consensus/pbft/state.ts";
import type { Dice } from "../../../src/tools/simulator/faults/traitors/dice.ts";
import { type ManualHost, manualHost } from "../manual-host.ts";

export type Message = ReplicaMessage<unknown>;
export type SignedRequest = Signed<Request<unknown>>;
export type Timer = "suspect" | "newView" | "progress" | "gather";

/** The subject can verify a signature and `codes`. Only other replicas can verify `foreignCodes`. */
export const proofs: Readonly<Record<"signature" | "codes" | "foreignCodes" | "forged", Uint8Array>> = {
  signature: new Uint8Array([1]),
  codes: new Uint8Array([2]),
  foreignCodes: new Uint8Array([3]),
  forged: new Uint8Array([]),
};
export const signed = <T>(signer: number, body: T, proof = proofs.signature): Signed<T> => ({ signer, body, proof });
const tagOf = ({ proof }: Signed<unknown>): number => (proof as Uint8Array)[0] ?? 0;
export const isVerifiable = (one: Signed<unknown>): boolean => tagOf(one) === 1 || tagOf(one) === 2;
export const isTransferable = (one: Signed<unknown>): boolean => tagOf(one) < 2;
/** Whether its client really made a request. */
export const isAuthentic = (one: SignedRequest): boolean => tagOf(one) > 0 && one.signer === one.body.client;

export interface Tally {
  applied: number;
}

/** The application. Each result shows the state and the position. */
export const apply = (state: Tally, operation: unknown, at: object): string =>
  `${operation} as number ${++state.applied} at ${Object.values(at).join(".")}`;
export const isKept = (result: unknown): boolean => !String(result).startsWith("large");
export const sizeOf = (operation: unknown): number => (isKept(operation) ? 1 : 3);

export interface Config extends Group {
  readonly self: number;
  readonly others: readonly number[];
  readonly liars: readonly number[];
  readonly checkpointEvery: number;
  readonly requestTimeoutMs: number;
  readonly pipelineMax: number;
  readonly batchSizeMax: number;
  readonly gatherMs: number;
  readonly clientsMax: number;
}

export const drawConfig = (dice: Dice): Config => {
  const checkpointEvery = dice.pick([1, 2, 3]);
  const n = dice.pick([4, 4, 4, 5, 7]);
  const group = groupOf({ n, liarsMax: 0, liar: -1, windowSizeMax: 2 * checkpointEvery });
  const self = dice.pick([0, 0, 1, 2]);
  const others = Array.from({ length: n }, (_, node) => node).filter((node) => node !== self);
  const firstLiar = dice.below(2);
  return {
    ...group,
    self,
    others,
    liars: others.slice(firstLiar, firstLiar + group.f),
    checkpointEvery,
    requestTimeoutMs: 100,
    pipelineMax: dice.pick([1, 2, 4]),
    batchSizeMax: dice.pick([2, 4, 100]),
    gatherMs: dice.pick([0, 5, 5]),
    clientsMax: dice.pick([1, 2, 3, 100, 100]),
  };
};

export type Input =
  | { readonly kind: "message"; readonly from: number; readonly m: Message }
  /** Malformed, or not from a replica. */
  | { readonly kind: "junk"; readonly from: number; readonly value: unknown }
  | { readonly kind: "request"; readonly request: SignedRequest }
  | { readonly kind: "hello"; readonly hello: Signed<Hello> }
  | { readonly kind: "timer"; readonly name: Timer }
  | { readonly kind: "restart" };

export interface Standing extends Pick<PbftState, "view" | "isInView" | "workingView" | "executed"> {
  readonly stable: number;
  readonly running: ReadonlySet<Timer>;
}

export interface Step {
  readonly input: Input;
  /** The message, if the input is one. */
  readonly m: Message | undefined;
  readonly from: number;
  readonly before: Standing;
  readonly after: Standing;
  readonly s: PbftState;
  readonly disk: DiskImage;
  readonly hasEnteredView: boolean;
  readonly sent: readonly { readonly to: number; readonly body: Message }[];
  readonly replies: readonly Reply<unknown>[];
  readonly welcomes: readonly (readonly unknown[])[];
  /** The timers that were set in this step and still run, with their delays. */
  readonly started: ReadonlyMap<Timer, number>;
}

/** Its writes are durable at the end of each step, so a restart must lose nothing that it has promised. */
export class Subject {
  readonly #config: Config;
  readonly #disk: DiskImage = new Map();
  readonly #timers = new Map<Timer, TimerBox>();
  #host: ManualHost;

  constructor(config: Config) {
    this.#config = config;
    this.#host = this.#boot(0);
    this.#collect();
  }

  get state(): PbftState {
    return this.#host.machine.at("")!.state as PbftState;
  }

  get standing(): Standing {
    const { view, isInView, workingView, executed, stable } = this.state;
    const running = new Set<Timer>();
    for (const [name, { armed }] of this.#timers) if (armed) running.add(name);
    return { view, isInView, workingView, executed, stable: stable.sequence, running };
  }

  step(input: Input): Step {
    const before = this.standing;
    this.#handle(input);
    const outputs = this.#collect();
    const after = this.standing;
    const { m, from } = input.kind === "message" ? input : { m: undefined, from: -1 };
    const hasEnteredView = after.isInView && (!before.isInView || after.view !== before.view);
    return { input, m, from, before, after, s: this.state, disk: this.#disk, hasEnteredView, ...outputs };
  }

  #handle(input: Input): void {
    const host = this.#host;
    if (input.kind === "message") host.deliver("pbft", input.from, input.m);
    else if (input.kind === "junk") host.deliver("pbft", input.from, input.value);
    else if (input.kind === "request") host.machine.request("request", [input.request]);
    else if (input.kind === "hello") host.machine.request("greet", [0, input.hello]);
    else if (input.kind === "restart") this.#host = this.#boot(1);
    else {
      const box = this.#timers.get(input.name)!;
      box.armed = false;
      host.machine.fire(box);
    }
  }

  #boot(incarnation: number): ManualHost {
    const { n, self, checkpointEvery, requestTimeoutMs, pipelineMax, batchSizeMax, gatherMs, clientsMax } =
      this.#config;
    const replicas = Array.from({ length: n }, (_, node) => node);
    const replica = pbftReplica({
      ...{ replicas, checkpointEvery, requestTimeoutMs, pipelineMax, batchSizeMax, gatherMs, clientsMax },
      ...{ application: { init: () => ({ applied: 0 }), apply }, isKept, sizeOf, isTransferable },
    });
    const host = manualHost(stack(replica, { replicas: network("pbft") }), {
      ...{ self, nodes: replicas, disk: copyImage(this.#disk), incarnation },
      authenticator: { sign: (body) => signed(self, body), verify: isVerifiable },
    });
    this.#timers.clear();
    host.machine.boot();
    return host;
  }

  #collect(): Pick<Step, "sent" | "replies" | "welcomes" | "started"> {
    const host = this.#host;
    host.machine.settle();
    for (const { frame, position } of host.frames.splice(0)) {
      applyFrame(this.#disk, frame);
      host.gate.advance(position);
    }
    const boxes = host.armed.splice(0).filter(({ armed }) => armed);
    for (const box of boxes) this.#timers.set(box.name as Timer, box);
    const answers = host.answers.splice(0);
    return {
      sent: host.messages.splice(0) as unknown as Step["sent"],
      replies: answers.flatMap(({ name, args }) => (name === "reply" ? (args[0] as Signed<Reply<unknown>>).body : [])),
      welcomes: answers.filter(({ name }) => name === "welcome").map(({ args }) => args),
      started: new Map(boxes.map(({ name, due }) => [name as Timer, due])),
    };
  }
}
