import { type Choices, encode, type Message, type SystemModel } from "../../../model/index.ts";
import { microseconds } from "../engine/virtual-time.ts";
import type { Dials } from "../scenario/settings.ts";
import { delayQuantiles, delaySteps } from "./delay-distribution.ts";
import { fateDecision, fateOf } from "./message-fate.ts";

/** The arrival time of a message that is lost, or delayed beyond the end of the run. */
export const neverArrives = -1;

/** Why a link lost a message. */
export type Loss = "lost" | "severed" | "queue full";

/**
 * Models the links of the network: it decides the loss, duplication and delay of each message. Each random decision is
 * keyed by the link and by the message's sequence number on it, so removing a message from a run does not affect the
 * messages of other links.
 */
export class Carrier {
  readonly #choices: Choices;
  readonly #dials: Dials;
  /** The settings that are read for every message. */
  readonly #linkSettings: Pick<Dials, "bandwidth" | "packetBytes" | "severance" | "duplication" | "loss">;
  readonly #model: SystemModel;
  readonly #n: number;
  readonly #counts: Int32Array;
  readonly #busyUntil: Float64Array;
  /** For each link with a bounded queue: the times at which its queued messages finish transmitting. */
  readonly #queues = new Map<number, number[]>();
  readonly #lossy: boolean;
  /**
   * The global stabilisation time. It is drawn lazily, so that exhaustive runs, which have no delays, do not branch on
   * it.
   */
  #gstUs: number | null = null;
  #boundFactor: number | null = null;
  readonly #quantiles: Float64Array;
  readonly #severed = new Map<number, boolean>();
  readonly #minUs: number;
  readonly #spanUs: number;
  readonly #distancesMs: readonly (readonly number[])[] | undefined;
  #healed = false;
  /**
   * Why the last message passed to `carry` was lost, or null. It is a field so that `carry` allocates no result object.
   */
  lost: Loss | null = null;
  /** Arrival time of the duplicate of the last message passed to `carry`, or `neverArrives`. */
  copyArrives: number = neverArrives;
  /** Whether an edit decided the fate of the last message passed to `carry`. */
  isForced = false;

  constructor(
    choices: Choices,
    dials: Dials,
    model: SystemModel,
    n: number,
    distancesMs?: readonly (readonly number[])[],
  ) {
    this.#choices = choices;
    // Copy the fields into a literal, which has the same hidden class in every run.
    const { bandwidth, packetBytes, severance, duplication, loss } = dials;
    this.#linkSettings = { bandwidth, packetBytes, severance, duplication, loss };
    this.#dials = dials;
    this.#model = model;
    this.#n = n;
    this.#counts = new Int32Array(n * n);
    this.#busyUntil = new Float64Array(n * n);
    this.#lossy = model.network !== "reliable";
    this.#quantiles = delayQuantiles(dials.delays, model.timing !== "asynchronous");
    this.#minUs = dials.delayMsMin * microseconds;
    this.#spanUs = Math.max(0, dials.delayMsMax - dials.delayMsMin) * microseconds;
    this.#distancesMs = distancesMs;
  }

  /** Ends random loss and duplication. */
  heal(): void {
    this.#healed = true;
  }

  /** Number of messages that a link has carried, which is the sequence number of its next message. */
  countOf(link: number): number {
    return this.#counts[link]!;
  }

  /**
   * Returns the arrival time of a message sent now, in microseconds, or `neverArrives`. Sets `lost` and `copyArrives`.
   */
  carry(message: Message, now: number): number {
    const { from, to } = message;
    const link = from * this.#n + to;
    const count = this.#counts[link]!++;
    message.order = count;
    this.lost = null;
    this.copyArrives = neverArrives;
    const forced = this.#choices.forced(fateDecision, link, count);
    this.isForced = forced !== 0;
    if (forced === 1) return neverArrives;
    if (from === to) return now;
    const fate = forced === 0 ? null : fateOf(forced);
    if (fate?.kind === "arrives") return now + fate.afterUs;
    const arrives = this.#draw(message, link, count, now);
    if (fate?.kind === "arrives twice") this.copyArrives = now + fate.afterUs;
    return arrives;
  }

