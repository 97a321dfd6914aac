/*
 * The first byte of a value is its tag. For small numbers, short strings, arrays and objects it includes the number or
 * the length. Each value has exactly one encoding, so equal bytes mean equal values, and `decode` rejects any other form.
 * Lengths and counts are varints: seven bits per byte, low ones first, with the high bit set on all but the last.
 *
 *   undefined, null, false, true   the tag
 *   whole numbers within ±(2^53-1) SMALL + n below 64, else INTEGER n, NEGATIVE -1-n, as varints
 *   other numbers, and -0          FLOAT, 8 bytes, little-endian
 *   bigint                         BIG or BIG_NEGATIVE (-1-n), count of bytes, magnitude, high byte first
 *   string                         SHORT_TEXT + length below 64, else TEXT length; UTF-8
 *   Uint8Array                     BYTES length, bytes
 *   array                          SHORT_ARRAY + count below 32, else ARRAY count; items
 *   Map, Set                       MAP or SET, count; keys and values, or items, in insertion order
 *   object                         SHORT_OBJECT + count below 32, else OBJECT count; length, UTF-8 of the key, value …
 *
 * The compact format has two differences. Text with all letters below U+0100 takes one byte per letter, and so do bytes
 * that are stored as text. Field names are listed once: a later object with the same names in the same order only has the
 * number of that list.
 *
 *   string                         SHORT_TEXT + length below 64, else TEXT length; one byte per letter
 *   string with other letters      WIDE_TEXT, length; UTF-8
 *   object, new names              SHORT_OBJECT + count below 32, else OBJECT count; length, UTF-8 of each key; values
 *   object, known names            SHAPE + number of the list; values
 *
 * The first SHAPES_MAX lists of names in an encoding are numbered, in order of appearance.
 */

/** The first byte of encoded data. Future formats will use other numbers. */
export const FORMAT: number = 1;
/** The first byte of encoded data in the compact format. */
export const COMPACT_FORMAT: number = 2;

/** Tags: the first byte of a value, which identifies its type. Tags of short values include the length. */
export const UNDEFINED: number = 0x00;
export const NULL: number = 0x01;
export const FALSE: number = 0x02;
export const TRUE: number = 0x03;
export const INTEGER: number = 0x04;
export const NEGATIVE: number = 0x05;
export const FLOAT: number = 0x06;
export const BIG: number = 0x07;
export const BIG_NEGATIVE: number = 0x08;
export const TEXT: number = 0x09;
export const BYTES: number = 0x0a;
export const ARRAY: number = 0x0b;
export const MAP: number = 0x0c;
export const SET: number = 0x0d;
export const OBJECT: number = 0x0e;
export const WIDE_TEXT: number = 0x0f;
/** Each of the following tags begins a range that reaches up to the next one. `decode` relies on their order. */
export const SHAPE: number = 0x20;
export const SMALL: number = 0x40;
export const SHORT_TEXT: number = 0x80;
export const SHORT_ARRAY: number = 0xc0;
export const SHORT_OBJECT: number = 0xe0;

/** Below this, an integer or the length of a string is part of the tag. */
export const SMALL_END: number = 0x40;
/** Below this, the count of an array or object is part of the tag. */
export const SHORT_END: number = 0x20;
/** Maximum number of field name lists per encoding. An object with further names lists them again. */
export const SHAPES_MAX: number = 0x20;
/** Maximum size of an encoded value, 1 GiB. Larger values must be split by their owner. */
export const ENCODED_BYTES_MAX: number = 0x4000_0000;
