import { nodeFiles } from "./files/node-files.ts";
import type { StorageOptions, TransportLimits } from "./node-host-options.ts";

const frameBytesMax = 64 * 1024 * 1024;
const queueBytesMax = 256 * 1024 * 1024;
const strangersMax = 64;
const handshakeMsMax = 5_000;
const silenceMsMax = 6_000;
const reconnectMsMin = 10;
const reconnectMsMax = 500;
const segmentBytes = 64 * 1024 * 1024;
const stuckMs = 1_000;

export const defaultLimits: TransportLimits = {
  frameBytesMax,
  queueBytesMax,
  strangersMax,
  handshakeMsMax,
  silenceMsMax,
  reconnectMsMin,
  reconnectMsMax,
};

export const defaultStorage: StorageOptions = { segmentBytes, stuckMs, files: nodeFiles };