  /** Draws the loss, duplication and delay of a message. */
  #draw(message: Message, link: number, count: number, now: number): number {
    const { from, to } = message;
    const sized = this.#linkSettings.bandwidth > 0 || this.#linkSettings.packetBytes > 0;
    const bytes = sized ? encode(message.body).length : 0;
    if (this.#linkSettings.severance > 0 && this.#isSevered(link)) return this.#lose("severed");
    // A message that is lost in transit still uses bandwidth.
    const start = this.#transmit(link, bytes, now);
    if (start < 0) return this.#lose("queue full");
    const lossy = this.#lossy && !this.#healed;
    if (lossy && this.#isLost(link, count, bytes)) return this.#lose("lost");
    const { duplication } = this.#linkSettings;
    const distanceUs = (this.#distancesMs?.[from]?.[to] ?? 0) * microseconds;
    if (lossy && duplication > 0 && this.#choices.chance("duplicate", link, count, duplication))
      this.copyArrives =
        start + this.#delay(link, count, "delay of the copy", now) + distanceUs + this.#copyDelayUs(link, count);
    return start + this.#delay(link, count, "delay", now) + distanceUs;
  }

  #lose(why: Loss): number {
    this.lost = why;
    return neverArrives;
  }

  /** Whether a Byzantine network drops everything on this link. It is decided once per link. */
  #isSevered(link: number): boolean {
    if (this.#model.network !== "arbitrary") return false;
    let severed = this.#severed.get(link);
    if (severed === undefined) {
      severed = this.#choices.chance("severed", link, 0, this.#linkSettings.severance);
      this.#severed.set(link, severed);
    }
    return severed;
  }

  #isLost(link: number, count: number, bytes: number): boolean {
    const { loss, packetBytes } = this.#linkSettings;
    if (loss === 0) return false;
    const packets = packetBytes > 0 ? Math.max(1, Math.ceil(bytes / packetBytes)) : 1;
    for (let packet = 0; packet < packets; packet++) {
      if (this.#choices.chance(packet === 0 ? "loss" : `loss of packet ${packet}`, link, count, loss)) return true;
    }
    return false;
  }

  /** When the message's last byte is sent; a link sends one message at a time. Negative if the link's queue is full. */
  #transmit(link: number, bytes: number, now: number): number {
    const { bandwidth } = this.#linkSettings;
    if (bandwidth === 0) return now;
    const sentAtUs = Math.max(now, this.#busyUntil[link]!) + Math.ceil((bytes / bandwidth) * microseconds);
    if (!this.#enqueue(link, now, sentAtUs)) return -1;
    this.#busyUntil[link] = sentAtUs;
    return sentAtUs;
  }

  /** Adds a message to a link's queue, or returns false if the queue is full. Reliable links have unbounded queues. */
  #enqueue(link: number, now: number, sentAtUs: number): boolean {
    const { queueMax } = this.#dials;
    if (queueMax === 0 || !this.#lossy) return true;
    const queue = (this.#queues.get(link) ?? []).filter((end) => end > now);
    // The message being transmitted does not count towards the limit.
    const fits = queue.length <= queueMax;
    if (fits) queue.push(sentAtUs);
    this.#queues.set(link, queue);
    return fits;
  }

  /** The extra delay of a duplicate, in microseconds. */
  #copyDelayUs(link: number, count: number): number {
    const { copyDelayMsMax } = this.#dials;
    if (copyDelayMsMax === 0) return 0;
    const step = this.#choices.below("lateness of the copy", link, count, delaySteps);
    return Math.floor((step / delaySteps) * copyDelayMsMax * microseconds);
  }

  #delay(link: number, count: number, name: string, now: number): number {
    const spans = this.#quantiles[this.#choices.below(name, link, count, delaySteps)]!;
    const { timing } = this.#model;
    if (timing === "unknown-bound") return this.#minUs + Math.floor(this.#spanUs * this.#boundFactorOf() * spans);
    const usual = this.#minUs + Math.floor(this.#spanUs * spans);
    if (timing !== "eventually-synchronous" || this.#healed) return usual;
    const gstUs = this.#stabilisationUs();
    if (now >= gstUs) return usual;
    const unstable = this.#minUs + Math.floor(this.#dials.chaosDelayMsMax * microseconds * spans);
    // A message sent before the global stabilisation time (GST) arrives no later than GST plus the delay bound.
    return Math.min(unstable, gstUs - now + this.#minUs + this.#spanUs);
  }

  /** The global stabilisation time, after which an eventually synchronous network is timely. */
  #stabilisationUs(): number {
    this.#gstUs ??= Math.floor(
      (this.#choices.below("gst", 0, 0, delaySteps) / delaySteps) * this.#dials.gstMs * microseconds,
    );
    return this.#gstUs;
  }

  /** Under `unknown-bound` timing: the factor by which this run's delay range exceeds the configured one. */
  #boundFactorOf(): number {
    this.#boundFactor ??=
      1 + Math.floor((this.#choices.below("bound", 0, 0, delaySteps) / delaySteps) * (this.#dials.boundFactorMax - 1));
    return this.#boundFactor;
  }
}
