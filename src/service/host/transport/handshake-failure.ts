const otherAuthority = "its certificate was issued by another CA";

/** Faults of the peer's certificate, by OpenSSL code. */
const certificateFaults: { readonly [code: string]: string } = {
  CERT_HAS_EXPIRED: "its certificate has expired",
  CERT_NOT_YET_VALID: "its certificate is not valid yet: compare the clocks",
  DEPTH_ZERO_SELF_SIGNED_CERT: otherAuthority,
  SELF_SIGNED_CERT_IN_CHAIN: otherAuthority,
  UNABLE_TO_GET_ISSUER_CERT: otherAuthority,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: otherAuthority,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: otherAuthority,
  CERT_SIGNATURE_FAILURE: otherAuthority,
  INVALID_PURPOSE:
    "its certificate, or that of its CA, does not permit this use: a client needs the extended key usage clientAuth, a server serverAuth, and both the key usage digitalSignature",
};

/** Reasons for which the peer rejected this certificate, by the code of its TLS alert. */
const certificateAlerts: { readonly [code: string]: string } = {
  ERR_SSL_TLSV1_ALERT_UNKNOWN_CA: "it rejects this certificate: it trusts another CA",
  ERR_SSL_SSLV3_ALERT_CERTIFICATE_EXPIRED: "it rejects this certificate, which has expired",
  ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE: "it rejects this certificate",
};

/** What a server knows about a client whose handshake failed: the second argument of `tlsClientError`. */
interface Refused {
  readonly authorizationError?: unknown;
}

/**
 * Why a connection failed, in one line. The error's own message often won't do: OpenSSL wraps its reason in function
 * names, a server that rejects a certificate has the reason only on the socket, and a host name with several addresses
 * has one error for each.
 */
export const handshakeFailureText = (error: Error, socket?: Refused): string => {
  const refusal = socket?.authorizationError;
  if (refusal !== undefined && refusal !== null) return certificateFaults[String(refusal)] ?? String(refusal);
  const { reason, code, errors } = error as Error & {
    readonly reason?: unknown;
    readonly code?: unknown;
    readonly errors?: readonly Error[];
  };
  if (Array.isArray(errors) && errors.length > 0)
    return [...new Set((errors as readonly Error[]).map((each) => handshakeFailureText(each)))].join("; ");
  const fault = typeof code === "string" ? (certificateFaults[code] ?? certificateAlerts[code]) : undefined;
  if (fault !== undefined) return fault;
  if (typeof reason === "string") return reason;
  return error.message === "socket hang up"
    ? "the peer closed the connection during the handshake: it may reject this certificate, or the network has failed"
    : error.message.trim();
};

/** Whether the peer is only unreachable: no connection was made, or it broke. Otherwise one side refused the other. */
export const isUnreachable = (error: Error): boolean => {
  const { code, syscall } = error as NodeJS.ErrnoException;
  if (error instanceof AggregateError) return error.errors.every(isUnreachable);
  return syscall !== undefined || code === "ECONNRESET";
};
