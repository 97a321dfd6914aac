// The SETTINGS frames of both sides (RFC 9113, section 6.5).
import { demand, payloadBytesMax, settingIds, uint31Max } from "./frames.ts";
import { fieldBytesMax, streamsMax, streamWindowBytes } from "./limits.ts";

export const settingBytes = 6;

const settingOf = (id: number, value: number): Buffer => {
  const bytes = Buffer.alloc(settingBytes);
  bytes.writeUInt16BE(id);
  bytes.writeUInt32BE(value, 2);
  return bytes;
};

export const serverSettings: Buffer = Buffer.concat([
  settingOf(settingIds.maxConcurrentStreams, streamsMax),
  settingOf(settingIds.initialWindowSize, streamWindowBytes),
  settingOf(settingIds.maxHeaderListSize, fieldBytesMax),
]);

/** The settings of a client that matter to this server. */
export interface ClientSettings {
  readonly windowBytes: number | undefined;
  /** The smallest that the frame names. */
  readonly tableBytes: number;
}

/** @throws Violation. */
export const readSettings = (payload: Buffer): ClientSettings => {
  demand(payload.length % settingBytes === 0, "frameSize", "a setting is incomplete");
  let windowBytes: number | undefined;
  let tableBytes = Number.POSITIVE_INFINITY;
  for (let at = 0; at < payload.length; at += settingBytes) {
    const id = payload.readUInt16BE(at);
    const value = payload.readUInt32BE(at + 2);
    if (id === settingIds.headerTableSize) tableBytes = Math.min(tableBytes, value);
    if (id === settingIds.enablePush) demand(value <= 1, "protocol", "SETTINGS_ENABLE_PUSH is neither 0 nor 1");
    if (id === settingIds.maxFrameSize)
      demand(value >= payloadBytesMax && value < 2 ** 24, "protocol", "SETTINGS_MAX_FRAME_SIZE is out of range");
    if (id !== settingIds.initialWindowSize) continue;
    demand(value <= uint31Max, "flowControl", "SETTINGS_INITIAL_WINDOW_SIZE is out of range");
    windowBytes = value;
  }
  return { windowBytes, tableBytes };
};
