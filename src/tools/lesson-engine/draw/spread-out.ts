/**
 * Moves positions apart until neighbours are `gap` apart, and keeps their order. Each crowd stays centred where it was.
 */
export const spreadOut = (positions: readonly number[], gap: number): readonly number[] => {
  const order = [...positions.keys()].sort((one, other) => positions[one]! - positions[other]!);
  const crowds: { readonly middle: number; readonly count: number }[] = [];
  for (const index of order) {
    let crowd = { middle: positions[index]!, count: 1 };
    for (let last = crowds.at(-1); last !== undefined; last = crowds.at(-1)) {
      const count = last.count + crowd.count;
      if (crowd.middle - last.middle >= (gap * count) / 2) break;
      crowds.pop();
      crowd = { middle: (last.middle * last.count + crowd.middle * crowd.count) / count, count };
    }
    crowds.push(crowd);
  }
  const spread = crowds.flatMap(({ middle, count }) =>
    Array.from({ length: count }, (_, at) => middle + (at - (count - 1) / 2) * gap),
  );
  return positions.map((_, index) => spread[order.indexOf(index)]!);
};
