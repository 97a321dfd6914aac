/**
 * The order in which to abort calls at a limit. Each call is ranked by what its connection would hold without its larger
 * and later calls. So the connections that hold the most are cut down to the same level, and the others lose nothing.
 */
export const greediestFirst = <Call extends { readonly connection: object }>(
  calls: Iterable<Call>,
  amountOf: (call: Call) => number,
): readonly Call[] => {
  const totals = new Map<object, number>();
  const ranked = [...calls]
    .sort((one, other) => amountOf(one) - amountOf(other))
    .map((call) => {
      const rank = (totals.get(call.connection) ?? 0) + amountOf(call);
      totals.set(call.connection, rank);
      return { call, rank };
    });
  return ranked.sort((one, other) => other.rank - one.rank).map(({ call }) => call);
};
