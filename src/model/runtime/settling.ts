import type { Instance } from "./instance.ts";
import type { NodeHost } from "./node-host.ts";

/**
 * Tracks the modules of a node that need `settled` when the host has no more input available: those that have received
 * input since their last `settled`. A module that defines `idle` is asked at the end of the step whether it has
 * anything to send. If it doesn't, the host saves an event.
 */
export class Settling {
  readonly #host: NodeHost;
  readonly #instances: Instance[] = [];
  /**
   * The number of entries of the array that are in use. The array is never emptied, since it would then have to grow
   * again each time.
   */
  #end = 0;
  /**
   * The instances before this position certainly need `settled`. For the others, `idle` decides at the end of the step.
   */
  #decided = 0;
  #isAsked = false;

  constructor(host: NodeHost) {
    this.#host = host;
  }

  /** A module received input. */
  touch(instance: Instance): void {
    const { settled, idle } = instance.module;
    if (settled === undefined || instance.settledWanted) return;
    instance.settledWanted = true;
    this.#instances[this.#end++] = instance;
    if (idle === undefined) this.#ask();
  }

  /** The step is over: removes the modules that have nothing to send. */
  decide(): void {
    if (this.#decided === this.#end) return;
    for (let at = this.#decided; at < this.#end; at++) {
      const instance = this.#instances[at]!;
      if (!instance.dropped && instance.module.idle?.(instance.state, instance.io) === true)
        instance.settledWanted = false;
      else this.#instances[this.#decided++] = instance;
    }
    this.#end = this.#decided;
    if (this.#end > 0) this.#ask();
  }

  /** The host has no more input available: visits each waiting module once. */
  take(each: (instance: Instance) => void): void {
    const end = this.#end;
    this.#end = 0;
    this.#decided = 0;
    this.#isAsked = false;
    for (let at = 0; at < end; at++) {
      const instance = this.#instances[at]!;
      instance.settledWanted = false;
      if (!instance.dropped) each(instance);
    }
  }

  /** Restores the waiting modules of a node that is recreated from its state, without asking them. */
  restore(instances: readonly Instance[]): void {
    for (const instance of instances) this.touch(instance);
    this.#decided = this.#end;
    if (this.#end > 0) this.#ask();
  }

  /** The port paths of the waiting modules. */
  paths(): readonly string[] {
    return this.#instances.slice(0, this.#end).map(({ path }) => path);
  }

  /** Removes modules that were dropped. */
  drop(gone: ReadonlySet<Instance>): void {
    let kept = 0;
    let decided = 0;
    for (let at = 0; at < this.#end; at++) {
      const instance = this.#instances[at]!;
      if (gone.has(instance)) continue;
      this.#instances[kept++] = instance;
      if (at < this.#decided) decided++;
    }
    this.#end = kept;
    this.#decided = decided;
  }

  #ask(): void {
    if (this.#isAsked) return;
    this.#isAsked = true;
    this.#host.wantSettled();
  }
}
