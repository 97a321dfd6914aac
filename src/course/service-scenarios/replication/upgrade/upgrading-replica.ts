import type { ErasedModule, Incarnation } from "../../../../model/index.ts";

type Handler = NonNullable<ErasedModule["start"]>;

const mapValues = <From, To>(
  table: { readonly [name: string]: From },
  map: (name: string) => To,
): { readonly [name: string]: To } => Object.fromEntries(Object.keys(table).map((name) => [name, map(name)]));

/**
 * Runs the old replica until it restarts, and the new one from then on. As leader, a replica logs the `setting` and the
 * `policy` of its own version.
 */
export const upgradingReplica = (from: ErasedModule, to: ErasedModule): ErasedModule => {
  const handler =
    (pick: (module: ErasedModule) => Handler | undefined): Handler =>
    (s, io, ...args) => {
      const { incarnation } = io as { readonly incarnation: Incarnation };
      pick(incarnation === 0 ? from : to)?.(s, io, ...args);
    };
  return {
    ...from,
    start: handler(({ start }) => start),
    settled: handler(({ settled }) => settled),
    upon: mapValues(from.upon, (port) =>
      mapValues(from.upon[port]!, (name) => handler(({ upon }) => upon[port]![name])),
    ),
  };
};
