import type { NodeId } from "../../../model/index.ts";
import type { Address } from "../../host/index.ts";
import { silenceText } from "../../host/transport/open-socket.ts";
import { addressText } from "../../wire/configuration-fields.ts";

/** Which peers are connected, and why the others are not. */
export class PeerLinks {
  readonly #self: NodeId;
  /** Oldest session first. */
  readonly #linked = new Set<NodeId>();
  readonly #failures = new Map<NodeId, { readonly address: Address; readonly why: string | undefined }>();

  constructor(self: NodeId) {
    this.#self = self;
  }

  /** The peers with an open session, oldest session first. */
  get linked(): ReadonlySet<NodeId> {
    return this.#linked;
  }

  onOpened(peer: NodeId): void {
    this.#linked.add(peer);
    this.#failures.delete(peer);
  }

  onEnded(peer: NodeId): void {
    this.#linked.delete(peer);
  }

  onDialFailed(peer: NodeId, address: Address, why: string | undefined): void {
    this.#failures.set(peer, { address, why });
  }

  /** The address of a peer that is not connected, and the last error. `refusal` is a lasting one, by either side. */
  whyUnreached(peer: NodeId, known: Address | undefined, refusal: string | undefined): string {
    const failure = this.#failures.get(peer);
    const address = failure?.address ?? known;
    if (address === undefined) return "its address is unknown";
    return `${addressText(address)} (${failure?.why ?? refusal ?? this.#withoutError(peer, address)})`;
  }

  #withoutError(peer: NodeId, address: Address): string {
    if (peer < this.#self) return "it opens the connection, so its log has the cause";
    return this.#failures.has(peer)
      ? "it closes the connection during the handshake: see its log"
      : silenceText(address);
  }
}
