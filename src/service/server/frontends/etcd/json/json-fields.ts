import type { MessageName } from "../schema/message-types.ts";
import { enums, messages } from "../schema/messages.ts";

/** A field of a message, as the mapping between protobuf and JSON needs it. */
export interface JsonField {
  readonly name: string;
  /** Requests may use this name too. */
  readonly camelName: string;
  readonly type: string;
  readonly isRepeated: boolean;
  readonly oneof: string | undefined;
  /** The names of the field's values, if its type is an enum. */
  readonly values: readonly string[] | undefined;
}

type Described = Readonly<Record<string, readonly [id: number, type: string, group?: string]>>;

const fieldsIn = (message: Described): readonly JsonField[] =>
  Object.entries(message).map(([name, [, type, group]]) => ({
    name,
    camelName: name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()),
    type,
    isRepeated: group === "repeated",
    oneof: group === "repeated" ? undefined : group,
    values: enums[type as keyof typeof enums],
  }));

const fieldsByMessage = new Map(Object.entries(messages).map(([name, message]) => [name, fieldsIn(message)]));

export const isMessage = (type: string): type is MessageName => fieldsByMessage.has(type);

export const jsonFieldsOf = (message: MessageName): readonly JsonField[] => fieldsByMessage.get(message)!;
