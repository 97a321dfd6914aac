/* Who acts in a live run: the recorded actions of a student, or the deeds of an opening or a solution. */
import { describe } from "../../../model/index.ts";
import { microseconds, UsageError } from "../../simulator/index.ts";
import type { Messages } from "../moves.ts";
import { idOf, selectorOf } from "../select-messages.ts";
import type { Chronicle } from "./chronicle.ts";
import type { Action, Demonstration } from "./clip.ts";
import type { LiveRun } from "./live-run.ts";
import { type Choice, laneChoices, messageChoices } from "./offers.ts";
import { type Deed, messageVerbs, type Verb } from "./playground.ts";

export interface Player {
  readonly isDone: boolean;
  /** The next time at which it must be asked, apart from those at which something happens. */
  readonly wakesUs: number;
  /** Acts, if it is time. Returns whether it did. */
  play(run: LiveRun, chronicle: Chronicle): boolean;
}

export const isMessageVerb = (verb: string): boolean => (messageVerbs as readonly string[]).includes(verb);

const choicesFor = (run: LiveRun, verb: Verb, target: number): readonly Choice[] => {
  if (!isMessageVerb(verb)) return target in run.arena.board.lanes ? laneChoices(run, target, run.snapshot) : [];
  const flight = run.traffic.open.find(({ id }) => id === target);
  return flight === undefined ? [] : messageChoices(run, flight, run.snapshot);
};

/** Repeats what a student did. The actions may come from a link, so each is checked against the offers. */
export class Replayer implements Player {
  readonly #actions: readonly Action[];
  #next = 0;

  constructor(actions: readonly Action[]) {
    this.#actions = actions;
  }

  get isDone(): boolean {
    return this.#next === this.#actions.length;
  }

  get wakesUs(): number {
    return this.#actions[this.#next]?.atUs ?? Number.POSITIVE_INFINITY;
  }

  play(run: LiveRun, chronicle: Chronicle): boolean {
    if (this.wakesUs > run.agenda.now) return false;
    const { verb, target, option, atUs } = this.#actions[this.#next++]!;
    const choice =
      verb === "adjust"
        ? undefined
        : choicesFor(run, verb, target).find((one) => one.verb === verb && one.option === option);
    const told = verb === "adjust" ? run.arena.adjust(target, option) : choice?.whyNot === "" ? choice.told : undefined;
    if (told === undefined || atUs < run.agenda.now)
      throw new UsageError(`move ${this.#next}, “${verb}”, is not possible at its time`);
    chronicle.tell(told);
    choice?.take();
    return true;
  }
}

/** The ids of the messages, or the lanes, that a deed selects. */
const targetsOf = ({ arena, traffic }: LiveRun, deed: Deed & { readonly kind: Verb }): readonly number[] => {
  const { lanes } = arena.board;
  const { at, ...messages }: Messages & { readonly at?: string } = deed;
  if (!isMessageVerb(deed.kind)) return at === undefined ? [...lanes.keys()] : [idOf(at, lanes, "lane")];
  const selects = selectorOf(messages, lanes, "lane");
  return traffic.open.flatMap(({ id, from, to, send, text }) =>
    selects({ from: lanes[from]!, to: lanes[to]!, message: send.data, label: text }) ? id : [],
  );
};

const matchingChoices = (run: LiveRun, deed: Deed & { readonly kind: Verb }): readonly Choice[] =>
  targetsOf(run, deed)
    .flatMap((target) => choicesFor(run, deed.kind, target))
    .filter((choice) => choice.verb === deed.kind && (deed.text ?? choice.text) === choice.text);

/** Does deeds one after the other, each as soon as it is possible. */
export class DeedPlayer implements Player {
  /** The deeds so far, as a student's actions. */
  readonly actions: Action[] = [];
  readonly captions: Demonstration["captions"][number][] = [];
  wakesUs = 0;
  readonly #deeds: readonly Deed[];
  readonly #isOpening: boolean;
  #next = 0;
  /** When the present deed became the next one, and how many lines the run had then. */
  #begun: { readonly atUs: number; readonly lines: number } | undefined;
  /** The messages that a deed for all messages has yet to take. */
  #targets: readonly number[] | undefined;
  #refusal = "";
  #restsUntilUs = 0;

