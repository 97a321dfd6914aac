import { readFileSync } from "node:fs";
import { slug } from "github-slugger";
import { htmlAtAnyPath, placeholderBase, scriptsAtAnyPath } from "./any-path.mjs";
import { runInHeadings, search, stepHeadings } from "./search.mjs";

const frontPageScript = readFileSync(new URL("./front-page.js", import.meta.url), "utf8");

/** The pages are plain Markdown, but VitePress compiles them as Vue templates, in which `{{` and `<T>` have a meaning. */
function plainMarkdown(markdown) {
  const { rules } = markdown.renderer;
  rules.html_inline = (tokens, index) => {
    const { content } = tokens[index];
    // The entity is the content of a heading's anchor.
    const isMarkup = /^(<(\/?(a|br|kbd|sub|sup)\b|!--)|&ZeroWidthSpace;$)/.test(content);
    return isMarkup ? content : markdown.utils.escapeHtml(content);
  };
  for (const name of ["text", "code_inline"]) {
    const render = rules[name];
    rules[name] = (...args) => render(...args).replaceAll("{{", "&#123;&#123;");
  }
}

/** Shows the name of a block that begins with `ts name=vote.ts`: the reader saves it under that name. */
function fileNames(markdown) {
  const { fence } = markdown.renderer.rules;
  markdown.renderer.rules.fence = (tokens, index, ...rest) => {
    const name = /\bname=(\S+)/.exec(tokens[index].info)?.[1];
    const caption = name === undefined ? "" : `<p class="file-name">${markdown.utils.escapeHtml(name)}</p>`;
    return caption + fence(tokens, index, ...rest);
  };
}

function diagrams(markdown) {
  const { fence } = markdown.renderer.rules;
  markdown.renderer.rules.fence = (tokens, index, ...rest) => {
    const { info, content } = tokens[index];
    return info === "mermaid"
      ? `<MermaidDiagram encoded="${encodeURIComponent(content)}" />`
      : fence(tokens, index, ...rest);
  };
}

/** Marks table cells that hold sentences, so that a narrow screen doesn't squeeze them to one word in each line. */
function proseCells(markdown) {
  markdown.renderer.rules.td_open = (tokens, index, options, _env, renderer) => {
    if (tokens[index + 1].content.split(" ").length > 8) tokens[index].attrJoin("class", "prose");
    return renderer.renderToken(tokens, index, options);
  };
}

export default {
  title: "quorate",
  description: "Learn, test and run distributed systems in TypeScript",
  base: placeholderBase,
  head: [["link", { rel: "icon", href: "data:," }]],
  // broken-links.mjs checks the finished site, including anchors.
  ignoreDeadLinks: true,
  markdown: {
    // Anchors are those of GitHub, so a link works in the repository and on the site.
    anchor: { slugify: (heading) => slug(heading) },
    attrs: { disable: true },
    theme: { light: "github-light-high-contrast", dark: "github-dark-default" },
    config: (markdown) =>
      markdown.use(plainMarkdown).use(fileNames).use(diagrams).use(proseCells).use(runInHeadings).use(stepHeadings),
  },
  themeConfig: { outline: [2, 3], search },
  vite: { plugins: [scriptsAtAnyPath], build: { chunkSizeWarningLimit: 4_000 } },
  transformHtml(html, _file, { page }) {
    const script = page === "index.md" ? `<script>${frontPageScript}</script>` : "";
    return htmlAtAnyPath(html, page).replace('<meta charset="utf-8">', (charset) => charset + script);
  },
};
