/*
 * Formats messages and arguments for people: `prepare(3)`, `vote yes`, `deliver(p1, "m1")`. If the scenario declares a
 * label for a message, that label is used. Otherwise the message gets a generic format.
 */

import { describe, equal, type NodeId, type TraceHeader } from "../../../model/index.ts";
import { ELLIPSIS, encodedIn } from "../../../model/plain/describe.ts";
import { type Fields, fieldsOf, isCertificate, payloadFields, shownFields, signerOf, unwrapped } from "./envelopes.ts";
import { filled } from "./label-template.ts";
import { idText, numberText, stringText } from "./scalar-text.ts";

/** What a label needs to know about its run. */
export interface LabelContext extends Partial<Pick<TraceHeader, "nodes" | "labels">> {
  /** The wall clock at the event. */
  readonly wall?: number | undefined;
}

/** The number of characters that diagrams have for a label. Lists in declared labels are shortened to fit. */
export const LABEL_WIDTH: number = 56;

const DEPTH_MAX = 8;
/** Bounds the work for one label, whatever the size of the message and of the templates. */
const VALUES_MAX = 400;
/** How many items a list shows in each successive attempt to make a label fit. */
const ITEMS_SHOWN = [20, 3, 2, 1, 0] as const;
/**
 * A list of up to this many numbers is never shortened. It may be a vector clock, and part of a vector clock means
 * nothing.
 */
const VECTOR_LENGTH_MAX = 8;
/** A longer list of signed parts is shown like any other list. */
const SIGNERS_MAX = 20;
/**
 * A field counts as named after its message if this many first letters of both names match, as in `decide {decision:
 * "commit"}`.
 */
const STEM_LENGTH = 4;

/**
 * Names of fields that hold a process, or a list of processes. `from`, `to` and `owner` are left out, because they just
 * as often hold the ends of a range or an account.
 */
const processField =
  /^(?:node|process(?:es)?|peer|origin|sender|receiver|leader|candidate|votedFor|writer|signer|proposer|acceptor|coordinator|participant|primary|backup|server|replica|member|voter|learner)(?:Id)?$/;

/** The default format of a field, used if no template gives one. For formats such as `log[]`, see `#item`. */
export const formatOf = (name: string, value: unknown): string =>
  processField.test(Array.isArray(value) || value instanceof Set ? name.replace(/s$/, "") : name)
    ? "process"
    : `${name}[]`;

const isNamedAlike = (kind: string, field: string): boolean =>
  kind.slice(0, STEM_LENGTH).toLowerCase() === field.slice(0, STEM_LENGTH).toLowerCase();

const countOf = (value: unknown): number | undefined => {
  if (value instanceof Map || value instanceof Set) return value.size;
  const content = value instanceof Uint8Array ? (encodedIn(value) ?? value) : value;
  const hasLength = Array.isArray(content) || typeof content === "string" || content instanceof Uint8Array;
  return hasLength ? content.length : undefined;
};

/**
 * Applies a format of two words: `yes/no` picks a word for a boolean, and `entry/entries` gives the length of a list.
 */
const wordFor = (value: unknown, format: string): string => {
  const [one = "", other = ""] = format.split("/");
  const count = countOf(value);
  return count === undefined ? (value ? one : other) : `${count} ${count === 1 ? one : other}`;
};

/** A label, and what it shows. */
export interface Label {
  readonly text: string;
  /** The certificates in it: none, all with what was signed, or some with only their signers. */
  readonly certificates: "none" | "whole" | "signers only";
  /** Whether a list or a value is shortened. */
  readonly isAbridged: boolean;
}

/** Writes one attempt at a label. */
class LabelWriter {
  /** Whether any of the text is from a scenario's label. */
  isDeclared = false;
  /** Whether the text contains a list that a further attempt could shorten. */
  hasList = false;
  hasShortenedList = false;
  certificates: Label["certificates"] = "none";
  readonly #context: LabelContext;
  readonly #limit: number;
  readonly #itemsMax: number;
  #depth = 0;
  #values = 0;

