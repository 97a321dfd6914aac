import { createPrivateKey, generateKeyPairSync, type KeyObject, randomBytes, X509Certificate } from "node:crypto";
import type { NodeId, Signed } from "../../../model/index.ts";
import { type Authenticator, readClientCredentials, type Security } from "../../host/index.ts";
import {
  clientNumber,
  codeOf,
  hasCode,
  hashForCodes,
  proofOfCodes,
  proofOfSignature,
} from "../../wire/pbft/request-proof.ts";

const secretBytes = 32;
const nonceBytes = 16;

interface ClientKey {
  readonly key: KeyObject;
  readonly credential: Uint8Array;
}

const keyOf = async (security: Security, cluster: string): Promise<ClientKey> => {
  if (security.kind === "open") {
    const { privateKey, publicKey } = generateKeyPairSync("ed25519");
    return { key: privateKey, credential: new Uint8Array(publicKey.export({ type: "spki", format: "der" })) };
  }
  const { cert, key } = await readClientCredentials(security, cluster);
  return { key: createPrivateKey(key), credential: new Uint8Array(new X509Certificate(cert).raw) };
};

interface Identity {
  readonly self: NodeId;
  readonly nonce: Uint8Array;
}

const newIdentity = (key: ClientKey): Identity => {
  const nonce = new Uint8Array(randomBytes(nonceBytes));
  const self = clientNumber(key.credential, nonce);
  return self === null ? newIdentity(key) : { self, nonce };
};

/**
 * Authenticates the requests of a client, and verifies the replies. A request first carries message authentication
 * codes (MACs). If the client has to retry, some replica may be lying, or may lack the secret that it shares with the
 * client. So the retry is signed.
 *
 * The client's very first request is signed too. The client doesn't know the primary yet, so a backup may have to
 * forward the request. The primary accepts a request from a single backup only if it is signed.
 */
export class ClientAuthenticator implements Authenticator {
  readonly #key: ClientKey;
  #identity: Identity;
  /** The secret that the client shares with each replica, in the order of the replicas' ids. */
  readonly #secrets: ReadonlyMap<NodeId, Uint8Array>;
  #lastTimestamp = 0;

  private constructor(key: ClientKey, replicas: readonly NodeId[]) {
    this.#key = key;
    this.#identity = newIdentity(key);
    this.#secrets = new Map(replicas.map((id) => [id, new Uint8Array(randomBytes(secretBytes))]));
  }

  /** @throws CertificateError. */
  static async open(security: Security, cluster: string, replicas: readonly NodeId[]): Promise<ClientAuthenticator> {
    return new ClientAuthenticator(await keyOf(security, cluster), replicas);
  }

  /** The id of this client. */
  get self(): NodeId {
    return this.#identity.self;
  }

  /** Signs under a new client id from now on, and returns that id. */
  renew(): NodeId {
    this.#identity = newIdentity(this.#key);
    this.#lastTimestamp = 0;
    return this.self;
  }

  sign<T>(body: T): Signed<T> {
    const { timestamp, to } = body as { readonly timestamp?: number; readonly to?: NodeId };
    const signed = { signer: this.self, body };
    if (timestamp === undefined) return this.#signed(signed, to);
    const needsSignature = this.#lastTimestamp === 0 || timestamp === this.#lastTimestamp;
    this.#lastTimestamp = timestamp;
    if (needsSignature) return this.#signed(signed, to);
    const hash = hashForCodes(signed);
    return { ...signed, proof: proofOfCodes([...this.#secrets.values()].map((secret) => codeOf(secret, hash))) };
  }

  verify(signed: Signed<unknown>): boolean {
    const secret = this.#secrets.get(signed.signer);
    return secret !== undefined && hasCode(signed, 0, secret);
  }

  #signed<T>(signed: Signed<T>, to: NodeId | undefined): Signed<T> {
    const { credential, key } = this.#key;
    const secret = to === undefined ? undefined : this.#secrets.get(to);
    const content = { credential, nonce: this.#identity.nonce, ...(secret === undefined ? {} : { secret }) };
    return { ...signed, proof: proofOfSignature(signed, key, content) };
  }
}
