import { RateLimiter } from "../../host/rate-limiter.ts";
import { refusalsPerSecondMax } from "../../host/transport/refusal-log.ts";
import { RepeatLimiter } from "../../host/transport/repeat-limiter.ts";

/** Counts all refused clients, and reports the refusals at a limited rate so that they don't flood the log. */
export class ClientRefusals {
  count = 0;
  readonly #limiter = new RateLimiter(refusalsPerSecondMax);
  readonly #repeated = new RepeatLimiter();
  readonly #report: (error: Error) => void;

  constructor(report: (error: Error) => void) {
    this.#report = report;
  }

  /** Records `count` connections that were refused for one reason. */
  readonly add = (error: Error, count = 1): void => {
    this.count += count;
    if (this.#repeated.allows(error.message) && this.#limiter.allows()) this.#report(error);
  };
}
