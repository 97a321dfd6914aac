// expected findings stand at the end of their line; every other line must pass
export const bad: readonly unknown[] = [
  Math.random(), // ✗
  Math.log(2), // ✗
  Math?.exp(1), // ✗
  2 ** 3, // ✗
  "a".localeCompare("b"), // ✗
  "a"?.toLocaleUpperCase(), // ✗
];
export const aliased: typeof Math = Math; // ✗
const { random } = Math; // ✗
const key = "random";
export const computed: unknown = [random, Math[key]]; // ✗
export const passed: unknown = [Math].map((math) => math.random()); // ✗
export let power = 2;
power **= 2; // ✗
power *= 2;
export const good: readonly number[] = [Math.max(1, 2), Math.floor(1.5), Math.imul(3, 4), Math.sqrt(9)];
