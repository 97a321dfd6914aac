import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { answersAreKept } from "./answers-are-kept.ts";
import { additionsAndQueries, counterMachine } from "./counter.ts";
import { counterLabels } from "./labels.ts";
import { replicate } from "./replicate.ts";

export const forwardedScenario: AnyScenario = replicate(counterMachine).scenario({
  id: "service/forwarded",
  title: "Request forwarding: clients that cannot reach the leader",
  labels: counterLabels,
  about:
    "The first client never reaches the first replica, and the second client never reaches the second. If such a replica leads, a follower forwards its client's requests. A command that arrives both directly and through a follower counts once.",
  calls: additionsAndQueries,
  callsEach: 0,
  patienceMs: 4_000,
  properties: [answersAreKept()],
  reaches: (client, replicas) =>
    Array.from({ length: replicas }, (_, replica) => replica).filter((replica) => replica !== (client - 1) % replicas),
});
