/*
 * A replica learns of a new or moved member from the log. If it has missed that entry, and that member now leads, it
 * would never get the entry, because it can't connect to the leader. So members tell each other the addresses that
 * their logs record.
 */
import { fieldsOf, listOf, type NodeId, wholeNumber } from "../../../model/index.ts";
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

const introductionsMax = 1_024;

const isPort = (value: unknown): boolean => wholeNumber(value) && (value as number) <= 65_535;
const isIntroduction = fieldsOf<Introduction>({ id: wholeNumber, host: isName, port: isPort });
const isList = listOf(isIntroduction);

/** @throws FrameError unless the body of a message is a list of introductions. */
export const introductionsIn = (body: unknown): readonly Introduction[] => {
  if (!isList(body) || (body as unknown[]).length > introductionsMax)
    throw new FrameError("a malformed list of members");
  return body as Introduction[];
};

/** What a node tells its peers. It leaves out what they would refuse, since that would end every session. */
export const introductionsOf = (
  addresses: ReadonlyMap<NodeId, Address>,
  options: MemberOptions,
): readonly Introduction[] =>
  [...addresses]
    .map(([id, { host, port }]) => ({ id, host, port }))
    .filter((member) => options[logged]?.has(member.id) === true && isIntroduction(member))
    .slice(0, introductionsMax);

/** All addresses of each member, those that the node knows itself first. An introduction can't undo a removal. */
export const withIntroduced = (
  own: ReadonlyMap<NodeId, Address>,
  options: MemberOptions,
  introduced: readonly Introduction[],
): ReadonlyMap<NodeId, readonly Address[]> => {
  const members = new Map([...own].map(([id, address]) => [id, [address]]));
  for (const [id, address] of options.alternates ?? []) members.get(id)?.push(address);
  for (const { id, host, port } of options[logged] === undefined ? [] : introduced) {
    const known = members.get(id) ?? [];
    const isNew = !known.some((address) => address.host === host && address.port === port);
    if (isNew && options.removed?.has(id) !== true) members.set(id, [...known, { host, port }]);
  }
  return members;
};
