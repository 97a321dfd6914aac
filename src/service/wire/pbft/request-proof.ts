import { createHash, createHmac, type KeyObject, sign, timingSafeEqual, verify } from "node:crypto";
import { decode, encode, fieldsOf, type NodeId, optional, type Signed, someBytes } from "../../../model/index.ts";
import { signedBytes } from "../../host/tls/signatures.ts";
import { memberMax } from "../configuration-fields.ts";

/**
 * A client authenticates its requests in one of two ways. Message authentication codes are cheap: there is one code for
 * each replica, under a secret that only the client and that replica know. A signature can be verified by every
 * replica. The first byte of a proof says which kind it is.
 */
const kinds = { codes: 0, signature: 1 } as const;

const codeBytes = 16;

/** The content of a signature by a client. */
export interface ClientSignature {
  /** The client's certificate in DER, or its public key where the cluster has no certificates. */
  readonly credential: Uint8Array;
  /** Gives the client a different number from other clients with the same certificate. */
  readonly nonce: Uint8Array;
  readonly signature: Uint8Array;
  /** In a greeting: the secret for codes between this client and this replica. */
  readonly secret?: Uint8Array;
}

const isClientSignature = fieldsOf<ClientSignature>({
  credential: someBytes,
  nonce: someBytes,
  signature: someBytes,
  secret: optional(someBytes),
});

/** Whether a proof claims to be a signature, not codes. */
export const hasSignature = ({ proof }: Signed<unknown>): boolean => proof?.[0] === kinds.signature;

const sha256 = (...parts: readonly Uint8Array[]): Buffer => {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(part);
  return hash.digest();
};

/** A cryptographic digest of a value: no other value with the same digest can be found. */
export const digestOf = (value: unknown): string => sha256(encode(value)).toString("hex");

/**
 * The number of a client: 53 bits of a hash of its credential and nonce. So only the holder of the credential's key can
 * send requests under that number. Null if the number could be the id of a replica.
 */
export const clientNumber = (credential: Uint8Array, nonce: Uint8Array): NodeId | null => {
  const hash = sha256(credential, nonce);
  const number = hash.readUIntBE(0, 6) * 32 + (hash[6]! & 31);
  return number > memberMax ? number : null;
};

/** The message authentication code of a hash, under a secret. */
export const codeOf = (secret: Uint8Array, hash: Uint8Array): Buffer =>
  createHmac("sha256", secret).update(hash).digest().subarray(0, codeBytes);

/** The hash of a value, from which its authentication codes are computed. */
export const hashForCodes = ({ signer, body }: Signed<unknown>): Buffer => sha256(signedBytes(signer, body));

/** A proof of codes for all replicas, in the order of their ids. */
export const proofOfCodes = (codes: readonly Uint8Array[]): Uint8Array => {
  const proof = new Uint8Array(1 + codes.length * codeBytes);
  proof[0] = kinds.codes;
  for (const [at, code] of codes.entries()) proof.set(code, 1 + at * codeBytes);
  return proof;
};

/** Whether the code at a place of a proof is right. */
export const hasCode = (signed: Signed<unknown>, place: number, secret: Uint8Array): boolean => {
  const { proof } = signed;
  const code = proof?.[0] === kinds.codes ? proof.subarray(1 + place * codeBytes, 1 + (place + 1) * codeBytes) : null;
  return code?.length === codeBytes && timingSafeEqual(code, codeOf(secret, hashForCodes(signed)));
};

/** The hash algorithm for signing with a key. Null for Ed25519 and Ed448, which have a built-in hash. */
const hashFor = ({ asymmetricKeyType }: KeyObject): string | null =>
  asymmetricKeyType === "ed25519" || asymmetricKeyType === "ed448" ? null : "sha256";

const bytesToSign = ({ signer, body }: Signed<unknown>, secret: Uint8Array | undefined): Uint8Array =>
  encode([signer, body, secret ?? null]);

/** A proof by the client's signature. */
export const proofOfSignature = (
  signed: Signed<unknown>,
  key: KeyObject,
  content: Omit<ClientSignature, "signature">,
): Uint8Array => {
  const signature = new Uint8Array(sign(hashFor(key), bytesToSign(signed, content.secret), key));
  const bytes = encode({ ...content, signature });
  const proof = new Uint8Array(1 + bytes.length);
  proof[0] = kinds.signature;
  proof.set(bytes, 1);
  return proof;
};

/** The signature in a proof; null if there is none. */
export const signatureIn = (signed: Signed<unknown>): ClientSignature | null => {
  if (!hasSignature(signed)) return null;
  try {
    const content = decode(signed.proof!.subarray(1));
    return isClientSignature(content) ? (content as ClientSignature) : null;
  } catch {
    return null;
  }
};

/** Whether a signature is that of the owner of this key. */
export const isSignedBy = (
  signed: Signed<unknown>,
  { signature, secret }: ClientSignature,
  key: KeyObject,
): boolean => {
  try {
    return verify(hashFor(key), bytesToSign(signed, secret), key, signature);
  } catch {
    // Some types of keys throw if the signature is malformed.
    return false;
  }
};
