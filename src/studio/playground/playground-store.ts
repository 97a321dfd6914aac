import { computed, effect, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { Parameters } from "../../check/index.ts";
import type { Act, Demonstration, Session, ShownGoal, ShownPlayground } from "../../lesson/playground/clip.ts";
import {
  actionsMax,
  goalSeed,
  parseSession,
  type SessionAt,
  sessionText,
} from "../../lesson/playground/session-link.ts";
import { progress } from "../course/progress.ts";
import { prefersStill } from "../lesson/reduced-motion.ts";
import { type FetchClip, Playback } from "./playback.ts";

/** The worker's side of a lesson's playground. */
export interface PlaygroundEngine {
  readonly clip: FetchClip;
  demonstrate(goal: string): Promise<Demonstration>;
}

/** What a menu is open for: a lane, or a message by its id. */
export interface Subject {
  readonly kind: "lane" | "message";
  readonly target: number;
}

/** How a goal stands. `shown` means that a demonstration or a link reached it, not the student. */
export type Standing = "open" | "won" | "shown" | "seen through";

const freshSession = (goal: string | undefined): Session => ({ goal, values: {}, seed: goalSeed, actions: [] });

/** What a student does in a playground: goals, settings, actions and undo. */
export class PlaygroundStore {
  readonly lessonId: string;
  readonly playground: ShownPlayground;
  readonly playback: Playback;
  readonly view: Signal<ShownPlayground["view"]>;
  readonly selected: Signal<Subject | undefined> = signal();
  readonly standing: Signal<Standing> = signal("open");
  readonly demonstration: Signal<Demonstration | undefined> = signal();
  readonly notice: Signal<string> = signal("");
  /** The earlier sessions, each with the time at which the student left it. */
  readonly history: Signal<readonly SessionAt[]> = signal([]);
  readonly goal: ReadonlySignal<ShownGoal | undefined> = computed(() =>
    this.playground.goals.find(({ id }) => id === this.playback.session.value.goal),
  );
  readonly #engine: PlaygroundEngine;
  /** Whether the moves so far are not the student's own. */
  #isBorrowed = false;
  #wantedUs: number | undefined;

  constructor(lessonId: string, playground: ShownPlayground, engine: PlaygroundEngine) {
    this.lessonId = lessonId;
    this.playground = playground;
    this.#engine = engine;
    this.view = signal(playground.view);
    const { goals } = progress.of(lessonId);
    const first = playground.goals.find(({ id }) => !goals.includes(id));
    this.playback = new Playback(engine.clip, freshSession(first?.id), playground.isLive);
    effect(() => {
      if (this.playback.judgement.value?.isReached === true && this.standing.peek() === "open") this.#reach();
    });
  }

  /** The session as a part of a link; empty if there is nothing to keep. */
  get linkText(): string {
    const { session, nowUs, clip } = this.playback;
    const atUs = nowUs.peek();
    // Actions after the playhead are not what the student sees.
    const actions = session.value.actions.filter((action) => action.atUs <= atUs);
    return clip.peek() === undefined ? "" : sessionText({ session: { ...session.value, actions }, atUs });
  }

  /** Starts with the session of a link, or afresh if there is none or it is damaged. */
  async open(link: string): Promise<void> {
    const [fresh, linked] = [this.playback.session.value, parseSession(link)];
    this.#isBorrowed = true;
    if (linked !== undefined && (await this.playback.show(linked.session, linked.atUs))) {
      this.#isBorrowed = this.standing.value !== "open";
      return;
    }
    await this.#start(fresh);
    if (link !== "")
      this.notice.value =
        "The moves in this link are damaged, or are from another version. The playground starts afresh.";
  }

  chooseGoal(id: string | undefined): Promise<void> {
    return this.#start(freshSession(id));
  }

  /** In free play, the timeouts are drawn anew. */
  restart(): Promise<void> {
    const session = this.playback.session.value;
    return this.#start({ ...session, actions: [], seed: session.goal === undefined ? session.seed + 1 : goalSeed });
  }

  change(values: Parameters): Promise<void> {
    const session = this.playback.session.value;
    return this.#start({ ...session, actions: [], values: { ...session.values, ...values } });
  }

  select(subject: Subject | undefined): void {
    this.selected.value = subject;
    this.playback.isHeld.value = subject !== undefined;
  }

  /** Acts at the playhead. Later actions, if the student has gone back in time, are dropped. */
  async act({ verb, target, option }: Act): Promise<void> {
    const { playback } = this;
    if (playback.isBusy.value) return;
    const [session, nowUs] = [playback.session.value, Math.floor(playback.nowUs.value)];
    const actions = [...session.actions.filter(({ atUs }) => atUs <= nowUs), { verb, target, option, atUs: nowUs + 1 }];
    this.select(undefined);
    this.notice.value = actions.length > actionsMax ? `A run has at most ${actionsMax} moves. Start again.` : "";
    if (actions.length > actionsMax || !(await playback.show({ ...session, actions }, nowUs, false))) return;
    this.#remember({ session: { ...session, actions: actions.slice(0, -1) }, atUs: nowUs });
    const wasShown = this.demonstration.value !== undefined;
    this.#endDemonstration();
    if (playback.pace.value !== "playing" || wasShown) playback.pace.value = "action";
  }

  /** Goes back to just before the last action, change of a setting or restart. */
  async undo(): Promise<void> {
    const { session } = this.playback;
    const last = session.value.actions.at(-1);
    const shortened = last && {
      session: { ...session.value, actions: session.value.actions.slice(0, -1) },
      atUs: last.atUs - 1,
    };
    const earlier = this.history.value.at(-1) ?? shortened;
    if (earlier === undefined) return;
    this.history.value = this.history.value.slice(0, -1);
    this.#reset();
    await this.playback.show(earlier.session, earlier.atUs);
  }

  /** While a slider is dragged, only its latest position is run. */
  async seek(atUs: number): Promise<void> {
    const { playback } = this;
    const isSeeking = this.#wantedUs !== undefined;
    [this.#wantedUs, playback.pace.value] = [atUs, "paused"];
    this.select(undefined);
    if (isSeeking) return;
    for (let shownUs = -1; shownUs !== this.#wantedUs; ) {
      shownUs = this.#wantedUs;
      await playback.show(playback.session.value, shownUs);
    }
    this.#wantedUs = undefined;
  }

  togglePlay(): void {
    const { pace, nowUs, showsUntilUs = Number.POSITIVE_INFINITY } = this.playback;
    this.select(undefined);
    if (nowUs.value >= showsUntilUs) this.#endDemonstration();
    pace.value = pace.value === "playing" ? "paused" : "playing";
  }

  step(): void {
    this.select(undefined);
    this.playback.pace.value = "step";
  }

  async demonstrate(): Promise<void> {
    const { playback } = this;
    const shown = await this.#engine.demonstrate(this.goal.value!.id).catch((thrown: Error) => thrown);
    if (shown instanceof Error) {
      playback.error.value = shown.message;
      return;
    }
    await this.#start(shown.session);
    [this.demonstration.value, this.#isBorrowed, playback.showsUntilUs] = [shown, true, shown.untilUs];
    [playback.endUs.value, playback.pace.value] = [shown.untilUs, "playing"];
  }

  /** The student says that the goal can't be reached, and is right. */
  seeThrough(): void {
    this.standing.value = "seen through";
    this.playback.pace.value = "paused";
    progress.win(this.lessonId, this.goal.value!.id);
  }

  async #start(session: Session): Promise<void> {
    const { playback } = this;
    if (playback.clip.value !== undefined)
      this.#remember({ session: playback.session.value, atUs: playback.nowUs.value });
    this.#reset();
    this.#isBorrowed = false;
    if (!(await playback.show(session, 0))) return;
    const runs = this.playground.isLive && this.goal.value?.isPaused !== true && !prefersStill();
    if (runs) playback.pace.value = "playing";
  }

  #reset(): void {
    this.select(undefined);
    this.#endDemonstration();
    this.playback.judgement.value = undefined;
    [this.standing.value, this.notice.value, this.playback.pace.value] = ["open", "", "paused"];
  }

  #remember(earlier: SessionAt): void {
    this.history.value = [...this.history.value.slice(-actionsMax), earlier];
  }

  #endDemonstration(): void {
    [this.demonstration.value, this.playback.showsUntilUs] = [undefined, undefined];
  }

  #reach(): void {
    const { pace } = this.playback;
    this.standing.value = this.#isBorrowed ? "shown" : "won";
    if (pace.peek() === "playing") pace.value = "paused";
    if (!this.#isBorrowed) progress.win(this.lessonId, this.goal.peek()!.id);
  }
}
