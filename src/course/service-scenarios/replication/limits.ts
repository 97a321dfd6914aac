import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { answersAreKept } from "./answers-are-kept.ts";
import { additionsAndQueries, counterMachine } from "./counter.ts";
import { counterLabels } from "./labels.ts";
import { replicate } from "./replicate.ts";
import { replicaLimits, sessionLimits } from "./service-limits.ts";

/** Limits low enough for a few clients to reach, but high enough for one message of one client. */
const limits = {
  waitingMax: 3,
  queriesMax: 3,
  forwarding: { requestsMax: 2, bytesMax: 45 },
} as const;

/** The encoded size of a message's commands if it has only one. Two commands together take 27 bytes. */
const commandBytesMin = 23;

/** A snapshot has three chunks: the header, the sessions and the counter. */
const chunksMax = 3;

/** A scenario in which clients send so many requests that a replica reaches each of its limits. */
export const serviceLimitsScenario: AnyScenario = replicate(counterMachine, {
  limits: { commandsMax: 2 },
  replica: limits,
}).scenario({
  id: "service/limits",
  title: "A service at its limits: too many commands, queries and forwarded requests",
  labels: counterLabels,
  about:
    "Every queue of a replica has a limit, here a few commands, queries, requests or bytes. Clients make new calls before " +
    "the earlier ones have ended, so that each limit is reached. The replica then refuses more. When there is room again, " +
    "it goes on: what it counts must be what is pending.",
  calls: additionsAndQueries,
  clients: 4,
  callsEach: 0,
  pauseMs: 10,
  patienceMs: 3_000,
  uncommittedMax: 3,
  pipelined: 2,
  reaches: (client, replicas) =>
    Array.from({ length: replicas }, (_, replica) => replica).filter((replica) => replica !== (client % 2) % replicas),
  properties: [...replicaLimits({ ...limits, commandBytesMin, chunksMax }), answersAreKept()],
});

const fewSessions = { sessionsMax: 2, commandsMax: 2 } as const;

/** A scenario with more clients than the service allows sessions. */
export const sessionLimitsScenario: AnyScenario = replicate(counterMachine, {
  // A session may be evicted after a twelfth of `expiryMs`.
  limits: { ...fewSessions, expiryMs: 7_200 },
  replica: { passMs: 100 },
}).scenario({
  id: "service/session-limits",
  title: "More clients than sessions: silent ones make room",
  labels: counterLabels,
  about:
    "A service remembers its clients in sessions, here two at a time, and each may have two commands pending. Three clients " +
    "want one. A client that leaves ends its session. One that stays silent loses it to a client that waits, so that no " +
    "client is locked out.",
  calls: additionsAndQueries,
  clients: 3,
  callsEach: 0,
  pauseMs: 10,
  pipelined: 2,
  properties: sessionLimits(fewSessions),
});
