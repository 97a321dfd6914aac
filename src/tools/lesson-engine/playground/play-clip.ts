/*
 * Runs a session from its start, and returns one stretch of it. No state is kept between two calls, so undo, a link and
 * a look back are all the same: another session, or another time.
 */
import { clone, equal } from "../../../model/index.ts";
import { microseconds, type Snapshot } from "../../simulator/index.ts";
import { processOf, roleOf } from "../label-events.ts";
import { shortStrip } from "../ring.ts";
import { type Arena, arenaOf, type Venue } from "./arena.ts";
import type { Beat, Clip, LaneState, Offer, Session } from "./clip.ts";
import { driveRun, type Instant, type Watcher } from "./drive-run.ts";
import { judgeRun } from "./judge-run.ts";
import type { LiveRun } from "./live-run.ts";
import { type Choice, laneChoices, messageChoices, timersAt } from "./offers.ts";
import { Replayer } from "./players.ts";
import { isHeld, isWaiting } from "./traffic.ts";

/** A clip costs as much as the run before it, so the clips of a long run are longer. */
const instantsMaxOf = ({ events }: LiveRun): number => 16 + events.length / 250;
/** The views are drawn this often in a second. */
const samplesPerSecond = 4;
/** The limit between two instants. */
const samplesMax = 24;
/** The length of a clip of a live playground in which nothing is pending. */
const idleSeconds = 6;

const offerOf = ({ told: _told, take: _take, ...offer }: Choice): Offer => offer;

const laneStateOf = (run: LiveRun, lane: number, snapshot: Snapshot): LaneState => {
  const { picture, run: own } = run.arena;
  const node = processOf(picture, lane);
  const names = timersAt(run, lane).flatMap(({ name, isManual }) => (isManual ? [] : name));
  const [timer] = snapshot.timers
    .filter((one) => one.node === node && names.includes(one.name))
    .toSorted((one, other) => one.dueAtMs - other.dueAtMs);
  return {
    role: roleOf(picture, lane, snapshot),
    face: own.face?.(lane, snapshot) ?? null,
    strip: shortStrip(own.strip?.(lane, snapshot)),
    isCutOff: run.cutOff.includes(node),
    timer: timer && { setUs: timer.setAtMs * microseconds, dueUs: timer.dueAtMs * microseconds },
    offers: laneChoices(run, lane, snapshot).map(offerOf),
  };
};

/** A lesson's views may not expect every state that a student can reach. The run goes on without them. */
const viewsOf = (arena: Arena, snapshot: Snapshot): Beat["views"] => {
  try {
    // A view may contain arrays of the state, which the run goes on to change.
    return clone(arena.views(snapshot));
  } catch (error) {
    return [{ kind: "lines", title: "The lesson can't draw this state", lines: [{ text: String(error) }] }];
  }
};

const beatOf = (run: LiveRun): Beat => {
  const { snapshot, arena, traffic } = run;
  const open = traffic.open.toSorted((one, other) => Number(one.isFolded) - Number(other.isFolded));
  return {
    atUs: run.agenda.now,
    isInstant: true,
    views: viewsOf(arena, snapshot),
    values: { ...arena.values },
    coaching: arena.goal?.coach?.(snapshot, arena.values) ?? "",
    lanes: arena.board.lanes.map((_, lane) => laneStateOf(run, lane, snapshot)),
    messages: open.map((flight) => ({
      id: flight.id,
      text: flight.text,
      tone: flight.tone,
      state:
        flight.pending === undefined
          ? "waits for the partition to end"
          : isHeld(flight)
            ? "held back"
            : flight.isDelayed
              ? "delayed"
              : "",
      isWaiting: isWaiting(flight),
      detail: flight.detail,
      offers: messageChoices(run, flight, snapshot).map(offerOf),
    })),
  };
};

/** Records the beats from a time on. It ends the clip wherever a verdict may change, since only the end is judged. */
class ClipRecorder implements Watcher {
  readonly beats: Beat[] = [];
  isAtRest = false;
  readonly #arena: Arena;
  readonly #fromUs: number;
  readonly #isStill: boolean;
  #instants = 0;
  #lastInstantUs = 0;
  #judgement: Clip["judgement"] | undefined;

  constructor(arena: Arena, fromUs: number, isStill: boolean) {
    this.#arena = arena;
    this.#fromUs = fromUs;
    this.#isStill = isStill;
  }

  before(run: LiveRun): void {
    const last = this.beats.at(-1);
    if (last === undefined) return;
    const views = viewsOf(this.#arena, run.snapshot);
    if (!equal(views, last.views)) this.beats.push({ ...last, atUs: run.agenda.now, isInstant: false, views });
  }

  after({ run, events, hasActed, nextUs }: Instant): number | undefined {
    const { now } = run.agenda;
    if (now < this.#fromUs) return Math.min(nextUs, this.#fromUs);
    const isFirst = this.beats.length === 0;
    const { isLive, board } = this.#arena;
    this.isAtRest = !Number.isFinite(nextUs) && !isLive;
    if (isFirst || hasActed || events.length > 0) {
      const before = this.#judgement;
      const judgement = judgeRun(run);
      this.#judgement = judgement;
      this.#lastInstantUs = now;
      this.beats.push(beatOf(run));
      // A checker of histories speaks only when the run ends, so an answer to a client ends the clip too.
      const isDecisive = hasActed || !equal(before, judgement) || events.some(({ kind }) => kind === "answer");
      if (isFirst ? this.#isStill : isDecisive) return undefined;
      if (!isFirst) this.#instants++;
      if (this.#instants >= instantsMaxOf(run)) return undefined;
    }
    const untilUs = Number.isFinite(nextUs) ? nextUs : this.#lastInstantUs + idleSeconds * board.usPerSecond;
    if (this.isAtRest || now >= untilUs) return undefined;
    const sampleUs = Math.max(board.usPerSecond / samplesPerSecond, (untilUs - this.#lastInstantUs) / samplesMax);
    return Math.min(untilUs, now + Math.ceil(sampleUs));
  }
}

const clipIn = (arena: Arena, session: Session, fromUs: number, isStill: boolean): Clip => {
  const recorder = new ClipRecorder(arena, fromUs, isStill);
  const { run, chronicle, startUs, limit } = driveRun(arena, new Replayer(session.actions), recorder);
  // The checks at the end of the run may have named events, which the views mark.
  const beats = [...recorder.beats, beatOf(run)];
  const { lines, ...past } = chronicle.since(beats[0]!.atUs);
  return {
    ...past,
    lines: lines.filter(({ text }) => text !== ""),
    board: { ...arena.board, startUs },
    fromUs: beats[0]!.atUs,
    untilUs: run.agenda.now,
    beats,
    judgement: judgeRun(run),
    isAtRest: recorder.isAtRest,
    limit,
  };
};

/**
 * The clip that starts at `fromUs`, or at the end of the opening if that is later. A still clip has no length. Throws
 * `UsageError` if the session is not possible.
 */
export const playClip = (venue: Venue, session: Session, fromUs: number, isStill: boolean): Clip =>
  clipIn(arenaOf(venue, session), session, fromUs, isStill);

/** A moving clip that nobody watches. It has no views, which take most of a clip's time. */
export const playUnseen = (venue: Venue, session: Session, fromUs: number): Clip =>
  clipIn({ ...arenaOf(venue, session), views: () => [] }, session, fromUs, false);
