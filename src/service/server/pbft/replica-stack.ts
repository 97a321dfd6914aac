import { network, stack } from "../../../model/index.ts";
import { featureNames, introductionsFeature } from "../../host/transport/features.ts";
import { keyValueMachine } from "../../store/index.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import { digestOf } from "../../wire/pbft/request-proof.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import type { ConsensusOptions } from "../replica/raft-stack.ts";
import { type StoreMachine, storeApplication } from "./application.ts";
import type { ClientTrust } from "./client-trust.ts";
import { type PbftStackFactory, pbftStack } from "./pbft-stack.ts";
import { pbftAdapter } from "./replica-adapter.ts";
import { ReplicaAuthenticator } from "./replica-authenticator.ts";

/** Requests without progress for this long make a backup suspect the primary. */
const requestTimeoutMs = 1_000;
/** Batches between two checkpoints, each of which copies the whole store. */
const checkpointEvery = 256;
/** The number of batches in flight at a time. Meanwhile, further requests are collected for the next batch. */
const pipelineMax = 1;
const gatherMs = 2;
/** Clients whose last result is kept. */
const clientsMax = 1_000;
const batchBytesMax = 262_144;
/** Larger results are not kept, so a client that has lost such a result has to ask again. */
const resultBytesMax = 32_768;

/** A frame must hold the whole store, together with the last results of all clients. */
const frameBytesMax = 128 * 1024 * 1024;

/**
 * A replica that agrees with the others by PBFT. With TLS it needs `trust`.
 *
 * @throws ConfigurationError if the signing key is invalid, or the machine is not the key-value store.
 */
export const pbftHostOptions = (
  configuration: ReplicaConfiguration,
  machine: StoreMachine,
  trust: ClientTrust | undefined,
  buildStack: PbftStackFactory = pbftStack,
): ConsensusOptions => {
  if (machine.name !== keyValueMachine().name)
    throw new ConfigurationError(`a cluster on PBFT runs the key-value store, not "${machine.name}".`);
  const replicas = configuration.members.map(({ id }) => id).sort((one, other) => one - other);
  const signing = new ReplicaAuthenticator(configuration, trust);
  const options: Parameters<PbftStackFactory>[0] = {
    application: storeApplication(machine),
    replicas,
    requestTimeoutMs,
    checkpointEvery,
    pipelineMax,
    gatherMs,
    clientsMax,
    batchSizeMax: batchBytesMax,
    sizeOf: (operation) => operation.length,
    isKept: (result) => result.length <= resultBytesMax,
    digestOf,
    isTransferable: (request) => signing.isTransferable(request),
  };
  return {
    stack: stack(pbftAdapter(machine, replicas), { replica: buildStack(options, network("pbft")) }),
    signing,
    limits: { frameBytesMax },
    admitsForgetful: true,
    // A replica that lies must not decide whom the others connect to.
    features: featureNames.filter((name) => name !== introductionsFeature),
  };
};
