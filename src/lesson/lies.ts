import { type Blueprint, blueprintOf } from "../model/contract/stack.ts";
import { type AnyBound, describe, type Links, type NodeId, type TraceEvent } from "../model/index.ts";
import { Knowledge } from "../simulate/faults/traitors/knowledge.ts";
import { isRecord, mapSignatures, placesOf } from "../simulate/faults/traitors/message-parts.ts";
import { type Prepared, type Process, UsageError } from "../simulate/index.ts";
import { impossibleMove } from "./input-steps.ts";

/** A move of `runMoves`: a traitor sends a message that its protocol would not send. */
export interface Lie {
  readonly kind: "lie";
  readonly from: string;
  readonly to: string;
  readonly message: unknown;
  readonly port: string | undefined;
}

/**
 * A traitor sends a message, which arrives at once. Write a signed part as `{ signer, body }`. If the traitor's top
 * module has several ports, `port` names the one to send on.
 */
export const lies = (from: string, to: string, message: unknown, port?: string): Lie => ({
  kind: "lie",
  from,
  to,
  message,
  port,
});

/** The request that makes a traitor send a message. */
export const lieRequest = "lie";

/** Adds the request to the top module, so that a lie passes through the same links as the module's own messages. */
const lying = (top: Blueprint, name: string, wanted: readonly Lie["port"][]): Blueprint => {
  if (top.kind === "among" || top.kind === "shared") return { ...top, one: lying(top.one, name, wanted) };
  if (top.kind !== "module") throw new UsageError(`${name} cannot lie, because its stack has no module at the top`);
  const ports = Object.keys(top.below);
  if (wanted.some((port) => (port === undefined ? ports.length !== 1 : !ports.includes(port))))
    throw new UsageError(`give each lie of ${name} one of these ports as its fourth argument: ${ports.join(", ")}`);
  const send = (_s: object, io: object, ...[to, message, port = ports[0]]: readonly unknown[]): void =>
    (io as { readonly [port: string]: Links<unknown>["requests"] })[port as string]!.send(to as NodeId, message);
  const { upon } = top.module;
  return { ...top, module: { ...top.module, upon: { ...upon, request: { ...upon["request"], [lieRequest]: send } } } };
};

/** Lets the senders of the lies send anything. */
export const withLiars = (prepared: Prepared, all: readonly Lie[]): Prepared => {
  const { setup, model } = prepared;
  if (all.length > 0 && model.nodes !== "byzantine")
    throw new UsageError(`a ${model.nodes} process cannot lie: pass the option model: { nodes: "byzantine" }`);
  const corrupt = (process: Process): Process => {
    const ports = all.flatMap(({ from, port }) => (from === process.name ? [port] : []));
    if (ports.length === 0) return process;
    return { ...process, stack: lying(blueprintOf(process.stack), process.name, ports) as AnyBound };
  };
  // A variant of the swarm would replace the processes.
  const { swarm: _drawn, ...fixed } = setup;
  return { ...prepared, setup: { ...fixed, processes: setup.processes.map(corrupt) } };
};

/** Every receiver would reject such a signature, so the run would pass without playing its attack. */
const refuseUnknownSigners = (message: unknown, names: readonly string[]): void => {
  for (const { value } of placesOf(message).flat()) {
    if (!isRecord(value) || Object.keys(value).sort().join() !== "body,signer") continue;
    const { signer } = value;
    if (typeof signer !== "number" || names[signer] === undefined)
      throw new UsageError(
        `the signer ${describe(signer, 40)} is not the id of a process: write a number from 0 (${names[0]}) to ${names.length - 1} (${names.at(-1)})`,
      );
  }
};

/** Fills in the signatures of a lie. Traitors have only their own keys, and the signatures that they have received. */
export const signedByTraitors = (
  message: unknown,
  traitors: readonly NodeId[],
  events: readonly TraceEvent[],
  names: readonly string[],
): unknown => {
  refuseUnknownSigners(message, names);
  const knowledge = new Knowledge(traitors);
  for (const { kind, node, data } of events)
    if (kind === "deliver" && traitors.includes(node!)) knowledge.learn({ channel: 0, keys: null, body: data });
  return mapSignatures(message, (signer, body) => {
    const signed = knowledge.sign(signer, body);
    if (signed !== undefined) return signed;
    throw impossibleMove(
      `no traitor has the signature of ${names[signer]} on ${describe(body, 100)}. Deliver a message with it to a traitor first, and write the fields in the same order`,
    );
  });
};
