import type { Message } from "../../model/index.ts";
import { deadlineUs } from "../simulator/engine/liveness.ts";
import type { SimulatedNode } from "../simulator/engine/simulated-node.ts";
import { microseconds } from "../simulator/engine/virtual-time.ts";
import type { World } from "../simulator/engine/world.ts";
import type { Entry } from "./relay-agenda.ts";
import type { StepBegin } from "./relay-protocol.ts";
import { lagUsMaxOf } from "./scaled-clock.ts";

const lateShareMax = 0.05;

const msText = (us: number): string => `${Math.ceil(us / 100) / 10} ms`;

/** Notices when the machine is slower than the scenario's timing model allows. Planned pauses do not count. */
export class TimingMonitor {
  /** The first broken assumption, in words. */
  broken: string | undefined;
  /** The longest time that a step began after it was due. */
  lagUs = 0;
  readonly #world: World;
  readonly #lagUsMax: number;
  readonly #afterWindow = { steps: 0, late: 0 };

  constructor(world: World) {
    this.#world = world;
    this.#lagUsMax = lagUsMaxOf(world.input);
  }

  /**
   * Describes the lag if it uses up much of the liveness timeout, and is undefined otherwise. That much lag makes a run
   * useless in every model. The run rarely recovers from it, since timeouts then cause retries, which add to the load.
   */
  get overload(): string | undefined {
    const limitUs = deadlineUs(this.#world.input.setup, 1) / 4;
    return this.lagUs > limitUs ? `it fell ${msText(this.lagUs)} behind the scenario` : undefined;
  }

  /**
   * Describes the late steps if the delays did not become bounded after the fault window, and is undefined otherwise. A
   * few late steps are tolerated, since they cannot prevent progress.
   */
  get unstable(): string | undefined {
    const { steps, late } = this.#afterWindow;
    if (late <= lateShareMax * steps) return undefined;
    return `after the faults had ended, ${late} of ${steps} steps began more than ${msText(this.#lagUsMax)} late`;
  }

  get #isBounded(): boolean {
    return this.#lagUsMax > 0;
  }

  step(node: SimulatedNode, { dueUs, lagUs }: Pick<StepBegin, "dueUs" | "lagUs">): void {
    const unplannedUs = dueUs + lagUs - Math.max(dueUs, node.pausedUntil);
    this.lagUs = Math.max(this.lagUs, unplannedUs);
    const isLate = this.#isBounded && unplannedUs > this.#lagUsMax;
    if (this.#world.healed) {
      this.#afterWindow.steps++;
      this.#afterWindow.late += Number(isLate);
    }
    if (isLate)
      this.broken ??= `a step of ${node.name} began ${msText(unplannedUs)} late, and the model allows ${msText(this.#lagUsMax)}`;
  }

  /** A message was not delivered before `atUs`. */
  undelivered({ item: { from, to }, dueUs, madeUs }: Entry<Message>, atUs: number): void {
    const { nodes, input } = this.#world;
    const { name, pausedUntil } = nodes[to]!;
    const resumedUs = pausedUntil > 0 ? pausedUntil + this.#lagUsMax : 0;
    const latestUs = Math.max(dueUs, madeUs + input.dials.delayMsMax * microseconds, resumedUs);
    if (this.#isBounded && atUs > latestUs)
      this.broken ??= `a message from ${nodes[from]!.name} to ${name} took ${msText(atUs - madeUs)}, and the model allows ${msText(latestUs - madeUs)}`;
  }
}
