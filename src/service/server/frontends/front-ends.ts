import type { Socket } from "node:net";
import { isClientMessage } from "../../consensus/pbft/index.ts";
import type { Address } from "../../host/index.ts";
import type { ReplicaReport } from "../../wire/client-protocol.ts";
import type { ClusterMember } from "../../wire/cluster-file.ts";
import { addressOf } from "../../wire/configuration-fields.ts";
import { pbftMessageBytesMax } from "../../wire/pbft/limits.ts";
import type { Identity } from "../requests/caller.ts";
import { waitUntil } from "../wait-until.ts";
import { Admission } from "./admission/admission.ts";
import type { EtcdEndpoint, EtcdEndpointOptions } from "./etcd/listener/etcd-endpoint.ts";
import type { HttpGateway, HttpGatewayOptions } from "./http/http-gateway.ts";
import { ClientListener } from "./native/client-listener.ts";
import type { ClientSocketServer } from "./socket-server.ts";

/** How long a planned stop waits for the calls that it has accepted. */
const drainMsMax = 3_000;

export interface FrontEndsOptions extends Omit<HttpGatewayOptions & EtcdEndpointOptions, "members" | "admission"> {
  /** The client addresses of the current members. */
  readonly endpoints: () => ReplicaReport["endpoints"];
  readonly onSilent: (text: string, address: string | undefined) => void;
}

/**
 * The front ends of a replica. The native protocol and HTTP share the client address, and etcd's API has its own
 * address. The HTTP gateway is loaded on the first HTTP connection, and the etcd front end only if it is configured.
 */
export class FrontEnds {
  readonly #options: FrontEndsOptions & { readonly admission: Admission };
  readonly #listener: ClientListener;
  #address!: Address;
  #gateway: Promise<HttpGateway> | null = null;
  #etcd: EtcdEndpoint | null = null;
  #isStopping = false;
  #isClosed = false;

  constructor(socketServer: ClientSocketServer, options: FrontEndsOptions) {
    const { configuration, handler, limits, onRefused, onSilent } = options;
    const { cluster, member, pbft } = configuration;
    this.#options = { ...options, admission: new Admission() };
    this.#listener = new ClientListener(socketServer, {
      cluster,
      member,
      messages: pbft && isClientMessage,
      handler,
      writes: this.#options.admission.writes,
      // PBFT needs a higher limit, since a request carries its authentication as well as the commands.
      limits: pbft === undefined ? limits : { messageBytesMax: pbftMessageBytesMax, ...limits },
      onHttp: (socket, identity) => this.#serveHttp(socket, identity),
      onRefused,
      onSilent,
    });
  }

  /** Null unless the configuration has an `etcd` section. */
  get etcd(): EtcdEndpoint | null {
    return this.#etcd;
  }

  /**
   * Loads the etcd front end. Loading blocks the event loop, so call this before Raft starts. @throws CertificateError.
   */
  async load(): Promise<void> {
    if (this.#options.configuration.etcd === undefined) return;
    const { EtcdEndpoint } = await import("./etcd/listener/etcd-endpoint.ts");
    this.#etcd = await EtcdEndpoint.open({ ...this.#options, members: () => this.members() });
  }

  /** Returns the client address with the actual port. @throws ListenError. */
  async listen(address: Address): Promise<Address> {
    this.#address = await this.#listener.listen(address);
    await this.#etcd?.listen();
    return this.#address;
  }

  /**
   * Turns away the clients of etcd and HTTP, and lets their pending calls finish. Native clients need neither, since they
   * repeat a command safely at another replica.
   */
  async drain(): Promise<void> {
    this.#isStopping = true;
    const gateway = await this.#gateway?.catch(() => null);
    const draining = [this.#etcd, gateway].flatMap((frontEnd) => frontEnd ?? []);
    for (const frontEnd of draining) frontEnd.beginStop();
    await waitUntil(() => draining.every(({ isDrained }) => isDrained), drainMsMax);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled([
      this.#gateway?.then((gateway) => gateway.close()),
      this.#listener.close(),
      this.#etcd?.close(),
    ]);
  }

  #serveHttp(socket: Socket, identity: Identity): void {
    if (this.#isClosed) return void socket.destroy();
    this.#gateway ??= import("./http/http-gateway.ts").then(
      (http) => new http.HttpGateway({ ...this.#options, members: () => this.members() }),
    );
    this.#gateway.then(
      (gateway) => {
        if (this.#isStopping) gateway.beginStop();
        gateway.accept(socket, identity);
      },
      () => socket.destroy(),
    );
  }

  /** The current members with their client addresses, this replica included. */
  members(): readonly ClusterMember[] {
    const { configuration, endpoints } = this.#options;
    const others = endpoints().flatMap(({ id, client: text }) => {
      const client = addressOf(text);
      return id === configuration.member || client === undefined ? [] : [{ id, client }];
    });
    return [{ id: configuration.member, client: this.#address }, ...others];
  }
}
