import type { ReplicaLog } from "./replica-log.ts";

const checkMsMin = 3_000;
/** A status reads the whole state of a custom state machine. The checks take at most this share of the time. */
const checkShareMax = 0.005;

/** Logs when the alarm of the state machine begins and ends, even if no operator asks for the status. */
export class StateAlarm {
  readonly #log: Pick<ReplicaLog, "note">;
  readonly #askStatus: () => void;
  #fault: string | null = null;
  #checkAtMs = 0;

  constructor(log: Pick<ReplicaLog, "note">, askStatus: () => void) {
    this.#log = log;
    this.#askStatus = askStatus;
  }

  tick(): void {
    const startMs = performance.now();
    if (startMs < this.#checkAtMs) return;
    this.#askStatus();
    this.#checkAtMs = startMs + Math.max(checkMsMin, (performance.now() - startMs) / checkShareMax);
  }

  onStatus(fault: string | null): void {
    if (fault === this.#fault) return;
    this.#fault = fault;
    if (fault === null) this.#log.note("cluster", "info", "the alarm of the state machine has ended", "alarm");
    else this.#log.note("cluster", "error", `ALARM: ${fault}`, "alarm");
  }
}
