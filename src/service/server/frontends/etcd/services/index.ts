import type { Backend } from "../backend/backend.ts";
import type { Service } from "../service.ts";
import type { Tokens } from "../tokens.ts";
import { authService } from "./auth.ts";
import { guarded } from "./auth-guard.ts";
import { clusterService } from "./cluster.ts";
import { electionService } from "./election.ts";
import { healthService } from "./health.ts";
import { kvService } from "./kv.ts";
import { leaseService } from "./lease.ts";
import { lockService } from "./lock.ts";
import { maintenanceService } from "./maintenance.ts";
import type { Probes } from "./probes.ts";
import { watchService } from "./watch/watch.ts";

/** All methods of the API. */
export const allServices = (backend: Backend, progressMs: number, tokens: Tokens, probes: Probes): Service =>
  guarded(backend, {
    ...authService(backend, tokens),
    ...kvService(backend),
    ...leaseService(backend),
    ...watchService(backend, progressMs),
    ...lockService(backend),
    ...electionService(backend),
    ...clusterService(backend),
    ...maintenanceService(backend),
    ...healthService(probes),
  });
