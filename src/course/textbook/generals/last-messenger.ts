import { assert, Odometer } from "../../../model/index.ts";
import type { AnyFiniteProtocol, FiniteProtocol, General } from "./finite-protocol.ts";

/** A messenger of one play: the round in which he left, and his sender. */
export interface SentMessenger {
  readonly round: number;
  readonly from: General;
}

/** A play is one run of a protocol: which messengers arrived or were captured, and who attacks. */
export interface Play {
  readonly arrived: readonly SentMessenger[];
  readonly caught: readonly SentMessenger[];
  readonly attack: readonly [boolean, boolean];
}

/** The result of a play (Kleppmann, Distributed Systems, lecture 2, the table of the two generals). */
export type Result = "nothing happens" | "army 1 is defeated" | "army 2 is defeated" | "the city is captured";

/** The result, given who attacks. */
export const resultOf = ({ attack: [first, second] }: Play): Result => {
  if (first) return second ? "the city is captured" : "army 1 is defeated";
  return second ? "army 2 is defeated" : "nothing happens";
};

/**
 * How a finite protocol fails on links that may lose messages. `breaks`: two plays differ in a single messenger, whose
 * sender can't distinguish them, and in the second one only one general attacks. The other kinds are protocols that
 * don't try: they never attack, attack without any message, or disagree without any loss.
 */
export type FiniteProtocolFailure =
  | { readonly kind: "breaks"; readonly messenger: SentMessenger; readonly before: Play; readonly after: Play }
  | { readonly kind: "disagrees without a loss" | "never attacks" | "attacks unasked"; readonly play: Play };

/** Maximum number of plays to enumerate: those of twenty messengers. */
const playsMax = 1_048_576;
const roundsMax = 10_000;

/** Runs a protocol. `isCaught` is called for each messenger that leaves. */
export const play = (any: AnyFiniteProtocol, isCaught: (messenger: SentMessenger) => boolean): Play => {
  const protocol = any as FiniteProtocol<unknown, unknown>;
  const { rounds } = protocol;
  assert(
    Number.isSafeInteger(rounds) && rounds >= 1 && rounds <= roundsMax,
    `a finite protocol has 1 to ${roundsMax} rounds, not ${rounds}`,
  );
  let states: readonly unknown[] = [protocol.init(0), protocol.init(1)];
  const arrived: SentMessenger[] = [];
  const caught: SentMessenger[] = [];
  for (let round = 0; round < rounds; round++) {
    const messages = ([0, 1] as const).map((from) => {
      const message = protocol.send(states[from], round);
      if (message === null) return null;
      const isLost = isCaught({ round, from });
      (isLost ? caught : arrived).push({ round, from });
      return isLost ? null : message;
    });
    states = states.map((state, general) => protocol.receive(state, round, messages[1 - general]!));
  }
  return { arrived, caught, attack: [protocol.attacks(states[0]), protocol.attacks(states[1])] };
};

const isBefore = (a: SentMessenger, b: SentMessenger): boolean =>
  a.round < b.round || (a.round === b.round && a.from < b.from);

/**
 * The chain of the impossibility proof: the play without losses, then without its last messenger, without its last two,
 * and so on, down to the play in which no messenger arrives. Messengers sent after the first captured one are captured
 * too.
 */
export const lastMessengerChain = (protocol: AnyFiniteProtocol): readonly Play[] => {
  const chain: Play[] = [play(protocol, () => false)];
  for (let last = chain[0]!.arrived.at(-1); last !== undefined; last = chain.at(-1)!.arrived.at(-1)) {
    const first = last;
    chain.push(play(protocol, (messenger) => !isBefore(messenger, first)));
  }
  return chain;
};

/**
 * Finds how a finite protocol fails; every one does. Neighbours in the chain differ in one messenger. His sender sees
 * the same in both plays, and so acts the same. If both generals attack at the start of the chain and neither at its
 * end, then one of them changes his decision first, and in that play only one attacks.
 *
 * Source: Akkoyunlu, Ekanadham, Huber 1975; Halpern and Moses 1990, section 4 (attacking needs common knowledge, and no
 * exchange over lossy links gives it).
 */
export const failureOf = (protocol: AnyFiniteProtocol): FiniteProtocolFailure => {
  const chain = lastMessengerChain(protocol);
  const [undisturbed] = chain;
  const [first, second] = undisturbed!.attack;
  if (first !== second) return { kind: "disagrees without a loss", play: undisturbed! };
  if (!first) return { kind: "never attacks", play: undisturbed! };
  for (let at = 1; at < chain.length; at++) {
    const before = chain[at - 1]!;
    const after = chain[at]!;
    const messenger = before.arrived.at(-1)!;
    assert(
      before.attack[messenger.from] === after.attack[messenger.from],
      "the sender of the last messenger acted on whether he arrived: the protocol must depend only on the messages it receives",
    );
    if (after.attack[0] !== after.attack[1]) return { kind: "breaks", messenger, before, after };
  }
  return { kind: "attacks unasked", play: chain.at(-1)! };
};

/** Every possible play: each messenger either arrives or is captured. */
export const everyPlay = (protocol: AnyFiniteProtocol): readonly Play[] => {
  const plays: Play[] = [];
  const odometer = new Odometer();
  do {
    assert(plays.length < playsMax, `${protocol.name} has more than ${playsMax} plays`);
    plays.push(play(protocol, () => odometer.chance("caught", 0, 0, 0.5)));
  } while (odometer.next());
  return plays;
};

/** The plays in which only one general attacks, those with the fewest losses first. */
export const breakingPlays = (protocol: AnyFiniteProtocol): readonly Play[] =>
  everyPlay(protocol)
    .filter(({ attack: [first, second] }) => first !== second)
    .sort((a, b) => a.caught.length - b.caught.length);

/** The exact probability that only one general attacks, if each messenger is captured with probability `loss`. */
export const disagreement = (protocol: AnyFiniteProtocol, loss: number): number => {
  let sum = 0;
  for (const { arrived, caught } of breakingPlays(protocol)) {
    let probability = 1;
    for (let count = 0; count < caught.length; count++) probability *= loss;
    for (let count = 0; count < arrived.length; count++) probability *= 1 - loss;
    sum += probability;
  }
  return sum;
};
