import type Long from "long";
import type { enums, messages } from "./messages.ts";
import type { MethodName, methods } from "./methods.ts";

type Messages = typeof messages;
export type MessageName = keyof Messages;

interface Scalars<Int64> {
  readonly bytes: Uint8Array;
  readonly string: string;
  readonly bool: boolean;
  readonly uint32: number;
  readonly int64: Int64;
  readonly uint64: Int64;
}

type Scalar<Type, Int64> = Type extends keyof typeof enums
  ? number
  : Type extends keyof Scalars<Int64>
    ? Scalars<Int64>[Type]
    : never;

type DecodedField<Field> = Field extends readonly [number, infer Type, "repeated"]
  ? readonly (Type extends MessageName ? Decoded<Type> : Scalar<Type, Long>)[]
  : Field extends readonly [number, infer Type, ...unknown[]]
    ? Type extends MessageName
      ? Decoded<Type> | null
      : Scalar<Type, Long>
    : never;

type OneofOf<Field> = Field extends readonly [number, string, infer Name extends string]
  ? Exclude<Name, "repeated">
  : never;

/** A received message. Absent fields have their defaults. Each oneof has the name of its field that is set. */
export type Decoded<Name extends MessageName> = {
  readonly [Field in keyof Messages[Name]]: DecodedField<Messages[Name][Field]>;
} & { readonly [Oneof in OneofOf<Messages[Name][keyof Messages[Name]]>]: keyof Messages[Name] | undefined };

type Value<Type> = Type extends MessageName ? Encodable<Type> : Scalar<Type, Long | number>;

type EncodableField<Field> = Field extends readonly [number, infer Type, "repeated"]
  ? readonly Value<Type>[]
  : Field extends readonly [number, infer Type, ...unknown[]]
    ? Value<Type>
    : never;

/** A message to send. */
export type Encodable<Name extends MessageName> = {
  readonly [Field in keyof Messages[Name]]?: EncodableField<Messages[Name][Field]> | null | undefined;
};

export type RequestOf<Method extends MethodName> = Decoded<(typeof methods)[Method][2]>;

export type ResponseOf<Method extends MethodName> = Encodable<(typeof methods)[Method][3]>;
