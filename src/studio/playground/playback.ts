import { batch, computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { Beat, Clip, Judgement, Session } from "../../tools/lesson-engine/playground/clip.ts";

/** Asks the worker for a stretch of a session. */
export type FetchClip = (session: Session, fromUs: number, isStill: boolean) => Promise<Clip>;

/** How far time runs: not at all, to the end of the last action, to the next visible event, or on and on. */
type Pace = "paused" | "action" | "step" | "playing";

const clipsAheadMax = 4;
/** How long an action plays. All these times are real, not virtual. */
const actionMs = 650;
/** How long an action of a demonstration plays. */
const shownActionMs = 1300;
const stepMs = 600;
/** The limit for a gap without messages. */
const gapMsMax = 4000;

/** The playhead of a session. It fetches the clips ahead of itself. */
export class Playback {
  readonly session: Signal<Session>;
  readonly nowUs: Signal<number> = signal(0);
  /** The latest time that has been shown. */
  readonly endUs: Signal<number> = signal(0);
  readonly pace: Signal<Pace> = signal("paused");
  readonly speed: Signal<number> = signal(1);
  /** Whether time stands still for a moment, because a menu is open or the pointer is on a list. */
  readonly isHeld: Signal<boolean> = signal(false);
  readonly isBusy: Signal<boolean> = signal(true);
  readonly judgement: Signal<Judgement | undefined> = signal();
  readonly error: Signal<string> = signal("");
  /** Counts the jumps in time, after which nothing moves into its place. */
  jumps = 0;
  /** A demonstration slows down at each action, and stops at this time. */
  showsUntilUs: number | undefined;
  /** Playing pauses at this time, once. */
  pausesAtUs: number | undefined;
  readonly #clips: Signal<readonly Clip[]> = signal([]);
  readonly clip: ReadonlySignal<Clip | undefined> = computed(() => this.#clips.value[0]);
  readonly beat: ReadonlySignal<Beat | undefined> = computed(() => {
    const beats = this.clip.value?.beats;
    return beats?.findLast(({ atUs }) => atUs <= this.nowUs.value) ?? beats?.[0];
  });
  /** Whether the playhead has reached a time after which nothing happens by itself. */
  readonly isAtEnd: ReadonlySignal<boolean> = computed(() => {
    const clip = this.clip.value;
    return clip !== undefined && (clip.isAtRest || clip.limit !== "") && this.nowUs.value >= clip.untilUs;
  });
  readonly #fetch: FetchClip;
  readonly #isLive: boolean;
  /** Counts the loads, so that a late answer for an earlier one is ignored. */
  #version = 0;
  #isFetching = false;

  constructor(fetch: FetchClip, session: Session, isLive: boolean) {
    this.#fetch = fetch;
    this.#isLive = isLive;
    this.session = signal(session);
  }

  /** Shows a session at a time. A session that can't run changes nothing. Resolves to whether it is shown. */
  async show(session: Session, atUs: number, isJump = true): Promise<boolean> {
    const version = ++this.#version;
    this.pausesAtUs = undefined;
    this.isBusy.value = true;
    const clip = await this.#fetch(session, Math.floor(atUs), isJump).catch((thrown: Error) => thrown);
    if (version !== this.#version) return false;
    batch(() => {
      this.isBusy.value = false;
      this.error.value = clip instanceof Error ? clip.message : "";
      if (clip instanceof Error) return;
      if (session !== this.session.value) this.endUs.value = clip.fromUs;
      this.session.value = session;
      this.#clips.value = [clip];
      this.nowUs.value = clip.fromUs;
      if (isJump) this.judgement.value = clip.judgement;
      this.jumps += Number(isJump);
    });
    void this.#fetchAhead();
    return !(clip instanceof Error);
  }

  /** Goes to the end of the action that is being shown, so that the next action can't overtake it. */
  async finishAction(): Promise<void> {
    if (this.pace.value !== "action") return;
    this.pace.value = "paused";
    const endUs = this.#actionEndUs(this.clip.value!);
    if (endUs > this.nowUs.value && (await this.show(this.session.value, endUs)))
      this.endUs.value = Math.max(this.endUs.value, this.nowUs.value);
  }

  /** Lets real time pass. With `skips`, it goes straight to the end of an action or a step. */
  advance(realMs: number, skips: boolean): void {
    if (this.isBusy.value || this.isHeld.value || this.pace.value === "paused") return;
    if (this.nowUs.value >= this.clip.value!.untilUs && this.#clips.value.length > 1) {
      this.#clips.value = this.#clips.value.slice(1);
      void this.#fetchAhead();
    }
    const clip = this.clip.value!;
    const now = this.nowUs.value;
    const pace = this.pace.value;
    const stopUs = this.#stopUs(clip);
    const wantedUs = skips && pace !== "playing" ? stopUs : now + realMs * this.#rate(clip);
    const next = Math.max(now, Math.min(wantedUs, stopUs, clip.untilUs));
    batch(() => {
      this.nowUs.value = next;
      this.endUs.value = Math.max(next, this.endUs.value);
      if (next >= stopUs || (this.isAtEnd.value && pace !== "playing")) this.pace.value = "paused";
      if (this.pausesAtUs !== undefined && next >= this.pausesAtUs) this.pausesAtUs = undefined;
      if (next >= clip.untilUs) this.judgement.value = clip.judgement;
    });
  }

  #actionEndUs({ board }: Clip): number {
    const action = this.session.value.actions.findLast(({ atUs }) => atUs <= this.nowUs.value + 1);
    return action === undefined ? 0 : action.atUs + board.tickUs;
  }

  #stopUs(clip: Clip): number {
    const never = Number.POSITIVE_INFINITY;
    if (this.pace.value === "action") return this.#actionEndUs(clip);
    if (this.pace.value === "step") return clip.moments.find(({ atUs }) => atUs > this.nowUs.value)?.atUs ?? never;
    return this.showsUntilUs ?? this.pausesAtUs ?? never;
  }

  /** Virtual microseconds in a real millisecond. */
  #rate(clip: Clip): number {
    const { board, moments, fromUs, untilUs } = clip;
    const now = this.nowUs.value;
    const pace = this.pace.value;
    const isShown = this.showsUntilUs !== undefined;
    if (pace === "action") return board.tickUs / actionMs;
    if (isShown && now < this.#actionEndUs(clip)) return (this.speed.value * board.tickUs) / shownActionMs;
    const lastUs = Math.max(fromUs, moments.findLast(({ atUs }) => atUs <= now)?.atUs ?? 0);
    const gapUs = (moments.find(({ atUs }) => atUs > now)?.atUs ?? untilUs) - lastUs;
    const isIdle = !this.#isLive && this.beat.value!.messages.every(({ isWaiting }) => isWaiting);
    const usual = board.usPerSecond / 1000;
    if (pace === "step") return Math.max(usual, gapUs / stepMs);
    return this.speed.value * Math.max(usual, isIdle ? gapUs / gapMsMax : 0);
  }

  async #fetchAhead(): Promise<void> {
    if (this.#isFetching) return;
    this.#isFetching = true;
    for (;;) {
      const clips = this.#clips.value;
      const version = this.#version;
      const last = clips.at(-1);
      if (
        last === undefined ||
        last.isAtRest ||
        last.limit !== "" ||
        clips.length >= clipsAheadMax ||
        this.isBusy.value
      )
        break;
      const clip = await this.#fetch(this.session.value, last.untilUs, false).catch(
        ({ message }: Error): Clip => ({ ...last, fromUs: last.untilUs, limit: message || "The page was closed." }),
      );
      if (version === this.#version) this.#clips.value = [...this.#clips.value, clip];
    }
    this.#isFetching = false;
  }
}
