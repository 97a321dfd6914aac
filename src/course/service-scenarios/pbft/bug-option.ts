// The public constructors of PBFT's modules. They are the constructors that a cluster uses, plus the deprecated option
// `bug`.

import type { Module } from "../../../model/index.ts";
import { type ClientSpec, clientModule, clientSettingsOf } from "../../../service/consensus/pbft/client.ts";
import type { PbftClientOptions, PbftOptions } from "../../../service/consensus/pbft/options.ts";
import { type PbftReplica, replicaModule, settingsOf } from "../../../service/consensus/pbft/replica.ts";
import { faultyReplicas } from "./faulty-replicas.ts";

/**
 * A replica of Practical Byzantine Fault Tolerance. It replicates a service over n ≥ 3f + 1 replicas, of which f may
 * lie. The primary numbers the requests, and a quorum prepares and commits each one. If the primary makes no progress,
 * a quorum replaces it. The protocol is safe under any delays, and live once they are bounded. Links must authenticate
 * the sender, and may lose messages.
 *
 * Source: Castro and Liskov 1999, Practical Byzantine Fault Tolerance, section 4.
 */
export const pbftReplica = <State, Operation, Result>(
  options: PbftOptions<State, Operation, Result>,
): PbftReplica<Operation, Result> => {
  const moduleOf = (options.bug && faultyReplicas[options.bug]) ?? replicaModule;
  return moduleOf(settingsOf(options)) as unknown as PbftReplica<Operation, Result>;
};

/**
 * A client of PBFT. It sends a request to the primary, and after a timeout to all replicas. It accepts a result that
 * f + 1 replicas agree on, since one of them is correct.
 *
 * Source: Castro and Liskov 1999, section 4.1.
 */
export const pbftClient = <Operation, Result>(options: PbftClientOptions): Module<ClientSpec<Operation, Result>> => {
  const settings = clientSettingsOf(options);
  return clientModule(options.bug === "believes-first-reply" ? { ...settings, replyQuorum: 1 } : settings, null);
};
