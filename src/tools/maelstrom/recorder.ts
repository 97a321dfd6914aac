import { type Client, NodeRequestError } from "./client.ts";
import { exactText } from "./exact-json.ts";
import type { Call } from "./workloads/workload.ts";

/**
 * The limit on the characters of a history, counting `eventOverhead` for each event. At this size the clients stop
 * early.
 */
const historyLengthMax = 64 * 1024 * 1024;
const eventOverhead = 100;
const examplesMax = 100;

/** A line of the history, in the format that `quorate check` reads. */
export interface HistoryEvent {
  /** The client and its node: `c3@n1`. */
  readonly process: string;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: string;
  readonly key?: number | undefined;
  readonly value: unknown;
  readonly at: number;
  readonly final?: boolean | undefined;
  readonly "seek-to-beginning"?: boolean | undefined;
  readonly error?: string | undefined;
}

export const historyText = (events: readonly HistoryEvent[]): string =>
  events.map((event) => `${exactText(event)}\n`).join("");

/** The first failure of one function with one error. */
export interface FailureExample {
  readonly f: string;
  readonly error: string;
  readonly sentence: string;
}

/** Performs calls and records them. */
export class Recorder {
  readonly #now: () => number;
  readonly #trustsErrors: boolean;
  readonly #examples = new Map<string, FailureExample>();
  readonly events: HistoryEvent[] = [];
  #length = 0;

  /** Without `trustsErrors`, a call may have taken effect whatever its error says. */
  constructor(now: () => number, trustsErrors: boolean) {
    this.#now = now;
    this.#trustsErrors = trustsErrors;
  }

  get isFull(): boolean {
    return this.#length > historyLengthMax;
  }

  get examples(): readonly FailureExample[] {
    return [...this.#examples.values()];
  }

  /** Returns whether the call succeeded. */
  async perform(client: Client, call: Call): Promise<boolean> {
    const { f, key, isFinal, rewinds, perform } = call;
    const value = call.valueAt?.(client) ?? call.value;
    const record = (type: HistoryEvent["type"], shown: unknown, error?: string): void => {
      const process = `${client.name}@${client.node}`;
      const at = Math.round(this.#now() * 1_000) / 1_000;
      this.events.push({
        process,
        type,
        f,
        key,
        value: shown,
        at,
        final: isFinal,
        "seek-to-beginning": rewinds,
        error,
      });
      this.#length += eventOverhead + JSON.stringify(shown).length;
    };
    record("invoke", value);
    try {
      const result = await perform(client);
      // The final reads are made even if the history is full, so they need a higher limit of their own.
      if (this.#length > 4 * historyLengthMax)
        throw new NodeRequestError("not recorded", false, `answered ${f} after the history was full`);
      record("ok", result);
      return true;
    } catch (thrown) {
      if (!(thrown instanceof NodeRequestError)) throw thrown;
      const { label: error, isDefinite, message } = thrown;
      record(isDefinite && this.#trustsErrors ? "fail" : "info", value, error);
      if (this.#examples.size < examplesMax && !this.#examples.has(`${f} ${error}`))
        this.#examples.set(`${f} ${error}`, { f, error, sentence: `${client.node} ${message}.` });
      return false;
    }
  }
}
