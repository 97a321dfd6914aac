// Randomness comes from the process's seed. Work of the thread pool is done at once, and reported a little later.
import { Buffer } from "node:buffer";
import type { webcrypto } from "node:crypto";
import { running } from "../process/simulated-process.ts";
import { builtin } from "./node-internals.ts";
import {
  functionsOf,
  maybePooled,
  type NodeFunction,
  patch,
  patchAll,
  patchWhole,
  pooledPromise,
  refuse,
  refusing,
} from "./patch.ts";

const crypto = builtin<typeof import("node:crypto")>("crypto");

const bytesOf = (data: ArrayBufferView | ArrayBuffer): Uint8Array =>
  ArrayBuffer.isView(data) ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength) : new Uint8Array(data);

const randomFill = <Data extends ArrayBufferView | ArrayBuffer>(data: Data, offset = 0, count?: number): Data => {
  const width = (data as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
  running().random.fill(
    bytesOf(data).subarray(offset * width, count === undefined ? undefined : (offset + count) * width),
  );
  return data;
};

const randomBytes = (count: number): Buffer => randomFill(Buffer.alloc(count));

const randomUUID = (): string => {
  const bytes = randomBytes(16);
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
};

const randomInt = (first: number, second?: number): number => {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || max <= min)
    throw Object.assign(new RangeError('The value of "max" is out of range.'), { code: "ERR_OUT_OF_RANGE" });
  return min + running().random.below(max - min);
};

const hashOf = (algorithm: string | { readonly name: string }): string =>
  typeof algorithm === "string" ? algorithm : algorithm.name;

const arrayBufferOf = (bytes: Uint8Array): ArrayBuffer => Uint8Array.from(bytes).buffer;

const hmacOf = (what: string, key: webcrypto.CryptoKey, data: ArrayBuffer): Buffer => {
  const { name, hash } = key.algorithm as webcrypto.HmacKeyAlgorithm;
  if (name !== "HMAC") refuse(`crypto.subtle.${what} with ${name}`);
  return crypto.createHmac(hashOf(hash), crypto.KeyObject.from(key)).update(bytesOf(data)).digest();
};

const later = <Result>(result: Result): Promise<Result> => pooledPromise(() => result);

const subtle: { readonly [name: string]: NodeFunction } = {
  digest: async (algorithm, data) =>
    later(arrayBufferOf(crypto.createHash(hashOf(algorithm)).update(bytesOf(data)).digest())),
  sign: async (_, key, data) => later(arrayBufferOf(hmacOf("sign", key, data))),
  verify: async (_, key, signature, data) => later(hmacOf("verify", key, data).equals(bytesOf(signature))),
};

/** These draw from OpenSSL's own generator, or have no synchronous twin here. */
const refused =
  /^(?:generate|createECDH|createDiffieHellman|getDiffieHellman|publicEncrypt|encapsulate|decapsulate|randomUUIDv7)/;

export const simulateCrypto = (): void => {
  const untyped = crypto as unknown as Record<string, NodeFunction>;
  patch(Math, "random", () => running().random.fraction());
  for (const name of functionsOf(crypto)) {
    const twin = untyped[`${name}Sync`];
    if (refused.test(name)) patch(crypto, name, refusing(`crypto.${name}`, "load a fixed key from a file"));
    else if (twin !== undefined && name !== "randomFill") patch(crypto, name, maybePooled(twin));
    else if (/^(?:sign|verify|diffieHellman)$/.test(name)) patch(crypto, name, maybePooled(untyped[name]!));
  }
  patchAll(crypto, {
    randomBytes: maybePooled(randomBytes),
    pseudoRandomBytes: maybePooled(randomBytes),
    randomFill: maybePooled(randomFill),
    randomFillSync: randomFill,
    randomInt: maybePooled(randomInt),
    randomUUID,
  });
  patchAll(Object.getPrototypeOf(crypto.webcrypto), { getRandomValues: (array) => randomFill(array), randomUUID });
  patchWhole("crypto.subtle", Object.getPrototypeOf(crypto.subtle), subtle, ["importKey", "exportKey"]);
};
