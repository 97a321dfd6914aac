// Writes the whole site: the front page, the manual, the API reference and the studio.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { refuse, root } from "../build/setup.mjs";
import { writeStudio } from "../build/site.mjs";
import { brokenLinks } from "./broken-links.mjs";
import { navigation } from "./navigation.mjs";
import { markdownIn, withLinkedFiles } from "./pages.mjs";
import { render } from "./render.mjs";
import { withStudioLinks } from "./studio-links.mjs";

const read = (folder, paths) => paths.map((path) => [path, readFileSync(join(folder, path), "utf8")]);

const node = (...args) =>
  execFileSync(process.execPath, args, { cwd: root, stdio: ["ignore", "pipe", 2], maxBuffer: 64 * 1024 * 1024 });

function writtenPages() {
  const inRoot = readdirSync(root).filter((name) => name.endsWith(".md"));
  const paths = [...markdownIn(root, "docs"), ...inRoot, ...markdownIn(root, "src")];
  return read(root, paths).map(([path, text]) => [path, withStudioLinks(path, text)]);
}

/** "Do not edit" is meant for readers of the repository. */
const withoutEditNote = ([path, text]) => [path, text.replace(/^\*Generated .*Do not edit\.\*\n\n/m, "")];

/** The purpose of an entry, from the comment at the top of its source. */
function purposeOf(entry) {
  const source = readFileSync(join(root, "src", "entries", `${entry}.ts`), "utf8");
  return /^\/\*\n(.*?)\n \*\//s.exec(source)[1].replace(/^ \* ?/gm, "");
}

const importOf = (entry) => (entry === "quorate" ? entry : `quorate/${entry}`);

/** TypeDoc lists only the names of the entries. */
function apiIndex(text) {
  const summaryOf = (entry) => /: (.*?\.)(?: |$)/.exec(purposeOf(entry).replace(/\s+/g, " "))[1];
  const rows = [...text.matchAll(/^- \[(\w+)\]\((.+)\)$/gm)]
    .map(([, entry, link]) => [importOf(entry), link, summaryOf(entry)])
    .sort(([one], [other]) => one.localeCompare(other))
    .map(([name, link, summary]) => `| [\`${name}\`](${link}) | ${summary} |`);
  return ["# API reference", "", "| import | what it is for |", "| --- | --- |", ...rows].join("\n");
}

/** A page for each entry of the package, titled with the name that programs import. */
function apiPages() {
  const folder = mkdtempSync(join(tmpdir(), "quorate-api-"));
  try {
    const options = ["--options", "scripts/site/typedoc.json", "--logLevel", "Warn", "--out", join(folder, "api")];
    execFileSync(process.execPath, ["node_modules/typedoc/bin/typedoc", ...options], { cwd: root, stdio: "inherit" });
    return read(folder, markdownIn(folder, "api")).map(([path, text]) => {
      if (path === "api/index.md") return [path, apiIndex(text)];
      // An exported namespace has a page too, in a subfolder of its entry.
      const entry = /^api\/([a-z]+)(\/index)?\.md$/.exec(path)?.[1];
      if (entry === undefined) return [path, text];
      return [path, text.replace(/^# .*/, `# ${importOf(entry)}\n\n${purposeOf(entry)}`)];
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const labPages = () => JSON.parse(node("--import", "tsx", "scripts/docs/print-topic-pages.ts"));

/** Writes the studio with a link to the front page in its top bar. */
function writeLinkedStudio(folder) {
  writeStudio(folder);
  const page = join(folder, "index.html");
  writeFileSync(page, readFileSync(page, "utf8").replace("<title>", '<meta name="front-page" content="../">\n<title>'));
}

/** Writes the studio and `pages` into the folder `out`. Their links may lead to files in `source`. Exits if one is broken. */
export async function writeSiteOf(source, pages, out) {
  const files = withLinkedFiles(source, pages);
  await render(files, navigation(files), out);
  writeLinkedStudio(join(out, "studio"));
  const broken = brokenLinks(out, ["studio/index.html"]);
  if (broken.length > 0)
    refuse(1, `the site has broken links. Correct them in the Markdown files of these pages:\n${broken.join("\n")}`);
}

export async function writeSite() {
  const frontPage = readFileSync(new URL("front-page.md", import.meta.url), "utf8");
  const pages = new Map([...writtenPages(), ...labPages(), ...apiPages()].map(withoutEditNote));
  await writeSiteOf(root, [["index.md", frontPage], ...pages], join(root, "site"));
  console.log("site/ has the manual and the studio. To read it, run: python3 -m http.server -b 127.0.0.1 -d site");
}
