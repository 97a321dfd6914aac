// Requests may be compressed with gzip. Responses never are, which gRPC leaves to the server.
import { gunzipSync } from "node:zlib";
import { codes, Status } from "../statuses.ts";
import { tooLarge } from "./framing.ts";

export const acceptedEncodings = "gzip";

/** Whether the messages of a call may be compressed. @throws Status for an unknown `grpc-encoding`. */
export const allowsCompression = (encoding = ""): boolean => {
  if (encoding === "" || encoding === "identity" || encoding === "gzip") return encoding === "gzip";
  throw new Status(codes.unimplemented, `grpc: Decompressor is not installed for grpc-encoding "${encoding}"`);
};

/** The size that the trailer of gzip announces (RFC 1952, section 2.3.1). @throws Status if it exceeds the limit. */
export const inflatedBytesOf = (message: Buffer, bytesMax: number): number => {
  const bytes = message.length < 4 ? 0 : message.readUInt32LE(message.length - 4);
  if (bytes > bytesMax) throw tooLarge(bytes, bytesMax);
  return bytes;
};

/** Stops at the announced size. @throws Status. */
export const inflate = (message: Buffer, bytes: number): Buffer => {
  try {
    // With one byte to spare, zlib finishes within its first buffer.
    return gunzipSync(message, { maxOutputLength: Math.max(1, bytes), chunkSize: Math.max(64, bytes + 1) });
  } catch (error) {
    throw new Status(codes.internal, `grpc: failed to decompress the message: ${(error as Error).message}`);
  }
};
