// Randomness comes from the process's seed. Work of the thread pool is done at once, and reported a little later.
import { Buffer } from "node:buffer";
import type { webcrypto } from "node:crypto";
import { outside, running } from "../process/simulated-process.ts";
import { builtin } from "./node-internals.ts";
import { functionsOf, maybePooled, type NodeFunction, patch, patchAll, refuse, refusing } from "./patch.ts";
import { bytesOf, fixedKey, simulateSubtle } from "./web-crypto.ts";

const crypto = builtin<typeof import("node:crypto")>("crypto");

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
  const min = second === undefined ? 0 : first;
  const max = second === undefined ? first : second;
  return min + running().random.below(max - min);
};

/** Node's own function comes first, because it throws the right error for each wrong argument. */
const checkedBy = (real: NodeFunction, simulated: NodeFunction): NodeFunction =>
  function (...args) {
    outside(() => real.apply(this, args));
    return simulated(...args);
  };

/** These draw from OpenSSL's own generator, or have no synchronous twin here. */
const refused =
  /^(?:generate|createECDH|createDiffieHellman|getDiffieHellman|publicEncrypt|encapsulate|decapsulate|randomUUIDv7)/;

/** Signatures with other keys, or with RSA-PSS, contain random bytes from OpenSSL. */
const checkSigningKey = (given: { readonly key?: unknown; readonly padding?: number }): void => {
  const inner = given?.key ?? given;
  const isWebKey = Object(inner)[Symbol.toStringTag] === "CryptoKey";
  const loaded = isWebKey ? crypto.KeyObject.from(inner as webcrypto.CryptoKey) : inner;
  const key = loaded instanceof crypto.KeyObject ? loaded : crypto.createPrivateKey(given as never);
  const type = given.padding === crypto.constants.RSA_PKCS1_PSS_PADDING ? "rsa-pss" : key.asymmetricKeyType;
  if (type !== undefined && !/^(?:rsa|ed25519|ed448)$/.test(type))
    refuse(`a signature with a key of the type ${type}`, "it contains random bytes; use Ed25519, RSA or an HMAC");
};

const simulateSignatures = (): void => {
  const sign = patch(
    crypto,
    "sign",
    maybePooled((algorithm, data, key) => {
      checkSigningKey(key);
      return sign(algorithm, data, key);
    }),
  );
  const finish = patch(crypto.Sign.prototype, "sign", function (key, encoding) {
    checkSigningKey(key);
    return finish.call(this, key, encoding);
  });
};

const simulateRandomness = (): void => {
  const bytes = maybePooled(randomBytes);
  const fill = checkedBy(crypto.randomFillSync, randomFill);
  patch(Math, "random", () => running().random.fraction());
  patchAll(crypto, {
    randomBytes: bytes,
    pseudoRandomBytes: bytes,
    prng: bytes,
    rng: bytes,
    randomFill: maybePooled(fill),
    randomFillSync: fill,
    randomInt: maybePooled(checkedBy(crypto.randomInt, randomInt)),
    randomUUID,
  });
  const web = Object.getPrototypeOf(crypto.webcrypto);
  patchAll(web, { getRandomValues: checkedBy(web.getRandomValues, (array) => randomFill(array)), randomUUID });
};

export const simulateCrypto = (): void => {
  const untyped = crypto as unknown as Record<string, NodeFunction>;
  for (const name of functionsOf(crypto)) {
    const twin = untyped[`${name}Sync`];
    if (refused.test(name)) patch(crypto, name, refusing(`crypto.${name}`, fixedKey));
    else if (twin !== undefined && name !== "randomFill") patch(crypto, name, maybePooled(twin));
    else if (/^(?:verify|diffieHellman)$/.test(name)) patch(crypto, name, maybePooled(untyped[name]!));
  }
  for (const name of ["ECDH", "DiffieHellman", "DiffieHellmanGroup"])
    patch(untyped[name]!.prototype, "generateKeys", refusing(`crypto.${name}.generateKeys`, fixedKey));
  simulateRandomness();
  simulateSignatures();
  simulateSubtle();
};
