import type { ScenarioFile } from "../engine/user-scenario.ts";
import type { Question, QuestionKind, Questions, Reply } from "../engine/worker-messages.ts";

/** How long a run may keep the worker busy. Downloads don't count. */
const secondsMax = 20;
/** Questions without that limit. They run no protocol, so they can't loop, but they may process millions of events. */
const unbudgeted: ReadonlySet<QuestionKind> = new Set(["read", "layOut", "export"]);
/** The limit of every question, with its downloads. */
const secondsMaxInAll = 300;

/** Asks the worker. Rejects with a sentence for the user. */
export type Ask = <K extends QuestionKind>(kind: K, ask: Questions[K]["ask"]) => Promise<Questions[K]["answer"]>;

/** A worker, or what stands for one. */
export interface SimulatorWorker {
  onmessage: ((event: MessageEvent<Reply>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  postMessage(question: Question): void;
  terminate(): void;
}

/** The simulator, in a worker. A run that does not end is stopped with its worker, and a new one takes over. */
export class Simulator {
  readonly #startWorker: () => SimulatorWorker;
  #worker: SimulatorWorker | null = null;
  #isClosed = false;
  #queue: Promise<unknown> = Promise.resolve();
  #abort: ((error: Error) => void) | null = null;
  /** The questions to repeat to a new worker: those that load the user's file, and the run on the screen. */
  #loaded: Question | null = null;
  #shown: Question | null = null;

  constructor(startWorker: () => SimulatorWorker) {
    this.#startWorker = startWorker;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** A second simulator with the same code, which keeps another run. */
  another(): Simulator {
    const other = new Simulator(this.#startWorker);
    other.#loaded = this.#loaded;
    return other;
  }

  /** Ends the worker, and rejects the pending question. The next question starts another one. */
  stop(sentence = "Stopped."): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#abort?.(new Error(sentence));
  }

  /** Ends the worker permanently. Questions are rejected with an empty message, so the user sees no error. */
  close(): void {
    this.#isClosed = true;
    this.stop("");
  }

  /** Questions are answered in their order. Rejects with a sentence for the user. */
  ask<K extends QuestionKind>(kind: K, ask: Questions[K]["ask"]): Promise<Questions[K]["answer"]> {
    return this.#enqueue(() => this.#answer({ kind, ask })) as Promise<Questions[K]["answer"]>;
  }

  /**
   * Loads a version of the user's file in a new worker, and lets `work` ask that worker before any other question is
   * sent. If loading or `work` fails, later questions go to the earlier version and its run.
   */
  switchFile<T>(file: ScenarioFile, work: (ask: Ask) => Promise<T>): Promise<T> {
    return this.#enqueue(async () => {
      const earlier = [this.#loaded, this.#shown] as const;
      this.stop("");
      this.#loaded = null;
      this.#shown = null;
      let last: Promise<unknown> = this.#answer({ kind: "load", ask: { file } });
      // Once the worker is stopped, every further question fails with the same error as the question that was pending.
      const ask = (kind: QuestionKind, question: object): Promise<unknown> => {
        if (this.#worker !== null) last = this.#answer({ kind, ask: question });
        return last;
      };
      try {
        await last;
        return await work(ask as Ask);
      } catch (thrown) {
        this.stop("");
        [this.#loaded, this.#shown] = earlier;
        throw thrown;
      }
    });
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #answer(question: Question): Promise<unknown> {
    if (this.#isClosed) throw new Error("");
    const shows = ["run", "read", "tell"].includes(question.kind);
    if (this.#worker === null) {
      this.#worker = this.#startWorker();
      for (const earlier of [this.#loaded, shows ? null : this.#shown]) if (earlier !== null) await this.#send(earlier);
    }
    const answer = await this.#send(question);
    if (question.kind === "load") this.#loaded = question;
    if (shows) this.#shown = question;
    return answer;
  }

  #send(question: Question): Promise<unknown> {
    const worker = this.#worker!;
    const stopAfter = (seconds: number, cause: string): ReturnType<typeof setTimeout> =>
      setTimeout(() => this.stop(`The run was stopped after ${seconds} s. ${cause}`), seconds * 1_000);
    const deadline = stopAfter(secondsMaxInAll, "It is too long, or its code did not finish loading.");
    let watchdog: typeof deadline | undefined;
    const onHeartbeat = (): void => {
      clearTimeout(watchdog);
      if (!unbudgeted.has(question.kind))
        watchdog = stopAfter(secondsMax, "It is too long, or its code loops forever.");
    };
    return new Promise((resolve, reject) => {
      this.#abort = reject;
      worker.onmessage = ({ data }: MessageEvent<Reply>) => {
        if (data === "alive") onHeartbeat();
        else if ("error" in data) reject(new Error(data.error));
        else resolve(data.answer);
      };
      worker.onerror = ({ message }) =>
        this.stop(`The simulator failed: ${message ?? "its code could not be loaded."}`);
      worker.postMessage(question);
    }).finally(() => {
      for (const timer of [deadline, watchdog]) clearTimeout(timer);
    });
  }
}
