import type { KnownOptions } from "../model/arguments/unknown-options.ts";
import type { ServiceScenario } from "./replicate.ts";
import type { ServiceOptions } from "./replicated-service.ts";

/** The options of `replicate`. */
export const serviceOptions: KnownOptions<ServiceOptions> = {
  limits: { expiryMs: true, sessionsMax: true, commandsMax: true },
  hashEvery: true,
  replica: {
    waitingMax: true,
    queriesMax: true,
    countMs: true,
    passMs: true,
    holdMs: true,
    snapshotEvery: true,
    tells: true,
    epochs: true,
    forwarding: { requestsMax: true, bytesMax: true },
  },
  client: { timeoutMs: true, retryMs: true, spreadsQueries: true, togetherMax: true },
  rules: true,
};

/** The options of the scenario of a service. */
export const scenarioOptions: KnownOptions<ServiceScenario<unknown, unknown>> = {
  id: true,
  title: true,
  about: true,
  rows: true,
  calls: true,
  replicas: true,
  clients: true,
  callsEach: true,
  properties: true,
  specification: true,
  timeoutMs: true,
  pipelined: true,
  reaches: true,
  pauseMs: true,
  windowMs: true,
  patienceMs: true,
  dials: true,
  uncommittedMax: true,
  model: { network: true, nodes: true, timing: true },
};
