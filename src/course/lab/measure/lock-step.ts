import {
  type AnyBound,
  assert,
  type Message,
  type NodeHost,
  NodeMachine,
  type Output,
  OutputGate,
  programOf,
  seeded,
  type TimerBox,
} from "../../../model/index.ts";

const roundsMax = 100_000;

/** A broadcast protocol that needs neither disk nor clock, and its group. */
export interface LockStepGroup {
  readonly stack: AnyBound;
  readonly n: number;
  /** Message delays in one round: 2 if a round includes the replies. */
  readonly hops: number;
}

const unavailable = (): never => {
  throw new Error("a protocol in lock step has only messages, timers and random numbers");
};

const hostOf = (timers: Map<TimerBox, number>, self: number, random: NodeHost["random"]): NodeHost => ({
  arm: (box) => void timers.set(box, self),
  disarm: (box) => void timers.delete(box),
  random,
  write: unavailable,
  wantSettled: unavailable,
  clock: unavailable,
  sign: unavailable,
  verify: unavailable,
});

/**
 * Process 0 broadcasts one message. Returns how many processes have delivered it after each round, from round 0 until
 * the protocol stops. In each round all timers fire and all messages arrive, as the formulas for epidemics assume.
 */
export const deliveriesByRound = ({ stack, n, hops }: LockStepGroup, seed: number): readonly number[] => {
  const program = programOf(stack);
  const choices = seeded(seed);
  const timers = new Map<TimerBox, number>();
  const inFlight: Message[] = [];
  let delivered = 0;
  let draws = 0;
  const random: NodeHost["random"] = (_path, name, below) => choices.below(name, 0, draws++, below);
  const leave = (output: Output): void => {
    if (output.kind === "message") inFlight.push(output);
    else delivered++;
  };
  const nodes = Array.from({ length: n }, (_, node) => node);
  const machines = nodes.map((self) => {
    const options = { self, nodes, incarnation: 0, disk: new Map(), gate: new OutputGate(leave), freeze: false };
    return new NodeMachine(program, hostOf(timers, self, random), options);
  });
  for (const machine of machines) machine.boot();
  machines[0]!.request("broadcast", ["news"]);
  const counts = [delivered];
  while (inFlight.length + timers.size > 0) {
    assert(counts.length < roundsMax, "the protocol does not stop");
    for (const [box, node] of [...timers]) if (timers.delete(box)) machines[node]!.fire(box);
    for (let hop = 0; hop < hops; hop++)
      for (const message of inFlight.splice(0)) machines[message.to]!.deliver(message);
    counts.push(delivered);
  }
  return counts;
};
