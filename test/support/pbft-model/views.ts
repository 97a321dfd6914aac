// When a replica changes its view, and when its timers run.
import type { Queued, Requests } from "./requests.ts";
import type { Rounds } from "./rounds.ts";
import { type Context, executedIn, hasFired, isPrimary, isSentToAll, sentIn } from "./rule.ts";
import type { Step } from "./subject.ts";

const idleReportsMin = 16;
const doublingsMax = 16;

export class Views {
  readonly #context: Context;
  readonly #requests: Requests;
  readonly #rounds: Rounds;
  /** By replica, the highest view that it has asked for. */
  readonly #asked = new Map<number, number>();
  /** The oldest convincing request at the time that the timer started. */
  #watched: Queued["request"]["body"] | undefined;
  #wasWaiting = false;
  /** Idle reports in a row. An execution may or may not end the row. */
  #idle = { least: 0, most: 1 };

  constructor(context: Context, requests: Requests, rounds: Rounds) {
    this.#context = context;
    this.#requests = requests;
    this.#rounds = rounds;
  }

  check(step: Step): void {
    const { config, environment } = this.#context;
    const { input, m, before, after } = step;
    if (input.kind === "restart") this.#asked.clear();
    const change = m?.kind === "view-change" && environment.isValid(m) ? m.change : undefined;
    const primary = before.view % config.n;
    const hasResigned =
      change?.signer === primary &&
      change.body.view === before.view + 1 &&
      (this.#asked.get(primary) ?? 0) <= before.view;
    if (change !== undefined) this.#ask(change.signer, change.body.view);
    this.#checkView(step, hasResigned);
    if (!after.isInView) this.#ask(config.self, after.view);
    if (!after.isInView && (before.view !== after.view || input.kind === "restart" || hasFired(step, "progress")))
      this.#checkViewChange(step);
    this.#checkNewView(step);
    this.#checkSuspicion(step);
    this.#checkBackoff(step);
  }

  #ask(replica: number, view: number): void {
    this.#asked.set(replica, Math.max(view, this.#asked.get(replica) ?? 0));
  }

  #askedFor(fits: (view: number) => boolean): number {
    return [...this.#asked.values()].filter(fits).length;
  }

