import type { Call, Calls, Reply } from "./worker/messages.ts";

/** The build puts this module into `chunks/`, and the editor's files into `studio/editor/`. */
export const editorFile = (name: string): URL => new URL(`../studio/editor/${name}`, import.meta.url);

/** The time for one call. The first call includes the download of the worker. */
const secondsMax = 120;
const pendingMax = 200;

interface Pending {
  readonly resolve: (value: never) => void;
  readonly reject: (error: Error) => void;
}

/** One of the editor's workers. Once it has failed, it rejects every call with the cause. */
export class WorkerClient<Own extends Calls> {
  readonly #worker: Worker;
  readonly #pending: Pending[] = [];
  #deadline: ReturnType<typeof setTimeout> | undefined;
  #failure: Error | undefined;

  constructor(script: string) {
    this.#worker = new Worker(editorFile(script));
    this.#worker.onerror = () => this.close("its code could not be loaded");
    this.#worker.onmessage = ({ data }: MessageEvent<Reply>) => {
      const pending = this.#pending.shift();
      this.#restartDeadline();
      if (data.kind === "returned") pending?.resolve(data.value as never);
      else pending?.reject(new Error(data.message));
    };
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  call<Name extends keyof Own & string>(
    name: Name,
    ...args: Parameters<Own[Name]>
  ): Promise<Awaited<ReturnType<Own[Name]>>> {
    if (this.#pending.length >= pendingMax) this.close("it does not answer");
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#pending.push({ resolve, reject });
      if (this.#pending.length === 1) this.#restartDeadline();
      this.#worker.postMessage({ name, args } satisfies Call);
    });
  }

  close(cause = "the exercise was closed"): void {
    this.#failure ??= new Error(cause);
    this.#worker.terminate();
    clearTimeout(this.#deadline);
    for (const { reject } of this.#pending.splice(0)) reject(this.#failure);
  }

  #restartDeadline(): void {
    clearTimeout(this.#deadline);
    if (this.#pending.length > 0)
      this.#deadline = setTimeout(() => this.close(`it did not answer in ${secondsMax} s`), secondsMax * 1_000);
  }
}
