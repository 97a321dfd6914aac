/*
 * A worker for a student's code. A static host sends no policy with a worker's script, and such a worker ignores the
 * page's. One that starts from a blob inherits the policy of its document. So it starts in a frame that has a policy
 * without any network, and that has no origin, so that the page and its storage are out of reach.
 */
import { studioUrl } from "../../course/course-index.ts";
import type { SimulatorWorker } from "../../page/simulator.ts";

/** A compiled hand-in. `code` is an expression for its `TopLevel`. */
export interface HandInCode {
  /** The name of its exercise. */
  readonly exercise: string;
  readonly code: string;
  /** The specifiers of the exercise's modules that it imports. */
  readonly supplied: readonly string[];
  /** The source of each line of the code, as `file.ts:12`; null if it has none. */
  readonly sourceLines: readonly (string | null)[];
}

export class SandboxedWorker implements SimulatorWorker {
  onmessage: SimulatorWorker["onmessage"] = null;
  onerror: SimulatorWorker["onerror"] = null;
  readonly #frame = Object.assign(document.createElement("iframe"), { hidden: true, title: "Sandbox" });
  readonly #port: MessagePort;
  #failure: ErrorEvent | undefined;

  /** `script` is the text of the exercise's script. */
  constructor(script: string) {
    const { port1, port2 } = new MessageChannel();
    const status = new MessageChannel();
    this.#port = port1;
    port1.onmessage = (event) => this.onmessage?.(event);
    status.port1.onmessage = ({ data }) => {
      this.#failure = new ErrorEvent("error", { message: String(data) });
      this.onerror?.(this.#failure);
    };
    this.#frame.sandbox.add("allow-scripts");
    this.#frame.src = studioUrl("sandbox/frame.html");
    // The frame has no origin that could be named.
    const start = (): void => this.#frame.contentWindow!.postMessage(script, "*", [port2, status.port2]);
    this.#frame.addEventListener("load", start, { once: true });
    document.body.append(this.#frame);
  }

  /** Must precede the first question. */
  load(handIn: HandInCode): this {
    this.#port.postMessage(handIn);
    return this;
  }

  postMessage(message: unknown): void {
    if (this.#failure !== undefined) this.onerror?.(this.#failure);
    this.#port.postMessage(message);
  }

  /** A worker ends with its document. */
  terminate(): void {
    this.#port.close();
    this.#frame.remove();
  }
}
