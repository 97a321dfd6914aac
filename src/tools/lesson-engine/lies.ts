import { type Blueprint, blueprintOf } from "../../model/contract/stack.ts";
import { type AnyBound, describe, type Links, type NodeId, type TraceEvent } from "../../model/index.ts";
import { Knowledge } from "../simulator/faults/traitors/knowledge.ts";
import {
  type Fields,
  isRecord,
  isSigned,
  isUnsigned,
  mapChildren,
  placesOf,
  rootOf,
  signedTypoIn,
} from "../simulator/faults/traitors/message-parts.ts";
import { type Prepared, type Process, type Setup, UsageError } from "../simulator/index.ts";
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
  const typo = signedTypoIn(message);
  if (typo !== undefined) throw new UsageError(`a signed part of the lie ${typo}`);
  for (const { value } of placesOf(message).flat()) {
    if (!isUnsigned(value)) continue;
    const { signer } = value;
    if (typeof signer !== "number" || names[signer] === undefined)
      throw new UsageError(
        `the signer ${describe(signer, 40)} is not the id of a process: write a number from 0 (${names[0]}) to ${names.length - 1} (${names.at(-1)})`,
      );
  }
};

const fieldsIn = (value: unknown): string | null => (isRecord(value) ? Object.keys(value).sort().join() : null);

/** Throws if a lie was copied from the vocabulary together with its wrapper. Every receiver would drop it. */
export const refuseWrapper = ({ message }: Lie, { vocabulary = [] }: Setup): void => {
  if (!isRecord(message) || !["body", "body,channel"].includes(fieldsIn(message)!)) return;
  const looksLikeEntry = (value: unknown): boolean => vocabulary.some(({ body }) => fieldsIn(body) === fieldsIn(value));
  if (isRecord(message["body"]) && looksLikeEntry(message["body"]) && !looksLikeEntry(message))
    throw new UsageError("the lie has the wrapper { body: MESSAGE } of a vocabulary: pass MESSAGE itself to lies");
};

const lacksProof = (value: unknown): value is Fields & { readonly signer: NodeId } =>
  isRecord(value) && typeof value["signer"] === "number" && "body" in value && !("proof" in value);

const sendsSignature = ({ kind, data }: TraceEvent): boolean =>
  kind === "send" && placesOf(data).some((parts) => parts.some(({ value }) => isSigned(value)));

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
  const withProofs = (value: unknown): unknown => {
    // Inner parts come first, because an outer signature covers them.
    const part = mapChildren(rootOf(value), (child) => withProofs(child.value));
    if (!lacksProof(part)) return part;
    const { signer, body, ...others } = part;
    const signed = knowledge.sign(signer, body);
    if (signed !== undefined) return { ...signed, ...others };
    // A protocol without signatures may have its own fields `signer` and `body`.
    if (Object.keys(others).length > 0 && !events.some(sendsSignature)) return part;
    throw impossibleMove(
      `no traitor has the signature of ${names[signer] ?? signer} on ${describe(body, 100)}. Deliver a message with it to a traitor first, and write the fields in the same order`,
    );
  };
  return withProofs(message);
};
