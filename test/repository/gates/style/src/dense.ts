export function dense(one: number, other: number): number {
  let [sum, count] = [one + other, 2];
  [sum, count] = [one, other];
  [sum, count] = [count, sum];
  sum = count = 0;
  for (; count < 2; sum++, count++);
  return sum;
}
