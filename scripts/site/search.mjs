// The site's full-text search. It reads words as the search of the course does. VitePress sends the functions in
// `miniSearch` to the browser as text, so they can use nothing else from their files.
import { slug } from "github-slugger";
import { termsOf, wordsOf } from "../../src/course/search/search-words.ts";

/**
 * Gives an id to each paragraph that begins with a bold term, as in the glossary, so that a search result can lead to it.
 */
export function runInHeadings(markdown) {
  markdown.core.ruler.push("run-in headings", ({ tokens }) => {
    const ids = new Set(tokens.map((token) => token.attrGet("id")));
    for (const [index, token] of tokens.entries()) {
      if (token.type !== "paragraph_open" || token.level > 0) continue;
      const id = slug(/^\*\*(.+?)\*\*/s.exec(tokens[index + 1].content)?.[1].replace(/\s+/g, " ") ?? "");
      if (id === "" || ids.has(id)) continue;
      ids.add(id);
      token.attrSet("id", id);
    }
  });
}

/** A heading of a lesson's page ends in the id of its step, as `{#figure-8}`. See `openLessons` in theme.mjs. */
export function stepHeadings(markdown) {
  markdown.core.ruler.before("inline", "step headings", ({ tokens }) => {
    for (const [index, token] of tokens.entries()) {
      const [, text, id] =
        (token.type === "heading_open" && /^(.*) \{#([\w-]+)\}$/.exec(tokens[index + 1].content)) || [];
      if (id === undefined) continue;
      token.attrSet("id", id);
      tokens[index + 1].content = text;
    }
  });
}

/** The HTML to index. Each heading in it begins one search result. */
function searchedHtml(text, env, markdown) {
  const html = markdown.render(text, env);
  if (env.frontmatter?.search === false) return "";
  // In the API reference, a result names an export and not its "Parameters" or "Returns".
  if (env.relativePath.startsWith("api/")) return html.replace(/<(\/?)h[4-6]/g, "<$1p");
  return html.replace(/<p id="([^"]+)"><strong>(.*?)\.?<\/strong>/g, '<h6>$2 <a href="#$1"></a></h6><p>');
}

/** Ranks the glossary first, then the lessons, then the guides, then pages for contributors, then generated pages. */
const boostDocument = (id) => {
  if (/\/glossary\./.test(id)) return 2;
  if (/\/lessons\//.test(id)) return 1.3;
  if (/\/api\/client\.|\/(src|scripts|test|bench)\/|\/(ARCHITECTURE|CONTRIBUTING)\./.test(id)) return 0.5;
  return /\/(api|scenarios|known-bugs|matrix|CHANGELOG)[/.]/.test(id) ? 0.2 : 1;
};

export const search = {
  provider: "local",
  options: {
    detailedView: true,
    miniSearch: {
      options: { tokenize: wordsOf, processTerm: termsOf },
      searchOptions: { combineWith: "AND", fuzzy: 0.1, boostDocument },
    },
    _render: searchedHtml,
  },
};
