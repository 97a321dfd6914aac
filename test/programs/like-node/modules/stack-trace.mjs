import { increment } from "./parts/counter.mjs";

class Shop {
  async buy() {
    await increment();
    throw new TypeError("sold out");
  }
}
async function visit() {
  await new Shop().buy();
}
const { stack } = await visit().catch((error) => error);
console.log(
  stack
    .replace(/[^ (]*\//g, "")
    .split("\n")
    .slice(0, 3),
);
