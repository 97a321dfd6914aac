import { read } from "./parts/cycle-b.mjs";

export function early() {
  return "functions are hoisted";
}
export const late = "set at last";
console.log(read());