  constructor(deeds: readonly Deed[], isOpening: boolean) {
    this.#deeds = deeds;
    this.#isOpening = isOpening;
  }

  get isDone(): boolean {
    return this.#next === this.#deeds.length && this.wakesUs === Number.POSITIVE_INFINITY;
  }

  /** The error for a run that ends while a deed still waits. */
  stuck({ lines }: Chronicle): UsageError {
    const place = `deed ${this.#next + 1} of the ${this.#isOpening ? "opening" : "solution"}`;
    const before = lines
      .slice(0, this.#begun?.lines)
      .slice(-6)
      .map(({ text }) => text);
    const deed = describe(this.#deeds[this.#next], 200);
    return new UsageError(`${place}, ${deed}, never becomes possible. ${this.#refusal} Before it: ${before.join(" ")}`);
  }

  play(run: LiveRun, chronicle: Chronicle): boolean {
    const { now } = run.agenda;
    for (let deed = this.#deeds[this.#next]; deed !== undefined; deed = this.#deeds[this.#next]) {
      if (this.#begun === undefined) this.#begin(deed, now, chronicle);
      if (now < this.#restsUntilUs) break;
      if (deed.kind !== "wait") return this.#act(deed, run, chronicle);
      if (!this.#isOver(deed.until, run, chronicle)) return false;
      this.#advance();
      this.#restsUntilUs = now + 1;
    }
    this.wakesUs = now < this.#restsUntilUs ? this.#restsUntilUs : Number.POSITIVE_INFINITY;
    return false;
  }

  #begin({ says }: Deed, now: number, { lines }: Chronicle): void {
    this.#begun = { atUs: now, lines: lines.findLastIndex(({ kind, atUs }) => atUs < now || kind === "action") + 1 };
    if (says !== undefined) this.captions.push({ atUs: Math.max(now, this.#restsUntilUs), text: says });
  }

  #advance(): void {
    this.#next++;
    this.#begun = undefined;
    this.#targets = undefined;
    this.#refusal = "";
  }

  #isOver(until: (Deed & { kind: "wait" })["until"], run: LiveRun, { lines }: Chronicle): boolean {
    const begun = this.#begun!;
    this.wakesUs = typeof until === "number" ? begun.atUs + Math.round(until * microseconds) : Number.POSITIVE_INFINITY;
    if (typeof until === "number") return run.agenda.now >= this.wakesUs;
    if (typeof until === "function") return until(run.snapshot);
    return lines.slice(begun.lines).some(({ bubble }) => bubble?.text.startsWith(until));
  }

  #act(deed: Exclude<Deed, { kind: "wait" }>, run: LiveRun, chronicle: Chronicle): boolean {
    const { now } = run.agenda;
    this.wakesUs = Number.POSITIVE_INFINITY;
    if (deed.kind === "move") {
      if (!this.#isOpening) throw new UsageError("a solution can't have a move: use what the student can do");
      run.make(deed.move);
    } else {
      const matching = matchingChoices(run, deed);
      const allowed = matching.filter(
        ({ whyNot, target }) => whyNot === "" && (this.#targets?.includes(target) ?? true),
      );
      const [choice, ...others] = allowed;
      this.#refusal = matching[0]?.whyNot ?? this.#refusal;
      if (choice === undefined && this.#targets === undefined) return false;
      this.#targets = "isForAll" in deed && deed.isForAll ? others.map(({ target }) => target) : [];
      if (choice !== undefined) this.#take(choice, now, chronicle);
    }
    if ((this.#targets?.length ?? 0) === 0) this.#advance();
    this.#restsUntilUs = now + run.arena.board.tickUs;
    return true;
  }

  #take({ verb, target, option, told, take }: Choice, atUs: number, chronicle: Chronicle): void {
    this.actions.push({ verb, target, option, atUs });
    chronicle.tell(this.#isOpening ? "" : told);
    take();
  }
}