  constructor(context: LabelContext, limit: number, itemsMax: number) {
    this.#context = context;
    this.#limit = limit;
    this.#itemsMax = itemsMax;
  }

  /** Fills the template with this key, if there is one and the subject has its fields. */
  declared(key: string, subject: unknown): string | undefined {
    const { labels } = this.#context;
    if (labels === undefined || !Object.hasOwn(labels, key)) return undefined;
    const text = filled(labels[key]!, subject, (value, format) => this.value(value, format));
    this.isDeclared ||= text !== undefined;
    return text;
  }

  /** A whole message: its fields need no parentheses. */
  message(body: unknown): string {
    const content = unwrapped(body);
    const fields = fieldsOf(content);
    if (fields !== undefined) return this.#record(fields, false);
    const isEncoded = content instanceof Uint8Array && encodedIn(content) !== undefined;
    return `${isEncoded ? `${content.length} bytes: ` : ""}${this.value(content)}`;
  }

  /** Formats a value inside a label. `format` is one of the formats that a template can name. */
  value(value: unknown, format?: string): string {
    if (this.#depth === DEPTH_MAX) return ELLIPSIS;
    this.#values++;
    if (this.#values > VALUES_MAX) return ELLIPSIS;
    this.#depth++;
    const text =
      format?.includes("/") && !format.endsWith("[]")
        ? wordFor(value, format)
        : this.#content(unwrapped(value), format);
    this.#depth--;
    return text.length <= this.#limit ? text : `${text.slice(0, this.#limit - 1).replace(/\p{Cs}$/u, "")}${ELLIPSIS}`;
  }

  #content(value: unknown, format: string | undefined): string {
    if (value === undefined) return "nothing";
    if (format === "id" && (typeof value === "number" || typeof value === "string")) return idText(value);
    if (typeof value === "number")
      return (format === "process" ? this.#nameOf(value) : undefined) ?? numberText(value, this.#context.wall);
    if (typeof value === "string")
      return format === "text" && value.length <= this.#limit && /^(?:[\w .-]+|[<>=!]+)$/.test(value)
        ? value
        : stringText(value, this.#limit);
    if (isCertificate(value) && value.length <= SIGNERS_MAX) return this.#certificate(value, format);
    if (Array.isArray(value) || value instanceof Set) return this.#list([...value], (one) => this.#item(one, format));
    if (value instanceof Map) return this.#list([...value], ([key, one]) => `${this.value(key)} = ${this.value(one)}`);
    const encoded = value instanceof Uint8Array ? encodedIn(value) : undefined;
    if (encoded !== undefined) return this.value(encoded, format);
    const fields = fieldsOf(value);
    return fields === undefined ? describe(value, this.#limit) : this.#record(fields, true);
  }

  /**
   * Formats an item of a list. A tuple has no field names, so its template is named after the list, as in `gossip[]`.
   */
  #item(item: unknown, format: string | undefined): string {
    if (!format?.endsWith("[]")) return this.value(item, format);
    return (typeof item === "object" ? this.declared(format, item) : undefined) ?? this.value(item);
  }

  /** `[(view 1) signed by r0, r1; (view 2) signed by r2]`. The shortest form has only the signers. */
  #certificate(parts: readonly unknown[], format: string | undefined): string {
    this.hasList = true;
    const signedBy = (some: readonly unknown[]): string =>
      `signed by ${some.map((part) => this.value(signerOf(part), "process")).join(", ")}`;
    const alike = (part: unknown) => parts.filter((other) => equal(unwrapped(other), unwrapped(part)));
    const groups = parts.map(alike).filter(([first], at) => parts.indexOf(first) === at);
    if (groups.length > this.#itemsMax) {
      this.certificates = "signers only";
      this.hasShortenedList = true;
      return `[${parts.length} ${signedBy(parts)}]`;
    }
    if (this.certificates === "none") this.certificates = "whole";
    return `[${groups.map((group) => `${this.#item(group[0], format)} ${signedBy(group)}`).join("; ")}]`;
  }

  #nameOf(node: NodeId): string | undefined {
    return this.#context.nodes?.find(({ id, idInData = id }) => idInData === node)?.name;
  }

  #list<T>(items: readonly T[], textOf: (item: T) => string): string {
    const isVector = items.length <= VECTOR_LENGTH_MAX && items.every((item) => typeof item === "number");
    this.hasList ||= !isVector;
    const shown = (isVector ? items : items.slice(0, this.#itemsMax)).map(textOf);
    const rest = items.length - shown.length;
    if (rest === 0) return `[${shown.join(", ")}]`;
    this.hasShortenedList = true;
    return shown.length === 0 ? `[${wordFor(items, "item/items")}]` : `[${shown.join(", ")}, ${rest} more]`;
  }

  #record(fields: Fields, isNested: boolean): string {
    const { kind } = fields;
    const shown = shownFields(fields);
    const key = typeof kind === "string" ? kind : shown.map(([name]) => name).join(", ");
    const declared = this.declared(key, fields);
    if (declared !== undefined) return declared;
    if (typeof kind === "string") return kind + this.#arguments(kind, shown);
    return isNested || shown.length === 0 ? `(${this.#listed(shown)})` : this.#listed(shown);
  }

  /** A single field is shown without its name, and flattened if it is an object. */
  #arguments(kind: string, shown: ReturnType<typeof shownFields>): string {
    const [only] = shown;
    if (only === undefined) return "";
    if (shown.length > 1) return `(${this.#listed(shown)})`;
    const [name, value] = only;
    if (typeof value === "string" && isNamedAlike(kind, name) && /^\w+$/.test(value)) return ` ${value}`;
    return inParentheses([this.value(value, formatOf(name, value))]);
  }

  /** `ballot 3, value "a"`. A payload needs no field name, and neither does `participant 2`. */
  #listed(shown: ReturnType<typeof shownFields>): string {
    const texts = shown.slice(0, VALUES_MAX).map(([name, value]) => {
      const text = this.value(value, formatOf(name, value));
      const isPayload = payloadFields.includes(name) && typeof unwrapped(value) === "string";
      return isPayload || text.startsWith(`${name} `) ? text : `${name} ${text}`;
    });
    return texts.join(", ");
  }
}