  #checkView(step: Step, hasResigned: boolean): void {
    const { config, environment, must } = this.#context;
    const { input, m, before, after } = step;
    if (
      m?.kind === "new-view" &&
      environment.isValid(m) &&
      m.newView.body.view >= before.view + Number(before.isInView)
    ) {
      const { view, changes } = m.newView.body;
      must("a valid new view is entered", after.isInView && after.view === view);
      must(
        "a new view brings its checkpoint",
        changes.every(({ body }) => body.stable.sequence <= after.stable),
      );
      return;
    }
    const leaves =
      (before.isInView && hasResigned) ||
      (before.isInView && input.kind === "restart" && isPrimary(config, before)) ||
      (hasFired(step, "suspect") && this.#wasWaiting) ||
      hasFired(step, "newView");
    const joined = [...this.#asked.values()].sort((a, b) => b - a)[config.f] ?? 0;
    must(
      "a replica moves on after a timeout, with f + 1 others, or with its primary, and not otherwise",
      after.view === Math.max(before.view + Number(leaves), joined),
    );
    if (!step.hasEnteredView)
      return must("a replica stays in its view", after.isInView === (before.isInView && after.view === before.view));
    must(
      "a primary announces its view",
      isPrimary(config, after) && isSentToAll(config, step, "new-view", environment.isValid.bind(environment)),
    );
  }

  #checkViewChange(step: Step): void {
    const { config, environment, must } = this.#context;
    const { view } = step.after;
    must(
      "a replica outside a view sends and repeats its own view change",
      isSentToAll(
        config,
        step,
        "view-change",
        ({ change }) => change.signer === config.self && change.body.view === view,
      ),
    );
    for (const m of sentIn(step, "view-change", config.others[0])) {
      const { stable, prepared } = m.change.body;
      const isReported = ([sequence, committedIn]: readonly [number, number]): boolean =>
        sequence <= stable.sequence ||
        prepared.some(({ order: { body } }) => body.sequence === sequence && body.view === committedIn);
      must(
        "a view change has the certificate behind each commit",
        environment.isValid(m) && [...this.#rounds.committedIn].every(isReported),
      );
    }
  }

  #checkNewView({ input, before, after, started }: Step): void {
    const { config, must } = this.#context;
    const hasQuorumLeft = !after.isInView && this.#askedFor((view) => view >= after.view) >= config.quorum;
    must("the timer for a new view runs once a quorum has left", after.running.has("newView") === hasQuorumLeft);
    if (started.has("newView") && input.kind !== "restart")
      must("further view changes don't prolong it", !before.running.has("newView") || before.view !== after.view);
    if (!after.isInView && isPrimary(config, after))
      must("a quorum of view changes starts the view", this.#askedFor((view) => view === after.view) < config.quorum);
  }

  #checkSuspicion(step: Step): void {
    const { must } = this.#context;
    const { input, before, after, started, hasEnteredView } = step;
    const { queue, isUrged } = this.#requests;
    const oldest = queue.find(({ convinces }) => convinces)?.request.body;
    const hasBatch = [...this.#rounds.current].some(
      ([sequence, { isAccepted }]) => isAccepted && sequence > after.executed,
    );
    const isWaiting = after.isInView && (hasBatch || oldest !== undefined);
    const hasExecuted = executedIn(step).length > 0;
    const ranOn =
      before.running.has("suspect") && !hasFired(step, "suspect") && !hasEnteredView && input.kind !== "restart";
    const runs = after.running.has("suspect");
    if (isWaiting && (hasBatch || isUrged || hasExecuted || hasEnteredView || ranOn))
      must("a replica that waits for its primary has a timer", runs);
    if (!isWaiting && (hasExecuted || !after.isInView || !ranOn)) must("an idle replica suspects no primary", !runs);
    const isServed = !queue.some(
      ({ request: { body } }) => body.client === this.#watched?.client && body.timestamp === this.#watched.timestamp,
    );
    if (ranOn && runs)
      must(
        "the timer restarts when the oldest request is served, and never before: no client starves",
        started.has("suspect") === (hasExecuted && isServed),
      );
    if (started.has("suspect")) this.#watched = oldest;
    this.#wasWaiting = isWaiting;
  }

  #checkBackoff(step: Step): void {
    const { config, must } = this.#context;
    const { input, before, after, started, s } = step;
    const hasExecuted = executedIn(step).length > 0;
    const { least, most } = this.#idle;
    if (input.kind === "restart") this.#idle = { least: 0, most: 1 };
    else if (after.running.has("suspect") || (hasFired(step, "progress") && !after.isInView))
      this.#idle = { least: 0, most: 0 };
    else if (hasFired(step, "progress")) this.#idle = { least: least + 1, most: most + 1 };
    else if (hasExecuted) this.#idle = { least: 0, most };
    const isIdle = (reports: number): boolean => hasFired(step, "progress") && reports >= idleReportsMin;
    if (after.workingView !== before.workingView)
      must(
        "only progress, a long rest or a restart resets the timeout",
        hasExecuted || isIdle(this.#idle.most) || input.kind === "restart",
      );
    if (isIdle(this.#idle.least) || (hasExecuted && after.isInView && !this.#wasWaiting))
      must("a view that works resets the timeout", after.workingView === s.lastView);
    const timeoutMs = config.requestTimeoutMs * 2 ** Math.min(after.view - after.workingView, doublingsMax);
    for (const delayMs of [started.get("suspect") ?? [], started.get("newView") ?? []].flat())
      must("the timeout doubles with each view that fails", delayMs === timeoutMs);
  }
}
