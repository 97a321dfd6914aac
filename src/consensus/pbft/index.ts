export { clientWithIdentities, type Invocations, type PbftClientOptions, pbftClient } from "./client.ts";
export { clientLinks } from "./client-links.ts";
export {
  type ClientMessage,
  type Hello,
  isClientMessage,
  type Outcome,
  type ReplicaMessage,
  type Reply,
  type Request,
} from "./messages.ts";
export { type PbftOptions, type PbftReplica, pbftReplica } from "./replica.ts";
export type { Application, PbftStatus, Position, ReplicaService } from "./state.ts";
