import type { OperatorAction } from "../../replication/index.ts";
import type { OperatorRequest } from "../../wire/client-protocol.ts";

/** The action that an operator's request asks of the replica. */
export const actionOf = (request: Exclude<OperatorRequest, { readonly kind: "status" }>): OperatorAction => {
  if (request.kind === "transfer") return { kind: "transfer", to: request.to };
  if (request.kind === "address") return { kind: "address", member: request.member, address: request.address };
  if (request.kind === "enable") return { kind: "enable", feature: request.feature };
  if (request.kind === "restore") return { kind: "restore", restore: request.restore };
  const { voters, learners, removed } = request;
  return { kind: "change members", change: { voters, learners, removed } };
};
