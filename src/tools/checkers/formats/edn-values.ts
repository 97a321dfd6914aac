import { contentText } from "./key-names.ts";

const characterNames: { readonly [name: string]: string } = {
  newline: "\n",
  space: " ",
  tab: "\t",
  return: "\r",
  formfeed: "\f",
  backspace: "\b",
};

/** Parses the EDN character literal that follows a backslash: `a`, `newline`, `u00e9`, `o101`. */
export const characterOf = (text: string): { readonly text: string; readonly length: number } => {
  const code = /^u([0-9a-fA-F]{4})/.exec(text)?.[1];
  if (code !== undefined) return { text: String.fromCharCode(Number.parseInt(code, 16)), length: 5 };
  const octal = /^o([0-7]{1,3})/.exec(text)?.[1];
  if (octal !== undefined) return { text: String.fromCharCode(Number.parseInt(octal, 8)), length: 1 + octal.length };
  const name = /^[a-z]{2,}/.exec(text)?.[0];
  if (name !== undefined && Object.hasOwn(characterNames, name)) {
    return { text: characterNames[name]!, length: name.length };
  }
  const [letter = ""] = text;
  return { text: letter, length: letter.length };
};

/** Sorts the elements of a set, so that equal sets become equal arrays. */
export const orderedSet = (elements: readonly unknown[]): readonly unknown[] => {
  if (elements.every((element) => typeof element === "number")) return [...elements].sort((a, b) => a - b);
  const texts = new Map(elements.map((element) => [element, contentText(element)]));
  return [...elements].sort((a, b) => (texts.get(a)! < texts.get(b)! ? -1 : 1));
};
