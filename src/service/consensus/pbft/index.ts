export { clientWithIdentities, type Invocations, pbftClient } from "./client.ts";

export {
  type ClientMessage,
  type Hello,
  isClientMessage,
  type Outcome,
  type ReplicaMessage,
  type Reply,
  type Request,
} from "./messages.ts";
export type { PbftClientOptions, PbftOptions } from "./options.ts";
export { type PbftReplica, pbftReplica } from "./replica.ts";
export type { Application, PbftStatus, ReplicaService } from "./state.ts";
