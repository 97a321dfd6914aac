import { createPrivateKey, createPublicKey } from "node:crypto";

const { subtle } = crypto;
const hex = (bytes) => Buffer.from(bytes).toString("hex");
const failure = (error) => error.name;
const data = new Uint8Array(16).fill(7);

for (const name of ["AES-GCM", "AES-CBC"]) {
  const key = await subtle.importKey("raw", data, name, false, ["encrypt", "decrypt"]);
  const algorithm = { name, iv: data, additionalData: data, tagLength: 96 };
  const sealed = await subtle.encrypt(algorithm, key, data);
  console.log(hex(sealed), hex(await subtle.decrypt(algorithm, key, sealed)));
  console.log(await subtle.decrypt(algorithm, key, sealed.slice(1)).catch(failure));
}

for (const name of ["PBKDF2", "HKDF"]) {
  const key = await subtle.importKey("raw", data, name, false, ["deriveBits"]);
  const algorithm = { name, hash: "SHA-256", salt: data, info: data, iterations: 3 };
  console.log(
    hex(await subtle.deriveBits(algorithm, key, 64)),
    await subtle.deriveBits(algorithm, key, 3).catch(failure),
  );
}

const der = Buffer.from(`302e020100300506032b657004220420${"01".repeat(32)}`, "hex");
const jwk = createPublicKey(createPrivateKey({ key: der, format: "der", type: "pkcs8" })).export({ format: "jwk" });
const signing = await subtle.importKey("pkcs8", der, "Ed25519", false, ["sign"]);
const checking = await subtle.importKey("jwk", jwk, "Ed25519", false, ["verify"]);
const signature = await subtle.sign("Ed25519", signing, data);
console.log(hex(signature), await subtle.sign("HMAC", signing, data).catch(failure));
for (const signed of [data, der]) console.log(await subtle.verify("Ed25519", checking, signature, signed));
