import type { Write } from "./disk-image.ts";
import type { Instance } from "./instance.ts";
import type { NodeHost } from "./node-host.ts";
import type { Output, OutputGate } from "./output.ts";
import { OutputList } from "./output-list.ts";

/**
 * Collects the writes and outputs of the current step. When the step ends, its writes go to the host as one frame. Each
 * output goes to the gate, together with the position that must be durable before the output may leave the node.
 */
export class StepEffects {
  /** Position of the last frame. Positions count the steps that wrote. */
  issued: number;
  readonly #host: NodeHost;
  readonly #gate: OutputGate;
  #outputs = new OutputList();
  /** An empty list for the next step. Null while outputs are being released, which may start another step. */
  #spare: OutputList | null = new OutputList();
  /** The writes of the current step, from 0 to `#frameEnd`. */
  readonly #frame: Write[] = [];
  #frameEnd = 0;

  constructor(host: NodeHost, gate: OutputGate) {
    this.#host = host;
    this.#gate = gate;
    this.issued = gate.durable;
  }

  /** `early` is the instance that sends this output early, or null. */
  addOutput(output: Output, early: Instance | null): void {
    this.#outputs.push(output, early);
  }

  addWrite(instance: Instance, write: Write): void {
    this.#frame[this.#frameEnd++] = write;
    if (write.kind === "set" || write.kind === "forget") instance.recordPosition = this.issued + 1;
    else instance.logPosition = this.issued + 1;
  }

  /** Ends the step. `instances` are all instances of the node. */
  commit(instances: readonly Instance[]): void {
    if (this.#frameEnd > 0) {
      const frame = this.#frame.slice(0, this.#frameEnd);
      this.#frameEnd = 0;
      this.#host.write(frame, ++this.issued);
    }
    if (this.#outputs.size > 0) this.#release(instances);
  }

  #release(instances: readonly Instance[]): void {
    const outputs = this.#outputs;
    this.#outputs = this.#spare ?? new OutputList();
    this.#spare = null;
    for (let at = 0; at < outputs.size; at++) {
      const sender = outputs.earlyAt(at);
      this.#gate.pass(outputs.at(at), sender === null ? this.issued : earlyPosition(instances, sender));
    }
    outputs.clear();
    this.#spare = outputs;
  }
}

/**
 * The position that an early output waits for. It covers every write so far, even later writes of the same step, except
 * for writes to the sender's own logs.
 */
const earlyPosition = (instances: readonly Instance[], sender: Instance): number => {
  let position = 0;
  for (const instance of instances)
    position = Math.max(position, instance.recordPosition, instance === sender ? 0 : instance.logPosition);
  return position;
};
