export let count = 0;
export const increment = () => count++;
export function self() {
  return this;
}
export default function () {}
