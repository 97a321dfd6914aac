/*
 * Names that 0.1.0 exported from `quorate/node`. They keep working, and the documentation leaves them out. The build
 * marks each name as deprecated, with the notice above its list.
 */

/** @deprecated Internal to quorate. Use `NodeHost` or `readCredentials` from `quorate/node`. */

// biome-ignore format: one name a line would take pages
export {
  type CertificateName, FrameLog, nameIn, PeerLinks, sessionChannelPrefix,
} from "../../service/host/index.ts";

/** @deprecated Internal to quorate. Use `readReplicaConfiguration` or `makeLocalCluster` from `quorate/node`. */

export { freePorts, hasLocalCluster } from "../../service/server/index.ts";
// biome-ignore format: one name a line would take pages
export {
  addressAt, addressOf, addressText, securityAt } from "../../service/wire/index.ts";
