// gRPC's health checking protocol, `grpc.health.v1.Health`.
import type { Call } from "../call.ts";
import { enums } from "../schema/messages.ts";
import type { Service } from "../service.ts";
import { canceled, codes, Status } from "../statuses.ts";
import type { Probes } from "./probes.ts";

const pollMs = 500;

const serving = enums.ServingStatus.indexOf("SERVING");
const notServing = enums.ServingStatus.indexOf("NOT_SERVING");
const serviceUnknown = enums.ServingStatus.indexOf("SERVICE_UNKNOWN");

/** The name that stands for the whole server. etcd knows no other. */
const wholeServer = "";

/**
 * Polls the checks of `/readyz` while calls wait for their result. All calls share the polls, so callers without a
 * login can't multiply the reads.
 */
class Readiness {
  readonly #probes: Pick<Probes, "readyz" | "onStop">;
  readonly #waiting = new Set<() => void>();
  #timer: NodeJS.Timeout | undefined;
  #status: number | null = null;
  #pollsStarted = 0;
  /** The results of this poll and of earlier ones are outdated. */
  #pollOutdated = 0;
  #isStopping = false;

  constructor(probes: Pick<Probes, "readyz" | "onStop">) {
    this.#probes = probes;
    probes.onStop(() => {
      this.#isStopping = true;
      this.#stopPolling();
      this.#set(notServing);
    });
  }

  /** Resolves to the status as soon as it differs from `known`. @throws Status when the call is over. */
  async otherThan(known: number | null, call: Call): Promise<number> {
    while (!call.isOver) {
      if (this.#status !== null && this.#status !== known) return this.#status;
      if (this.#timer === undefined && !this.#isStopping) this.#startPolling();
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          this.#waiting.delete(wake);
          withdraw();
          resolve();
        };
        const withdraw = call.onEnd(wake);
        this.#waiting.add(wake);
      });
    }
    throw canceled;
  }

  #startPolling(): void {
    this.#timer = setInterval(() => (this.#waiting.size > 0 ? this.#poll() : this.#stopPolling()), pollMs).unref();
    void this.#poll();
  }

  #stopPolling(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#status = null;
    this.#pollOutdated = this.#pollsStarted;
  }

  /** Polls overlap: a read may wait for seconds after the leader is lost, whereas the next poll fails at once. */
  async #poll(): Promise<void> {
    const number = ++this.#pollsStarted;
    const results = await Promise.allSettled(Object.values(this.#probes.readyz).map(async (check) => check()));
    if (number <= this.#pollOutdated) return;
    this.#pollOutdated = number;
    this.#set(results.every((result) => result.status === "fulfilled" && result.value === null) ? serving : notServing);
  }

  #set(status: number): void {
    if (status === this.#status) return;
    this.#status = status;
    for (const wake of this.#waiting) wake();
  }
}

export const healthService = (probes: Pick<Probes, "readyz" | "onStop">): Service => {
  const readiness = new Readiness(probes);
  return {
    HealthCheck: async ({ service }, call) => {
      if (service !== wholeServer) throw new Status(codes.notFound, "unknown service");
      return { status: await readiness.otherThan(null, call) };
    },
    HealthList: async (_request, call) => ({
      statuses: [{ key: wholeServer, value: { status: await readiness.otherThan(null, call) } }],
    }),
    HealthWatch: async ({ service }, output, call) => {
      if (service !== wholeServer) {
        // The protocol keeps the call open, since a server may learn of a service later.
        output.send({ status: serviceUnknown });
        return new Promise((resolve) => call.onEnd(resolve));
      }
      for (let status: number | null = null; ; await output.drained()) {
        status = await readiness.otherThan(status, call);
        output.send({ status });
      }
    },
  };
};
