/*
 * Linux's timers for retransmissions and keep-alive probes, at one end of a connection. The simulation knows when a peer
 * can't answer. So the timer runs only then, and a healthy connection causes no event.
 */
import type { Task } from "../process/task-queue.ts";

export interface KeepAlive {
  readonly idleUs: number;
  readonly intervalUs: number;
  readonly count: number;
}

/** What the network code needs of its machine. */
export interface KernelSite {
  nowUs(): number;
  after(delayUs: number, work: () => void): Task;
  remark(text: string): void;
  leaveOut(what: string): void;
}

/** What the timer needs of its connection. */
export interface TimedEnd {
  /** How long the kernel retransmits, or 0 if it has nothing to deliver any more. */
  readonly retryUsMax: number;
  /** The peer's kernel has forgotten the connection, so it answers a probe with a reset. */
  readonly isPeerGone: boolean;
  probe(): void;
  timeOut(by: "retransmissions" | "keep-alive probes"): void;
}

/** Up to this age of a segment, Linux's next retransmission is at most 6.4 s away, which the fault `delays` covers. */
const briefBackOffUsMax = 12_600_000;

export class ConnectionTimer {
  readonly #site: KernelSite;
  readonly #end: TimedEnd;
  #keepAlive: KeepAlive | null = null;
  #silentUntilUs = 0;
  #heardAtUs = 0;
  #unacknowledgedSinceUs: number | null = null;
  /** The probes without an answer. */
  #probes = 0;
  #probedAtUs = 0;
  #task: Task | null = null;

  constructor(site: KernelSite, end: TimedEnd) {
    this.#site = site;
    this.#end = end;
  }

  /** Whether a fault keeps a segment or its acknowledgement from arriving. */
  get isSilent(): boolean {
    return this.#site.nowUs() < this.#silentUntilUs;
  }

  get #getsAnswers(): boolean {
    return !this.isSilent && !this.#end.isPeerGone;
  }

  setKeepAlive(keepAlive: KeepAlive | null): void {
    this.#keepAlive = keepAlive;
    this.arm();
  }

  silence(untilUs: number, hasUnacknowledged: boolean): void {
    this.#silentUntilUs = Math.max(this.#silentUntilUs, untilUs);
    if (hasUnacknowledged) this.#unacknowledgedSinceUs ??= this.#site.nowUs();
    this.arm();
  }

  /** The end has sent a segment that needs an acknowledgement. */
  sent(): void {
    if (this.#getsAnswers) return this.heard();
    if (this.#unacknowledgedSinceUs !== null) return;
    this.#unacknowledgedSinceUs = this.#site.nowUs();
    this.arm();
  }

  /** Something has arrived from the peer. */
  heard(): void {
    this.#heardAtUs = this.#site.nowUs();
    this.#probes = 0;
    if (this.#task !== null && this.#unacknowledgedSinceUs === null) this.arm();
  }

  /** Sets or cancels the timer. Call it when `retryUsMax` has changed. */
  arm(): void {
    if (this.#task !== null) this.#task.work = null;
    this.#task = null;
    const sinceUs = this.#unacknowledgedSinceUs;
    const keepAlive = this.#keepAlive;
    const { retryUsMax } = this.#end;
    if (retryUsMax === 0) return;
    // As in Linux, there are no probes while data is unacknowledged.
    if (sinceUs !== null)
      this.#at(Math.min(this.#silentUntilUs, sinceUs + retryUsMax), () => this.#retransmit(sinceUs));
    else if (keepAlive !== null && (this.#probes > 0 || !this.#getsAnswers))
      this.#at(this.#nextProbeUs(keepAlive), () => this.#probe(keepAlive));
  }

  #at(dueUs: number, work: () => void): void {
    this.#task = this.#site.after(Math.max(0, dueUs - this.#site.nowUs()), () => {
      this.#task = null;
      work();
    });
  }

  /** While the peer answered, a probe went out after each `idleUs`. */
  #nextProbeUs({ idleUs, intervalUs }: KeepAlive): number {
    if (this.#probes > 0) return this.#probedAtUs + intervalUs;
    return this.#heardAtUs + idleUs * Math.max(1, Math.ceil((this.#site.nowUs() - this.#heardAtUs) / idleUs));
  }

  #retransmit(sinceUs: number): void {
    if (this.isSilent) return this.#end.timeOut("retransmissions");
    if (this.#site.nowUs() - sinceUs > briefBackOffUsMax)
      this.#site.leaveOut("the wait for TCP's next retransmission after a long outage");
    this.#getThrough();
  }

  #probe({ count }: KeepAlive): void {
    if (this.#probes >= count) return this.#end.timeOut("keep-alive probes");
    if (!this.isSilent) return this.#getThrough();
    this.#probes++;
    this.#probedAtUs = this.#site.nowUs();
    this.arm();
  }

  /** A further fault may lose the reset of a peer that is gone, so the end stays unanswered until the reset arrives. */
  #getThrough(): void {
    if (this.#end.isPeerGone) return this.#end.probe();
    this.#unacknowledgedSinceUs = null;
    this.heard();
  }
}
