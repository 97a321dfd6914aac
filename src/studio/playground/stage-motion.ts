import type { Clip, Flight } from "../../tools/lesson-engine/playground/clip.ts";
import { shareAt } from "../../tools/lesson-engine/playground/flight-path.ts";
import type { Subject } from "./playground-store.ts";

/** Something on the stage that can be touched. Its place is in the units of the drawing. */
export interface Spot extends Subject {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Whether it is the label of something that has a spot of its own. */
  readonly isLabel?: true;
}

/** A message as it is shown now. */
export interface Traveller extends Flight {
  readonly share: number;
  readonly isLost: boolean;
}

/** A new message moves this far at once, so that it can be seen and touched while time stands still. */
const headStart = 0.26;
const headStartMs = 350;
const scrollMs = 120;
/** For how many seconds of the run a cross marks a lost message. */
const lostSeconds = 1.2;

/** The movements that only help the eye, and so follow the real time. Everything else comes from the run. */
export class StageMotion {
  /** Whether another frame would look different even if the run stood still. */
  isMoving = false;
  readonly #bornMs = new Map<number, number>();
  #jumps = -1;
  #skips = true;
  #realMs = 0;
  #passedMs = 0;
  #topRow = 0;

  /** Starts a frame. After a jump in time, and with reduced motion, everything is in its place at once. */
  frame(realMs: number, jumps: number, isReduced: boolean): void {
    if (jumps !== this.#jumps) this.#bornMs.clear();
    this.#skips = isReduced || jumps !== this.#jumps;
    this.#passedMs = Math.min(50, realMs - this.#realMs);
    this.#realMs = realMs;
    this.#jumps = jumps;
    this.isMoving = false;
  }

  /** The messages in transit, and those that were just lost. */
  travellers({ flights, board }: Clip, nowUs: number): readonly Traveller[] {
    return flights.flatMap((flight) => {
      const { id, path, end } = flight;
      const hasEnded = end !== undefined && end.atUs <= nowUs;
      const isGone = hasEnded && (end.fate === "delivered" || nowUs > end.atUs + lostSeconds * board.usPerSecond);
      if (path[0]!.atUs > nowUs || isGone) return [];
      if (!this.#bornMs.has(id)) this.#bornMs.set(id, this.#skips ? Number.NEGATIVE_INFINITY : this.#realMs);
      const age = Math.min(1, (this.#realMs - this.#bornMs.get(id)!) / headStartMs);
      this.isMoving ||= age < 1;
      const covered = hasEnded ? path.at(-1)!.share : shareAt(flight, nowUs);
      const share = age * (2 - age) * (headStart + (1 - headStart) * covered);
      return { ...flight, share, isLost: hasEnded && age === 1 };
    });
  }

  /** The top row of a view that scrolls towards `wanted`. */
  topRow(wanted: number): number {
    const rest = wanted - this.#topRow;
    this.#topRow =
      this.#skips || Math.abs(rest) < 0.01 ? wanted : this.#topRow + rest * Math.min(1, this.#passedMs / scrollMs);
    this.isMoving ||= this.#topRow !== wanted;
    return this.#topRow;
  }
}
