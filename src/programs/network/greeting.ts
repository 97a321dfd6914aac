/**
 * Stands for the handshake of TLS: each end of a secure connection sends these bytes first. They are part of the data,
 * so they pass proxies and tunnels, and a plain HTTP server rejects them. A real handshake begins alike.
 */
export const greeting = "\x16\x03\x01\x00\x00";
