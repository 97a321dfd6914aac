import type { RunInput } from "../simulator/engine/run-input.ts";
import { Alarm } from "./alarm.ts";
import type { FrameWriter } from "./frame-socket.ts";
import { ProcessSteps } from "./process-steps.ts";
import type { Boot, Input, Report } from "./relay-protocol.ts";
import { msUntil, nowUs, type TimeBase } from "./scaled-clock.ts";

/**
 * An idle process reports this often, since the relay judges events only up to the time that all processes have
 * reached.
 */
const progressMs = 50;
/** After this many steps the process reads its input again, even if the protocol keeps itself busy. */
const stepsPerIterationMax = 500;

/** Runs the steps of a process when they are due by the machine's clock, and sends its reports. */
export class ProcessHost {
  readonly #steps: ProcessSteps;
  readonly #reports: FrameWriter<Report>;
  readonly #time: TimeBase;
  readonly #alarm = new Alarm(() => void this.#turn());
  #isInTurn = false;
  #isStopped = false;

  constructor(input: RunInput, boot: Boot, reports: FrameWriter<Report>) {
    this.#steps = new ProcessSteps(input, boot, (report) => reports.add(report));
    this.#reports = reports;
    this.#time = boot.time;
    this.#wait();
  }

  receive(input: Input): void {
    this.#steps.add(input);
    if (!this.#isInTurn) this.#wait();
  }

  stop(): void {
    this.#isStopped = true;
    this.#alarm.cancel();
    this.#steps.disk.close();
  }

  #wait(): void {
    this.#alarm.set(Math.min(progressMs, msUntil(this.#steps.nextDueUs, this.#time)));
  }

  async #turn(): Promise<void> {
    const steps = this.#steps;
    this.#isInTurn = true;
    // Stop at the current time: messages that are due later may not have been read yet.
    const limitUs = nowUs(this.#time);
    for (let count = 0; count < stepsPerIterationMax && steps.nextDueUs <= limitUs; count++) {
      const work = steps.take();
      // Send the reports before a sync, so that the trace has the cause of everything that a later incarnation finds on
      // the disk.
      if (work.kind === "sync") await this.#reports.flush();
      if (this.#isStopped) return;
      steps.handle(work, nowUs(this.#time));
      if (steps.death !== undefined) return this.#crash(steps.death);
    }
    this.#reports.add(steps.progress(limitUs));
    await this.#reports.flush();
    this.#isInTurn = false;
    if (!this.#isStopped) this.#wait();
  }

  async #crash(death: Report): Promise<void> {
    this.#reports.add(death);
    await this.#reports.flush();
    process.kill(process.pid, "SIGKILL");
  }
}
