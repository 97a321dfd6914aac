import type { ErasedModule } from "../../../../model/index.ts";

type Handler = NonNullable<ErasedModule["start"]>;

const mapValues = <From, To>(
  table: { readonly [name: string]: From },
  map: (name: string) => To,
): { readonly [name: string]: To } => Object.fromEntries(Object.keys(table).map((name) => [name, map(name)]));

/**
 * Handles each event with the old or the new version of a module. It starts as the old one, and has that one's disk. So
 * a replica opens files only if the old version has them.
 */
export const switchingModule = (
  from: ErasedModule,
  to: ErasedModule,
  isUpgraded: (s: object, io: object) => boolean,
): ErasedModule => {
  const handler =
    (pick: (module: ErasedModule) => Handler | undefined): Handler =>
    (s, io, ...args) =>
      pick(isUpgraded(s, io) ? to : from)?.(s, io, ...args);
  return {
    ...from,
    ...(from.settled && { settled: handler(({ settled }) => settled) }),
    upon: mapValues(from.upon, (port) =>
      mapValues(from.upon[port]!, (name) => handler(({ upon }) => upon[port]![name])),
    ),
  };
};
