import { scryptSync } from "node:crypto";
import { expect, it } from "vitest";
import { hashPassword, matchesHash } from "./passwords.ts";

const keyOf = (password: string, salt: string, N: number, p: number): string =>
  scryptSync(`${password}\x01`, salt, 32, { N, r: 8, p, maxmem: 2 ** 28 }).toString("base64url");

it("a new hash uses scrypt with 16 MiB and p = 5, and says so", async () => {
  const [name, salt, key, cost] = (await hashPassword("horse")).split("$");
  expect([name, key, cost]).toEqual(["scrypt", keyOf("horse", salt!, 16_384, 5), "ln=14,r=8,p=5"]);
});

it.each([
  ["", 16_384, 1],
  ["$ln=15,r=8,p=2", 32_768, 2],
])("a hash that ends in '%s' is checked with its own cost", async (ending, N, p) => {
  const salt = "s".repeat(22);
  const hash = `scrypt$${salt}$${keyOf("horse", salt, N, p)}${ending}`;
  expect([await matchesHash("horse", hash), await matchesHash("house", hash)]).toEqual([true, false]);
});
