import { createPrivateKey, createPublicKey, type KeyObject, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { assert, type NodeId, type Signed } from "../../../model/index.ts";
import type { Authenticator } from "../../host/index.ts";
import { authenticatorOf } from "../../host/tls/signatures.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import {
  type ClientSignature,
  clientNumber,
  codeOf,
  hasCode,
  hashForCodes,
  isSignedBy,
  proofOfCodes,
  signatureIn,
} from "../../wire/pbft/request-proof.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import type { ClientTrust } from "./client-trust.ts";

/**
 * The number of clients whose keys and secrets are cached. Those that were silent for longest are evicted, and must
 * introduce themselves again.
 */
const clientsMax = 10_000;

/**
 * The number of verified signatures of replicas that are cached. A view change presents the signed prepares again, so
 * without the cache a new view would wait for thousands of verifications.
 */
const signaturesMax = 8_192;
/** Bytes of a signature with Ed25519. */
const signatureBytes = 64;

/** Adds an entry at the end of a map, and evicts the oldest entry if there are too many. */
const remember = <K, V>(map: Map<K, V>, key: K, value: V, sizeMax: number): void => {
  map.delete(key);
  map.set(key, value);
  if (map.size > sizeMax) map.delete(map.keys().next().value!);
};

/** The content of a client's credential. */
interface Credential {
  readonly key: KeyObject;
  /** Whether the client is trusted now. Never cached: authorities are replaced, and certificates expire. */
  readonly isTrusted: (client: NodeId) => boolean;
  /** Whether the credential is trusted even without a connection. */
  readonly isValid: () => boolean;
}

/** A certificate, or a bare key where the cluster has no certificates; null if it is malformed. */
const credentialOf = (bytes: Uint8Array, trust: ClientTrust | undefined): Credential | null => {
  try {
    if (trust === undefined)
      return {
        key: createPublicKey({ key: Buffer.from(bytes), type: "spki", format: "der" }),
        isTrusted: () => true,
        isValid: () => true,
      };
    const certificate = new X509Certificate(bytes);
    return {
      key: certificate.publicKey,
      isTrusted: (client) => trust.trusts(client, certificate),
      isValid: () => trust.isValid(certificate),
    };
  } catch {
    return null;
  }
};

/** @throws ConfigurationError that names the file. */
const signingKeyOf = (file: string): KeyObject => {
  try {
    const key = createPrivateKey(readFileSync(file));
    if (key.asymmetricKeyType === "ed25519") return key;
  } catch {
    // Without `cause`, which could quote the content of the file.
  }
  throw new ConfigurationError(`${file} is not a private Ed25519 key in PEM.`);
};

/**
 * Authenticates the messages of a replica, and verifies those of other replicas and of clients. Messages between
 * replicas have Ed25519 signatures, replies have message authentication codes (MACs), and requests have either.
 */
export class ReplicaAuthenticator implements Authenticator {
  readonly #self: NodeId;
  /** The index of this replica's MAC among the MACs of a request. */
  readonly #place: number;
  readonly #replicas: Authenticator;
  readonly #trust: ClientTrust | undefined;
  /** The parsed credentials, by their bytes. */
  readonly #credentials = new Map<string, Credential>();
  /** For each verified signature, the hash of the signed message. */
  readonly #verified = new Map<string, string>();
  /** The secret that each client shares with this replica. */
  readonly #secrets = new Map<NodeId, { readonly secret: Uint8Array; readonly credential: Credential }>();

  /** @throws ConfigurationError. */
  constructor(configuration: ReplicaConfiguration, trust?: ClientTrust) {
    const { member, members, pbft, security } = configuration;
    assert((security.kind === "tls") === (trust !== undefined), "certificates are checked exactly if TLS is on");
    this.#self = member;
    this.#place = members.filter(({ id }) => id < member).length;
    this.#replicas = authenticatorOf(member, { own: signingKeyOf(pbft!.signingKeyFile), all: pbft!.publicKeys });
    this.#trust = trust;
  }

  sign<T>(body: T): Signed<T> {
    const { client, outcome } = body as { readonly client?: NodeId; readonly outcome?: unknown };
    if (client === undefined || outcome === undefined) return this.#replicas.sign(body);
    // If the client's secret is unknown, the reply gets no MAC. That does no harm, since such a client has no
    // connection to this replica on which it could receive the reply.
    const secret = this.#secrets.get(client)?.secret;
    const signed = { signer: this.#self, body };
    return secret === undefined ? signed : { ...signed, proof: proofOfCodes([codeOf(secret, hashForCodes(signed))]) };
  }

  verify(signed: Signed<unknown>): boolean {
    const { client, to } = signed.body as { readonly client?: NodeId; readonly to?: NodeId };
    if (client === undefined) return this.#isReplica(signed);
    const signature = signatureIn(signed);
    if (signature !== null) return this.#isClient(signed, signature, to);
    const known = this.#secrets.get(signed.signer);
    return (
      known !== undefined && hasCode(signed, this.#place, known.secret) && known.credential.isTrusted(signed.signer)
    );
  }

  /**
   * Whether the other replicas can verify a request too. That is the case if it is signed under a certificate that is
   * valid now.
   */
  isTransferable(request: Signed<unknown>): boolean {
    const signature = signatureIn(request);
    return signature !== null && this.#credentialOf(signature.credential)?.isValid() === true;
  }

  #credentialOf(bytes: Uint8Array): Credential | null {
    return this.#credentials.get(Buffer.from(bytes).toString("latin1")) ?? credentialOf(bytes, this.#trust);
  }

  #isReplica(signed: Signed<unknown>): boolean {
    const { proof } = signed;
    if (proof?.length !== signatureBytes) return false;
    const name = Buffer.from(proof).toString("latin1");
    const content = hashForCodes(signed).toString("latin1");
    if (this.#verified.get(name) === content) return true;
    if (!this.#replicas.verify(signed)) return false;
    remember(this.#verified, name, content, signaturesMax);
    return true;
  }

  #isClient(signed: Signed<unknown>, signature: ClientSignature, to: NodeId | undefined): boolean {
    const { credential: bytes, nonce, secret } = signature;
    if (clientNumber(bytes, nonce) !== signed.signer) return false;
    const credential = this.#credentialOf(bytes);
    if (credential === null || !isSignedBy(signed, signature, credential.key)) return false;
    if (to === this.#self) this.#trust?.greeted(signed);
    if (!credential.isTrusted(signed.signer)) return false;
    remember(this.#credentials, Buffer.from(bytes).toString("latin1"), credential, clientsMax);
    if (to === this.#self && secret !== undefined)
      remember(this.#secrets, signed.signer, { secret, credential }, clientsMax);
    return true;
  }
}
