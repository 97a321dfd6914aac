import { sign, verify } from "node:crypto";
import { assert, encode, type NodeId, type Signed } from "../../../model/index.ts";
import { isUint8Array } from "../../../model/plain/realm.ts";
import type { Authenticator, SigningKeys } from "../node-host-options.ts";

/** The bytes that are signed. They include the signer, so that a signature is valid for no other node. */
export const signedBytes = (signer: NodeId, body: unknown): Uint8Array => encode([signer, body]);

const verifyWith = (keys: SigningKeys | undefined, { signer, body, proof }: Signed<unknown>): boolean => {
  const key = keys?.all.get(signer);
  return key !== undefined && isUint8Array(proof) && verify(null, signedBytes(signer, body), key, proof);
};

/** Returns an authenticator that signs with the given keys, or the given authenticator itself. */
export const authenticatorOf = (self: NodeId, signing: SigningKeys | Authenticator | undefined): Authenticator => {
  if (signing !== undefined && "sign" in signing)
    return { sign: (body) => signing.sign(body), verify: (signed) => signing.verify(signed) };
  return {
    sign: (body) => {
      assert(signing !== undefined, "this stack signs: give the host its signing keys");
      return { signer: self, body, proof: new Uint8Array(sign(null, signedBytes(self, body), signing.own)) };
    },
    verify: (signed) => verifyWith(signing, signed),
  };
};