/** Puts arguments in parentheses, unless the only argument is an object, which already has its own. */
export const inParentheses = (texts: readonly string[]): string => {
  const text = texts.join(", ");
  return texts.length === 1 && /^\(.*[)…]$/.test(text) ? text : `(${text})`;
};

/**
 * Writes a label with at most `limit` characters for each value. The whole label should fit into `limit` too, and a
 * label that the scenario declares should also fit into `declaredWidth`. If it is too long, it is written again with
 * fewer items in its lists.
 */
export const labelOf = (
  context: LabelContext,
  limit: number,
  write: (writer: LabelWriter) => string,
  declaredWidth: number = LABEL_WIDTH,
): Label => {
  let shortest: Label | undefined;
  for (const itemsMax of ITEMS_SHOWN) {
    const writer = new LabelWriter(context, Math.max(1, limit), itemsMax);
    const text = write(writer);
    const width = writer.isDeclared ? Math.min(limit, declaredWidth) : limit;
    // The exported `describe` returns only a text, so its mark is the only sign of a cut.
    const isCut = text.includes(ELLIPSIS);
    const label = { text, certificates: writer.certificates, isAbridged: isCut || writer.hasShortenedList };
    if (!writer.hasList || (text.length <= width && !isCut)) return label;
    if (shortest === undefined || text.length < shortest.text.length) shortest = label;
  }
  return shortest!;
};

/** Formats a message, truncating each value to `limit` characters. */
export const messageText = (body: unknown, limit: number, context: LabelContext = {}): string =>
  labelOf(context, limit, (writer) => writer.message(body)).text;
