import protobuf from "protobufjs/light.js";
import { ownStatus, statusOfRefusal } from "../statuses.ts";
import type { MessageName } from "./message-types.ts";
import { enums, messages } from "./messages.ts";

type Field = readonly [id: number, type: string, group?: string];

const descriptorOf = (fields: Readonly<Record<string, Field>>): protobuf.IType => {
  const oneofs: Record<string, protobuf.IOneOf> = {};
  const described = Object.entries(fields).map(([name, [id, type, group]]): [string, protobuf.IField] => {
    if (group === "repeated") return [name, { id, type, rule: "repeated" }];
    if (group !== undefined) oneofs[group] = { oneof: [...(oneofs[group]?.oneof ?? []), name] };
    // Give fields of bytes an explicit default. Otherwise the decoder would return a plain array for an absent field.
    return [name, type === "bytes" ? { id, type, options: { default: "" } } : { id, type }];
  });
  return { fields: Object.fromEntries(described), oneofs };
};

const root = protobuf.Root.fromJSON({
  nested: Object.fromEntries([
    ...Object.entries(enums).map(([name, values]) => [
      name,
      { values: Object.fromEntries(values.map((value, at) => [value, at])) },
    ]),
    ...Object.entries(messages).map(([name, fields]) => [name, descriptorOf(fields)]),
  ]),
}).resolveAll() as protobuf.Root;

/** The encoder and decoder of a message. The decoder throws for malformed bytes, and beyond 100 levels of nesting. */
export const codecOf = (name: MessageName): protobuf.Type => root.lookupType(name);

/**
 * The most fields that a request may have, which is far more than the largest transaction has. A request of two
 * megabytes could hold a million fields, and decoding them would stall Raft.
 */
export const requestFieldsMax = 20_000;

const tooManyFields = ownStatus("invalidArgument", `a request has at most ${requestFieldsMax} fields`);

/** @throws Status if the request has too many fields; Error if it is malformed. */
export const decodeRequest = (codec: protobuf.Type, bytes: Buffer): object => {
  // A field takes at least two bytes.
  if (bytes.length <= 2 * requestFieldsMax) return codec.decode(bytes);
  const reader = protobuf.Reader.create(bytes);
  let fields = 0;
  reader.tag = () => {
    fields++;
    if (fields <= requestFieldsMax) return protobuf.Reader.prototype.tag.call(reader);
    throw codec.name === "TxnRequest" ? statusOfRefusal({ why: "too many operations" }) : tooManyFields;
  };
  return codec.decode(reader);
};
