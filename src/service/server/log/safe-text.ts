// Text from clients must not end a line, move a terminal's cursor, or reorder what the reader sees.

/** Control characters, format characters such as those for bidirectional text, line separators, and lone surrogates. */
const unsafe = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;
const lineLengthMax = 2_000;
const nameLengthMax = 100;

const escaped = (found: string): string =>
  found === "\n" ? "\\n" : `\\u${found.codePointAt(0)!.toString(16).padStart(4, "0")}`;

/** Cuts the middle, since the end of a line has the client's address and the count of repeats. */
const shortened = (text: string, lengthMax: number): string =>
  text.length <= lengthMax ? text : `${text.slice(0, lengthMax / 2 - 2)} .. ${text.slice(2 - lengthMax / 2)}`;

/** The text as one line of limited length. The last escape is for a surrogate pair that the cut has split. */
export const safeLine = (text: string): string =>
  shortened(text.replace(unsafe, escaped), lineLengthMax).replace(unsafe, escaped);

/** A name that a client has chosen, in quotes that it can't close. */
export const quoted = (name: string): string => JSON.stringify(shortened(name, nameLengthMax));
