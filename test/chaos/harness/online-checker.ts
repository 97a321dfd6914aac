import { type CoordinationRecord, checkCoordination } from "quorate/check";
import type { HistoryRecorder } from "./history-recorder.ts";
import { checkHistory } from "./verdict.ts";

const pollMs = 500;
/** The history is rechecked whenever it has grown by this factor, which bounds the total cost to a few full checks. */
const growth = 1.5;
const operationsMin = 200;
const checkMsMax = 1_000;

/** Checks the history while it grows, so that a run can stop soon after a violation. */
export class OnlineChecker {
  readonly #recorder: HistoryRecorder;
  readonly #records: readonly CoordinationRecord[];
  readonly #timer: NodeJS.Timeout;
  #checked = operationsMin;
  hasViolation = false;

  constructor(recorder: HistoryRecorder, records: readonly CoordinationRecord[]) {
    this.#records = records;
    this.#recorder = recorder;
    this.#timer = setInterval(() => this.#check(), pollMs);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const { operations } = this.#recorder;
    if (this.hasViolation || operations < growth * this.#checked) return;
    this.#checked = operations;
    this.hasViolation =
      checkHistory(this.#recorder, checkMsMax).verdict === "violated" ||
      checkCoordination(this.#records).some(({ kind }) => kind === "violated");
  }
}
