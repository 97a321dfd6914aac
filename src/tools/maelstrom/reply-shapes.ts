import { quoteBack } from "../../model/text/nearest.ts";
import { type Fields, isFields, isInteger } from "./exact-json.ts";

/** What a field of a reply must be. */
export interface Shape {
  readonly text: string;
  fits(value: unknown): boolean;
}

/** The fields of a reply, besides its type and ids. */
export interface ReplyShape {
  readonly [field: string]: Shape;
}

export const anyValue: Shape = { text: "any value", fits: () => true };
export const anInteger: Shape = { text: "an integer", fits: isInteger };

/** The shape of a list. Like Maelstrom, it accepts null for an empty list, because Go encodes empty lists that way. */
export const listOf = (text: string, fits: (item: unknown) => boolean = () => true): Shape => ({
  text,
  fits: (value) => value === null || (Array.isArray(value) && value.every(fits)),
});

export const mapOf = (text: string, { fits }: Shape): Shape => ({
  text,
  fits: (value) => isFields(value) && Object.values(value).every(fits),
});

/** Why a body is not the reply to a request of this type. Like Maelstrom, it allows no further fields. */
export const replyError = (type: string, shape: ReplyShape, body: Fields): string | undefined => {
  if (body["type"] !== `${type}_ok`) return `its "type" must be "${type}_ok"`;
  for (const [name, { text, fits }] of Object.entries(shape)) {
    if (body[name] === undefined) return `it lacks the field "${name}"`;
    if (!fits(body[name])) return `its "${name}" must be ${text}`;
  }
  if (body["msg_id"] !== undefined && !isInteger(body["msg_id"])) return 'its "msg_id" must be an integer, or left out';
  const allowed = ["type", "msg_id", "in_reply_to", ...Object.keys(shape)];
  const extra = Object.keys(body).find((name) => !allowed.includes(name));
  return extra === undefined ? undefined : `it must not have the field ${quoteBack(extra)}`;
};
