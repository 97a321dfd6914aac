import crypto from "node:crypto";
import { promisify } from "node:util";

console.log(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab]/.test(crypto.randomUUID()), crypto.randomInt(5, 6));
console.log((await promisify(crypto.randomBytes)(7)).length, await promisify(crypto.randomInt)(1));
console.log(
  crypto.randomFillSync(new Uint32Array(3), 1, 1).map(Boolean),
  crypto.getRandomValues(new Uint8Array(2)).length,
);
const { randomBytes, randomInt, randomFillSync, getRandomValues } = crypto;
for (const bad of [
  () => randomBytes(-1),
  () => randomInt(0),
  () => randomInt("1"),
  () => randomFillSync(Buffer.alloc(1), 2),
  () => getRandomValues(new Float32Array(1)),
])
  try {
    bad();
  } catch (error) {
    console.log(error.name);
  }
