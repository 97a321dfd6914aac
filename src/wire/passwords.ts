import { randomBytes, scrypt, timingSafeEqual } from "node:crypto";

/** 16 MiB and about 50 ms. Stored hashes don't record the cost, so another one needs another prefix. */
const cost = { N: 16_384, r: 8, p: 1 };

/** scrypt pads a short password with zeros. Without an end mark, trailing NUL characters would make no difference. */
const endMark = "\x01";

/** Runs in Node's thread pool. */
const derive = (password: string, salt: string): Promise<string> =>
  new Promise((resolve, reject) =>
    scrypt(password + endMark, salt, 32, cost, (error, key) =>
      error === null ? resolve(`scrypt$${salt}$${key.toString("base64url")}`) : reject(error),
    ),
  );

/** Returns `scrypt$SALT$HASH` with a new salt. */
export const hashPassword = (password: string): Promise<string> =>
  derive(password, randomBytes(16).toString("base64url"));

export const matchesHash = async (password: string, hash: string): Promise<boolean> =>
  timingSafeEqual(Buffer.from(await derive(password, hash.split("$")[1]!)), Buffer.from(hash));
