/**
 * An SVG element as plain data, so that a web page and a file can render the same drawing. Its texts are not escaped
 * until the element is serialized.
 */
export interface Shape {
  readonly tag: string;
  readonly attributes: Attributes;
  readonly children: readonly (Shape | string)[];
}

export interface Attributes {
  readonly [name: string]: string | number;
}

export const shape = (tag: string, attributes: Attributes, ...children: Shape["children"]): Shape => ({
  tag,
  attributes,
  children,
});

/** Code points that are invalid in markup: controls other than tab and newline, lone surrogates, U+FFFE and U+FFFF. */
const invalid = /[^\t\n\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** Escapes text for HTML or XML content and attributes. Invalid code points become U+FFFD. */
export const escaped = (text: string): string =>
  text
    .replace(invalid, "\ufffd")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");

export const markupOf = (node: Shape | string): string => {
  if (typeof node === "string") return escaped(node);
  const { tag, attributes, children } = node;
  const start = [tag, ...Object.entries(attributes).map(([name, value]) => `${name}="${escaped(`${value}`)}"`)].join(
    " ",
  );
  return children.length === 0 ? `<${start}/>` : `<${start}>${children.map(markupOf).join("")}</${tag}>`;
};
