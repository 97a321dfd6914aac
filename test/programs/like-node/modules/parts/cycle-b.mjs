import { early, late } from "../cycle.mjs";

console.log(early());
try {
  console.log(late);
} catch (error) {
  console.log(error.name, error.message);
}
export const read = () => late;
