/*
 * A replica learns of a new or moved member from the log. If it has missed that entry, and that member now leads, it
 * would never get the entry, because it can't connect to the leader. So members tell each other the addresses that
 * their logs record.
 */
import { fieldsOf, listOf, type NodeId, wholeNumber } from "../../model/index.ts";
import type { Address } from "../address.ts";
import { FrameError } from "../errors.ts";
import type { AddressOptions } from "../node-host-options.ts";
import { isName } from "./directory-info.ts";

/** A member that has joined or moved. */
export interface Introduction extends Address {
  readonly id: NodeId;
}

/** A symbol, so that it is not among the public options. */
export const logged: unique symbol = Symbol("logged members");

export interface MemberOptions extends AddressOptions {
  /** The members whose addresses come from the log. Without it, a node neither makes nor follows introductions. */
  readonly [logged]?: ReadonlySet<NodeId>;
}

export interface Reachable {
  readonly addresses: ReadonlyMap<NodeId, Address>;
  readonly alternates: ReadonlyMap<NodeId, Address>;
}

const introductionsMax = 1_024;

const isPort = (value: unknown): boolean => wholeNumber(value) && (value as number) <= 65_535;
const isList = listOf(fieldsOf<Introduction>({ id: wholeNumber, host: isName, port: isPort }));

/** @throws FrameError unless the body of a message is a list of introductions. */
export const introductionsIn = (body: unknown): readonly Introduction[] => {
  if (!isList(body) || (body as unknown[]).length > introductionsMax)
    throw new FrameError("a malformed list of members");
  return body as Introduction[];
};

/** What a node tells its peers. */
export const introductionsOf = (
  addresses: ReadonlyMap<NodeId, Address>,
  options: MemberOptions,
): readonly Introduction[] =>
  [...addresses].flatMap(([id, { host, port }]) => (options[logged]?.has(id) === true ? { id, host, port } : []));

/** Adds the introduced members to a node's own. What the node knows itself takes precedence, also a removal. */
export const withIntroduced = (
  own: ReadonlyMap<NodeId, Address>,
  options: MemberOptions,
  introduced: readonly Introduction[],
): Reachable => {
  const [addresses, alternates] = [new Map(own), new Map(options.alternates)];
  for (const { id, host, port } of options[logged] === undefined ? [] : introduced) {
    const known = addresses.get(id);
    if (options.removed?.has(id) === true) continue;
    if (known === undefined) addresses.set(id, { host, port });
    else if (!alternates.has(id) && (known.host !== host || known.port !== port)) alternates.set(id, { host, port });
  }
  return { addresses, alternates };
};
