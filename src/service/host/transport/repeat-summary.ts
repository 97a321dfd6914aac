/** Occurrences that one event stands for. The event is the last of them. Times are milliseconds since 1970. */
export interface Repeats {
  readonly count: number;
  readonly firstAtMs: number;
  readonly lastAtMs: number;
}

const checkMs = 10_000;
const pauseMsMax = 10 * 60 * 1_000;
/** A topic without an event for this long is forgotten. It is counted in checks, since the clock may be set back. */
const quietChecks = 6;
/** The events of further topics share one topic. */
const topicsMax = 32;
const topicLengthMax = 300;

interface Topic<Event> {
  passesLeft: number;
  held: { readonly event: Event; readonly repeats: Repeats } | null;
  pauseMs: number;
  waitedMs: number;
  checksSinceEvent: number;
}

/**
 * Keeps repeated events from flooding a log. The first events of a topic pass at once. Later ones are counted, and
 * reported as one event after pauses that double. So every event is reported or counted, and memory is bounded.
 */
export class RepeatSummary<Event> {
  readonly #passesMax: number;
  readonly #report: (event: Event, repeats: Repeats | undefined) => void;
  readonly #topics = new Map<string | null, Topic<Event>>();
  #timer: NodeJS.Timeout | undefined;

  constructor(passesMax: number, report: (event: Event, repeats: Repeats | undefined) => void) {
    this.#passesMax = passesMax;
    this.#report = report;
  }

  /** Adds an event that stands for `count` occurrences. */
  add(name: string, event: Event, count = 1): void {
    const topic = this.#topicOf(name.slice(0, topicLengthMax));
    const nowMs = Date.now();
    const before = topic.held?.repeats;
    const repeats = { count: count + (before?.count ?? 0), firstAtMs: before?.firstAtMs ?? nowMs, lastAtMs: nowMs };
    topic.checksSinceEvent = 0;
    if (topic.passesLeft === 0) topic.held = { event, repeats };
    else {
      topic.passesLeft--;
      this.#report(event, count === 1 ? undefined : repeats);
    }
  }

  /** Reports all events that are held, and forgets the topics. */
  flush(): void {
    const topics = [...this.#topics.values()];
    this.#topics.clear();
    this.#stopChecking();
    for (const topic of topics) this.#release(topic);
  }

  #topicOf(name: string): Topic<Event> {
    const key = this.#topics.has(name) || this.#topics.size < topicsMax ? name : null;
    let topic = this.#topics.get(key);
    if (topic === undefined) {
      topic = { passesLeft: this.#passesMax, held: null, pauseMs: checkMs, waitedMs: 0, checksSinceEvent: 0 };
      this.#topics.set(key, topic);
      this.#timer ??= setInterval(() => this.#check(), checkMs).unref();
    }
    return topic;
  }

  #check(): void {
    for (const [key, topic] of this.#topics) {
      topic.checksSinceEvent++;
      const isQuiet = topic.checksSinceEvent > quietChecks;
      if (isQuiet) this.#topics.delete(key);
      if (topic.held !== null) topic.waitedMs += checkMs;
      if (isQuiet || topic.waitedMs >= topic.pauseMs) this.#release(topic);
    }
    if (this.#topics.size === 0) this.#stopChecking();
  }

  #release(topic: Topic<Event>): void {
    const { held } = topic;
    if (held === null) return;
    topic.held = null;
    topic.waitedMs = 0;
    topic.pauseMs = Math.min(2 * topic.pauseMs, pauseMsMax);
    this.#report(held.event, held.repeats);
  }

  #stopChecking(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}
