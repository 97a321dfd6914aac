import { type Choices, equal, hashText, hashWord, type NodeId } from "../../../../model/index.ts";
import { kindOf } from "../../harsh/message-kind.ts";
import type { Word } from "../adversary.ts";
import { Dice } from "./dice.ts";
import { consistentWith, forge, type Substitution } from "./forgery.ts";
import type { Knowledge } from "./knowledge.ts";
import { placesOf } from "./message-parts.ts";
import type { Means } from "./mutations.ts";
import { nearMisses, type Sweep } from "./near-misses.ts";

/** A message and its receiver. */
export interface Addressed extends Word {
  readonly to: NodeId;
}

/**
 * How a traitor treats one kind of its protocol's messages, for a whole run. `omit` withholds the messages from some
 * receivers, and `hold` sends them late. `probe` sends several lies ahead of the true message. `replace` sends a new
 * lie instead of the message, and `habit` always sends the same sort of lie.
 */
type Stance = "honest" | "omit" | "hold" | "probe" | "replace" | "habit";
const stances: readonly Stance[] = [
  "honest",
  "honest",
  "omit",
  "hold",
  "probe",
  "probe",
  "probe",
  "probe",
  "replace",
  "habit",
];

/**
 * The alternatives for a run's sweep (see near-misses.ts); null means no sweep. A sweep precedes the first message of
 * each shape, whatever the stance.
 */
const sweeps: readonly (Sweep | null)[] = [null, null, "lists", "lists", "lists", "values"];

/**
 * Limits for one traitor in one run. Lies provoke replies and replies provoke more lies, so their number needs a bound.
 */
const liesOfKindMax = 120;
const liesMax = 500;
const nearMissesMax = 400;
const nearMissesOfMessageMax = 24;
const heldMax = 32;
const substitutionsMax = 8;
const variantsMax = 16;
/**
 * After this many messages of one kind, lies about that kind become less likely, so that heartbeats don't use up the
 * limits on lies.
 */
const eagerFor = 8;
const silentAfterSteps: readonly number[] = [0, 10, 40, 160];
const seeds = 4_096;

interface Held {
  readonly untilStep: number;
  readonly messages: readonly Addressed[];
}

/** Groups equal messages to different receivers into broadcasts. */
const broadcastsOf = (messages: readonly Addressed[]): readonly (readonly Addressed[])[] => {
  const groups: Addressed[][] = [];
  for (const message of messages) {
    const group = groups.find(([first]) => first!.channel === message.channel && equal(first!.body, message.body));
    if (group === undefined) groups.push([message]);
    else group.push(message);
  }
  return groups;
};

/**
 * Decides what a traitor sends, without knowing the protocol. The traitor runs the protocol as usual, which supplies
 * messages that receivers would accept now. The fabricator withholds these messages, delays them or turns them into
 * lies. It also forwards messages that the traitors have received, unchanged or as lies.
 */
export class Fabricator {
  readonly #self: NodeId;
  readonly #n: number;
  readonly #choices: Choices;
  readonly #knowledge: Knowledge;
  /** For each receiver, the strings that earlier lies replaced. Later messages repeat these substitutions. */
  readonly #told = new Map<NodeId, readonly Substitution[]>();
  readonly #tactics = new Map<string, number>();
  readonly #occasions = new Map<string, number>();
  readonly #lies = new Map<number, number>();
  readonly #swept = new Set<string>();
  #liesLeft = liesMax;
  #nearMissesLeft = nearMissesMax;
  #held: readonly Held[] = [];
  #steps = 0;

  constructor(self: NodeId, n: number, choices: Choices, knowledge: Knowledge) {
    this.#self = self;
    this.#n = n;
    this.#choices = choices;
    this.#knowledge = knowledge;
  }

