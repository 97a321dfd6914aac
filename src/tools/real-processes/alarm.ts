/** Calls a function after a delay, but only once the input that has arrived by then was read. */
export class Alarm {
  readonly #ring: () => void;
  #timer: NodeJS.Timeout | undefined;
  #immediate: NodeJS.Immediate | undefined;

  constructor(ring: () => void) {
    this.#ring = ring;
  }

  /** Sets the alarm. This replaces an earlier setting, unless the alarm is already about to ring. */
  set(delayMs: number): void {
    clearTimeout(this.#timer);
    if (this.#immediate !== undefined) return;
    if (delayMs > 0) this.#timer = setTimeout(() => this.set(0), Math.ceil(delayMs));
    // Node reads its sockets after the timers and before `setImmediate`, so the pending input is read first.
    else
      this.#immediate = setImmediate(() => {
        this.#immediate = undefined;
        this.#ring();
      });
  }

  cancel(): void {
    clearTimeout(this.#timer);
    clearImmediate(this.#immediate);
    this.#immediate = undefined;
  }
}
