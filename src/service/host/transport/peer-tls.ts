import type { Socket } from "node:net";
import { connect, TLSSocket } from "node:tls";
import type { NodeId } from "../../../model/index.ts";
import type { Credentials } from "../tls/credentials.ts";
import { nameIn } from "../tls/member-name.ts";

/** Adds TLS to an outgoing connection, unless the cluster has no certificates. */
export const withTls = (socket: Socket, credentials: Credentials | null): Socket =>
  credentials === null
    ? socket
    : connect({
        ...credentials,
        socket,
        servername: "",
        minVersion: "TLSv1.3",
        // Members are identified by the name in their certificate, not by host. It is verified with the hello.
        checkServerIdentity: () => undefined,
      });

/** Why the peer's certificate does not identify it as this member; null if it does. */
export const certificateFault = (socket: Socket, cluster: string, peer: NodeId): string | null => {
  if (!(socket instanceof TLSSocket)) return null;
  const name = nameIn(socket.getPeerCertificate().subjectaltname);
  const isPeer = name?.kind === "member" && name.cluster === cluster && name.member === peer;
  return isPeer ? null : `the certificate does not name member ${peer} of this cluster`;
};
