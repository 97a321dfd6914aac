import { type NodeId, seeded, type TimerBox } from "../../../model/index.ts";
import { Simulation } from "../engine/simulation.ts";
import { TimedAgenda } from "../engine/timed-agenda.ts";
import { microseconds } from "../engine/virtual-time.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { Timescale } from "./timescale.ts";

/*
 * A protocol does not declare its timeouts, so they are measured. A few pilot runs, with the scenario's own settings
 * and without properties, record each timer that is set. The result depends only on the prepared scenario.
 */

const pilotSeeds = [1, 2, 3];
const pilotEventsMax = 5_000;
/** A harsh run extends its fault window only up to the length in which about this many events are expected. */
const windowEventsMax = 20_000;

/** Records the first nonzero delay of each timer at each process. Later delays may have grown by backoff. */
class TimerWatch extends TimedAgenda {
  readonly #delaysMs: Map<string, number[]>;
  readonly #seen = new Set<string>();

  constructor(delaysMs: Map<string, number[]>) {
    super();
    this.#delaysMs = delaysMs;
  }

  override arm(time: number, until: number, node: NodeId, incarnation: number, box: TimerBox): void {
    super.arm(time, until, node, incarnation, box);
    const timer = `${box.instance.path.replace(/\[\d+\]/g, "")}.${box.name}`;
    if (time === this.now || this.#seen.has(`${node} ${timer}`)) return;
    this.#seen.add(`${node} ${timer}`);
    this.#delaysMs.set(timer, [...(this.#delaysMs.get(timer) ?? []), (time - this.now) / microseconds]);
  }
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]!;

const measure = ({ scenario, setup, model, parameters, dials }: Prepared): Timescale => {
  const delaysMs = new Map<string, number[]>();
  let events = 1;
  let durationMs = 0;
  for (const seed of pilotSeeds) {
    const result = new Simulation({
      scenario: scenario.id,
      setup: { ...setup, properties: [] },
      model,
      parameters,
      dials,
      choices: seeded(seed),
      schedule: "timed",
      agenda: new TimerWatch(delaysMs),
      trace: false,
      cover: "outside",
      laws: { rebuild: false, freeze: true },
      stopAtViolation: true,
      eventsMax: pilotEventsMax,
      seed,
      code: "unknown",
    }).run();
    events += result.events;
    durationMs += result.durationMs;
  }
  const timeoutsMs = new Set([...delaysMs.values()].map((delays) => Math.ceil(median(delays))));
  return {
    timeoutsMs: [...timeoutsMs].sort((a, b) => a - b),
    windowMsMax: Math.ceil((windowEventsMax * durationMs) / events),
  };
};

const measured = new WeakMap<Prepared, Timescale>();

/** Measures the timescale of a scenario on the first call, and caches it. */
export const timescaleOf = (prepared: Prepared): Timescale =>
  measured.getOrInsertComputed(prepared, () => measure(prepared));
