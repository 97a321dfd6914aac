import { type Output, OutputGate } from "../../../model/index.ts";

/** An output gate that exposes its held outputs, so that they can be saved in a node's image. */
export class StepGate extends OutputGate {
  readonly #leave: (output: Output) => void;
  #waiting: { readonly output: Output; readonly after: number }[] = [];
  #position = 0;

  constructor(leave: (output: Output) => void) {
    super(leave);
    this.#leave = leave;
  }

  /** The held outputs, in order of issue. */
  get waiting(): readonly { readonly output: Output; readonly after: number }[] {
    return this.#waiting;
  }

  override get durable(): number {
    return this.#position;
  }

  override get held(): number {
    return this.#waiting.length;
  }

  override pass(output: Output, after: number): void {
    if (after <= this.#position) this.#leave(output);
    else this.#waiting.push({ output, after });
  }

  override advance(position: number): void {
    if (position <= this.#position) return;
    this.#position = position;
    const waiting = this.#waiting;
    this.#waiting = waiting.filter(({ after }) => after > position);
    for (const { output, after } of waiting) if (after <= position) this.#leave(output);
  }
}
