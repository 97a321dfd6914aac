// Names that only src/entries/released/ exports: they keep working for programs written for an older release.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "./entries.mjs";

/** The notice of each name that a file of src/entries/released/ lists: it stands above the list. */
function noticesOf(entry) {
  const path = join(root, "src", "entries", "released", `${entry}.ts`);
  if (!existsSync(path)) return [];
  const notices = [];
  let notice;
  for (const [, comment, list] of readFileSync(path, "utf8").matchAll(
    /\/\*\* (@deprecated .*?) \*\/|export \{(.*?)\}/gs,
  )) {
    if (list === undefined) notice = comment;
    else for (const name of list.split(",")) notices.push([name.trim().replace(/^type /, ""), notice]);
  }
  return notices.filter(([name]) => name !== "");
}

/** Marks these names as deprecated in the bundled declarations: an editor reads the mark only at the name itself. */
export function markDeprecated(entry) {
  const notices = new Map(noticesOf(entry));
  if (notices.size === 0) return;
  const path = join(root, "dist", "entries", `${entry}.d.ts`);
  const text = readFileSync(path, "utf8");
  const start = text.lastIndexOf("export {") + "export {".length;
  const end = text.indexOf("}", start);
  const names = text.slice(start, end).split(",");
  const marked = names.map((one) => {
    const name = one.trim().split(" ").at(-1);
    const notice = notices.get(name);
    notices.delete(name);
    return notice === undefined ? one : ` /** ${notice} */${one}`;
  });
  if (notices.size > 0) throw new Error(`${path} does not export ${[...notices.keys()].join(", ")}`);
  writeFileSync(path, text.slice(0, start) + marked.join(",") + text.slice(end));
}

/** Leaves the same names out of the documentation, as a plugin of TypeDoc. */
export function load({ converter }) {
  const convert = converter.convertSymbol.bind(converter);
  const isReleasedOnly = ({ declarations = [] }) =>
    declarations.length > 0 &&
    declarations.every((one) => one.getSourceFile().fileName.includes("/src/entries/released/"));
  converter.convertSymbol = (context, symbol, exported) => {
    if (!isReleasedOnly(symbol)) convert(context, symbol, exported);
  };
}