  /** The messages that the traitor sends in place of `own`, the output of its protocol. */
  inTurn(own: readonly Addressed[]): readonly Addressed[] {
    if (this.#isSilent) return [];
    return broadcastsOf(own).flatMap((broadcast) => {
      this.#knowledge.learn(broadcast[0]!);
      const said = this.#distort(broadcast).map((message) => this.#keepUpLies(message));
      // Sending a message three times tests that receivers don't count one sender several times toward a quorum.
      const repeats = this.#tactic(`repeat ${kindOf(broadcast[0]!)}`, 6) === 5;
      return this.#sweep(broadcast, repeats ? [...said, ...this.#spend(broadcast[0]!, [...said, ...said])] : said);
    });
  }

  /**
   * The additional messages of a step: delayed messages that are now due, and lies built from `received` or from an
   * older message.
   */
  outOfTurn(received: Word | null): readonly Addressed[] {
    const step = ++this.#steps;
    if (this.#isSilent) return [];
    const due = this.#held.filter(({ untilStep }) => untilStep <= step);
    if (due.length > 0) this.#held = this.#held.filter(({ untilStep }) => untilStep > step);
    return [
      ...due.flatMap(({ messages }) => messages),
      ...(received === null ? [] : this.#mimic(received)),
      ...this.#recall(),
    ];
  }

  /** In some runs the traitor falls silent permanently, so that the other nodes must make progress without it. */
  get #isSilent(): boolean {
    const silentAfter =
      silentAfterSteps[this.#tactic("silence", 5 * silentAfterSteps.length) - 4 * silentAfterSteps.length];
    return silentAfter !== undefined && this.#steps >= silentAfter;
  }

  /**
   * For the first broadcast of each shape, sends near misses ahead of `said`, the messages that the stance produced.
   */
  #sweep(broadcast: readonly Addressed[], said: readonly Addressed[]): readonly Addressed[] {
    const word = broadcast[0]!;
    const sweep = sweeps[this.#tactic("sweep", sweeps.length)];
    if (sweep == null || this.#nearMissesLeft <= 0) return said;
    // Messages with a different number of places count as different shapes. For example, if a list was empty in earlier
    // messages, lies about its items now test checks that no earlier lie could reach.
    const shape = `sweep ${kindOf(word)} ${placesOf(word.body).length}`;
    if (this.#swept.has(shape)) return said;
    this.#swept.add(shape);
    const dice = this.#occasion(shape, 0.9, true);
    if (dice === null) return said;
    const bodies = nearMisses(word.body, sweep, this.#meansOf(dice));
    // A receiver that accepts one lie may ignore the rest, so each receiver gets the lies in a different order.
    const lies = broadcast
      .flatMap((message) =>
        dice
          .shuffled(bodies)
          .slice(0, nearMissesOfMessageMax)
          .map((body) => ({ ...message, body })),
      )
      .slice(0, this.#nearMissesLeft);
    if (lies.length === 0) return said;
    this.#nearMissesLeft -= lies.length;
    return [...lies, ...(dice.chance(0.7) && this.#hold(said, 1 << dice.below(4)) ? [] : said)];
  }

  #distort(broadcast: readonly Addressed[]): readonly Addressed[] {
    const word = broadcast[0]!;
    const kind = String(kindOf(word));
    const stance = stances[this.#tactic(kind, stances.length)]!;
    if (stance === "honest") return broadcast;
    const isLasting = stance === "omit" || stance === "habit";
    const fresh = this.#occasion(kind, stance === "omit" ? 1 : 0.7, isLasting);
    if (fresh === null) return broadcast;
    const dice = isLasting ? new Dice(hashText(this.#tactic(`seed of ${kind}`, seeds), kind)) : fresh;
    const isVictim = this.#victims(dice, stance === "probe" ? 0.8 : 0.4);
    const victims = broadcast.filter(({ to }) => isVictim(to));
    const spared = broadcast.filter(({ to }) => !isVictim(to));
    if (stance === "omit") return spared;
    if (stance === "hold") return this.#hold(victims, 1 << dice.below(8)) ? spared : broadcast;
    const receivers = victims.map(({ to }) => to);
    if (stance !== "probe") return [...spared, ...this.#lieTo(receivers, word, dice, true)];
    const lies = this.#probe(receivers, word, dice, 1);
    // A receiver that has the true message often drops the lies unchecked, so the true message is usually delayed.
    return [...lies, ...(dice.chance(0.7) && this.#hold(victims, 1 << dice.below(4)) ? spared : broadcast)];
  }

  /** Forwards variants of a message that the traitor has just received, while receivers still expect such messages. */
  #mimic(word: Word): readonly Addressed[] {
    const name = `mimic ${kindOf(word)}`;
    const dice = this.#tactic(name, 3) === 2 ? this.#occasion(name, 0.5, false) : null;
    return dice === null ? [] : this.#passOn(word, dice);
  }

  #recall(): readonly Addressed[] {
    const rate = [0, 0.1, 0.5][this.#tactic("recall", 3)]!;
    const dice = rate === 0 ? null : this.#occasion("recall", rate / 4, true);
    const { kinds } = this.#knowledge;
    if (dice === null || kinds.length === 0) return [];
    return this.#passOn(dice.recent(this.#knowledge.messagesOf(dice.pick(kinds)))!, dice);
  }

  #passOn(word: Word, dice: Dice): readonly Addressed[] {
    const isVictim = this.#victims(dice, 0.4);
    const receivers = Array.from({ length: this.#n }, (_, to) => to).filter((to) => to !== this.#self && isVictim(to));
    if (dice.chance(0.8)) return this.#probe(receivers, word, dice, 0.3);
    return this.#spend(
      word,
      receivers.map((to) => ({ ...word, to })),
    );
  }

  /** Builds several lies for each receiver. A larger message gets more lies, because it has more ways to be wrong. */
  #probe(receivers: readonly NodeId[], word: Word, dice: Dice, share: number): readonly Addressed[] {
    const variants = 1 + dice.below(Math.min(variantsMax, share * placesOf(word.body).length * 0.5));
    const audiences = dice.chance(0.25) ? [receivers] : receivers.map((to) => [to]);
    return Array.from({ length: variants }, () =>
      audiences.flatMap((audience) => this.#lieTo(audience, word, dice, false)),
    ).flat();
  }

  #lieTo(receivers: readonly NodeId[], word: Word, dice: Dice, keepsUp: boolean): readonly Addressed[] {
    if (!this.#mayLie(kindOf(word))) return [];
    const { body, substitutions } = forge(word.body, this.#meansOf(dice));
    if (keepsUp) for (const to of receivers) this.#remember(to, substitutions);
    const { channel, keys } = word;
    return this.#spend(
      word,
      receivers.map((to) => ({ channel, keys, body, to })),
    );
  }

  #remember(to: NodeId, substitutions: readonly Substitution[]): void {
    if (this.#tactic("keeps up its lies", 2) === 0) return;
    const texts = substitutions.filter(({ from }) => typeof from === "string");
    this.#told.set(to, [...texts, ...(this.#told.get(to) ?? [])].slice(0, substitutionsMax));
  }

  /**
   * Repeats earlier substitutions, so that a receiver that was sent a false value also gets the votes for that value.
   */
  #keepUpLies(message: Addressed): Addressed {
    const told = this.#told.get(message.to);
    const body = told === undefined ? message.body : consistentWith(message.body, told, this.#meansOf(new Dice(0)));
    return body === message.body ? message : { ...message, body };
  }

  #hold(messages: readonly Addressed[], steps: number): boolean {
    if (this.#held.length >= heldMax) return false;
    this.#held = [...this.#held, { untilStep: this.#steps + 1 + steps, messages }];
    return true;
  }

  #mayLie(kind: number): boolean {
    return this.#liesLeft > 0 && (this.#lies.get(kind) ?? 0) < liesOfKindMax;
  }

  #spend(word: Word, lies: readonly Addressed[]): readonly Addressed[] {
    const kind = kindOf(word);
    if (!this.#mayLie(kind)) return [];
    this.#lies.set(kind, (this.#lies.get(kind) ?? 0) + lies.length);
    this.#liesLeft -= lies.length;
    return lies;
  }

  /** Chooses the receivers to deceive: all nodes with probability `toAll`, and otherwise a random half. */
  #victims(dice: Dice, toAll: number): (node: NodeId) => boolean {
    const mask = dice.chance(toAll) ? -1 : dice.below(1 << 30);
    return (node) => (mask & (1 << (node % 30))) !== 0;
  }

  #meansOf(dice: Dice): Means {
    // One accepted lie, such as a far later view, can make a receiver ignore all further lies. So each run leaves some
    // fields unchanged.
    const spares = (name: string): boolean =>
      new Dice(hashText(this.#tactic("spared fields", seeds), name)).chance(0.3);
    return { dice, knowledge: this.#knowledge, n: this.#n, spares };
  }

  /** Draws a decision once for each `subject`, and keeps it for the whole run. Alternative 0 is the honest one. */
  #tactic(subject: string, alternatives: number): number {
    return this.#tactics.getOrInsertComputed(subject, () =>
      this.#choices.below("tactic", this.#self, idOf(subject), alternatives),
    );
  }

  /**
   * Decides whether to misbehave now. Returns the random generator for the lie, or null to stay honest. The decisions
   * are numbered separately for each `subject`.
   */
  #occasion(subject: string, chance: number, isSteady: boolean): Dice | null {
    const count = this.#occasions.get(subject) ?? 0;
    this.#occasions.set(subject, count + 1);
    const which = idOf(`${this.#self} ${subject}`);
    const fading = isSteady ? 1 : Math.min(1, eagerFor / (count + 1));
    if (!this.#choices.chance("lie", which, count, chance * fading)) return null;
    return new Dice(hashWord(hashWord(which, count), this.#choices.below("forgery", which, count, seeds)));
  }
}

/** Maps a subject to the small number that identifies its draws in replay strings. */
const idOf = (subject: string): number => 1_000 + (hashText(0, subject) >>> 12);
