import { generateKeyPairSync } from "node:crypto";
import { join } from "node:path";
import type { NodeId } from "../../../model/index.ts";
import { nodeFiles } from "../../host/index.ts";

/** The signing key of a replica. */
export interface SigningKey {
  /** The file of the private key, in PEM. Only its owner can read it. */
  readonly file: string;
  /** SPKI in base64. */
  readonly publicKey: string;
}

/**
 * Creates an Ed25519 key for each replica. The keys never change, because the replicas' disks hold signatures made with
 * them.
 */
export const makeSigningKeys = async (
  directory: string,
  replicas: readonly NodeId[],
): Promise<ReadonlyMap<NodeId, SigningKey>> => {
  await nodeFiles.makeDirectory(directory);
  const keys = new Map<NodeId, SigningKey>();
  for (const replica of replicas) {
    const { privateKey, publicKey } = generateKeyPairSync("ed25519");
    const file = join(directory, `signing-${replica}.key`);
    const pem = privateKey.export({ type: "pkcs8", format: "pem" }) as string;
    await nodeFiles.writeSmall(file, new TextEncoder().encode(pem));
    keys.set(replica, { file, publicKey: publicKey.export({ type: "spki", format: "der" }).toString("base64") });
  }
  return keys;
};
