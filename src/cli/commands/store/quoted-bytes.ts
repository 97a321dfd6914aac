import { isUtf8 } from "node:buffer";

/** A key or value as one word of a line. It cannot break the line or control the terminal. */
export const quotedBytes = (bytes: Uint8Array): string => {
  const buffer = Buffer.from(bytes);
  if (!isUtf8(buffer)) return `base64:${buffer.toString("base64")}`;
  return JSON.stringify(buffer.toString()).replace(
    /[\u007f-\u009f]/g,
    (char) => `\\u00${char.charCodeAt(0).toString(16)}`,
  );
};
