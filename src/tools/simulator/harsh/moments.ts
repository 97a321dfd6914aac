import { type Choices, hashWord, type NodeId } from "../../../model/index.ts";

/** The name of the decision to attack at a moment. The shrinker finds such attacks by this name, to remove them. */
export const aimDecision = "aim";

/** The settings that determine at which moments a run attacks. `Moments` defines the terms. */
export interface Aim {
  readonly unitMs: number;
  /** How many of the protocol's actions are watched. */
  readonly actionsWatched: number;
  /**
   * The probability of an attack on a watched action: `newRate` if the action is new at its node, and `routineRate`
   * otherwise.
   */
  readonly newRate: number;
  readonly routineRate: number;
}

/** One occurrence of an action at a node, chosen for an attack. */
export interface Moment {
  /** Identifies the random draws of the attack. */
  readonly id: number;
  /** The bookmarks that `hit` received when this node took the same action earlier, oldest first. */
  readonly earlier: readonly number[];
}

/** The history of one action at one node. */
interface Sighting {
  readonly rank: number;
  lastMs: number;
  count: number;
  readonly bookmarks: number[];
}

const bookmarksMax = 6;
const ranks = 1 << 16;

/**
 * Picks the moments at which a run is attacked. This class knows nothing of the protocol and sees only *actions*: a
 * node sends a kind of message, writes to its disk, or answers a client. An action is *new* if the node has not taken
 * it for a unit of time, and *routine* otherwise. Votes, and the first messages of a new leader or a restarted node,
 * are new. Heartbeats are routine.
 *
 * Each action draws a random rank when it first occurs, and a run *watches* only the actions with the highest ranks. A
 * run that watches few actions attacks the same step of the protocol again and again, at whichever node takes that
 * step.
 */
export class Moments {
  readonly #choices: Choices;
  readonly #aim: Aim;
  readonly #sightings = new Map<number, Sighting>();
  /** The highest ranks so far, in descending order. */
  #watched: readonly number[] = [];

  constructor(choices: Choices, aim: Aim) {
    this.#choices = choices;
    this.#aim = aim;
  }

  /**
   * Records an action, and returns a moment if the action is to be attacked. `bookmark` is stored, and appears in
   * `Moment.earlier` when the same node takes the same action again. The nemesis uses the number of messages sent to
   * the node so far as the bookmark.
   */
  hit(node: NodeId, action: number, nowMs: number, bookmark: number): Moment | undefined {
    const which = (action & 0xfffff) * 64 + (node & 63);
    const sighting = this.#sightings.get(which) ?? this.#firstSighting(which, action & 0xfffff);
    // The messages of a broadcast are one action.
    if (sighting.rank < this.#watched.at(-1)! || sighting.lastMs === nowMs) return undefined;
    const { unitMs, newRate, routineRate } = this.#aim;
    const rate = nowMs - sighting.lastMs > unitMs ? newRate : routineRate;
    sighting.lastMs = nowMs;
    const count = sighting.count++;
    const isHit = this.#choices.chance(aimDecision, which, count, rate);
    const moment = isHit ? { id: hashWord(which, count) & 0xfffffff, earlier: [...sighting.bookmarks] } : undefined;
    sighting.bookmarks.push(bookmark);
    if (sighting.bookmarks.length > bookmarksMax) sighting.bookmarks.shift();
    return moment;
  }

  #firstSighting(which: number, action: number): Sighting {
    const rank = this.#choices.below("harsh/rank", action, 0, ranks);
    this.#watched = [...new Set([...this.#watched, rank])].sort((a, b) => b - a).slice(0, this.#aim.actionsWatched);
    const sighting = { rank, lastMs: Number.NEGATIVE_INFINITY, count: 0, bookmarks: [] };
    this.#sightings.set(which, sighting);
    return sighting;
  }
}
