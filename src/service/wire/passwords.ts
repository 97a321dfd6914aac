// A hash is `scrypt$SALT$KEY$ln=14,r=8,p=5`, where N is 2 to the power of `ln`. A stored hash may end after the key.
import { randomBytes, scrypt, timingSafeEqual } from "node:crypto";

interface Cost {
  readonly ln: number;
  readonly r: number;
  readonly p: number;
}

/** The cost of new hashes: 16 MiB of memory, and about a quarter of a second. */
const currentCost: Cost = { ln: 14, r: 8, p: 5 };
/** The cost of a hash that doesn't record its cost. */
const impliedCost: Cost = { ln: 14, r: 8, p: 1 };

/** scrypt pads a short password with zeros. Without an end mark, trailing NUL characters would make no difference. */
const endMark = "\x01";

/** Runs in Node's thread pool. */
const derive = (password: string, salt: string, { ln, r, p }: Cost): Promise<string> =>
  new Promise((resolve, reject) =>
    scrypt(password + endMark, salt, 32, { N: 2 ** ln, r, p, maxmem: 256 * r * 2 ** ln }, (error, key) =>
      error === null ? resolve(key.toString("base64url")) : reject(error),
    ),
  );

const costText = ({ ln, r, p }: Cost): string => `ln=${ln},r=${r},p=${p}`;

/** The store has checked the format and the bounds. */
const parseCost = (text: string): Cost => {
  const [ln, r, p] = text.match(/\d+/g)!.map(Number) as [number, number, number];
  return { ln, r, p };
};

/** Hashes with a new salt. */
export const hashPassword = async (password: string): Promise<string> => {
  const salt = randomBytes(16).toString("base64url");
  return `scrypt$${salt}$${await derive(password, salt, currentCost)}$${costText(currentCost)}`;
};

/** Checked in place of a missing password, so that the response time does not tell which users exist. */
export const absentHash: string = `scrypt$${"0".repeat(22)}$${"0".repeat(43)}$${costText(currentCost)}`;

export const matchesHash = async (password: string, hash: string): Promise<boolean> => {
  const [, salt = "", key = "", recorded] = hash.split("$");
  const cost = recorded === undefined ? impliedCost : parseCost(recorded);
  if (timingSafeEqual(Buffer.from(await derive(password, salt, cost)), Buffer.from(key))) return true;
  // Do extra work for a weaker hash, so that checking a wrong password takes as long as checking against `absentHash`.
  if (recorded === undefined) await derive(password, salt, { ...currentCost, p: currentCost.p - cost.p });
  return false;
};
