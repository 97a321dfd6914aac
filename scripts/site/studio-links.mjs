// The repository has no studio to link to. The site has one, so there the pages of docs/learn link to it.

/** With a target, the browser loads the studio, and VitePress's router does not look for a page of that name. */
const linkTo = (hash, text) => `<a href="../../studio/#${hash}" target="_self">${text}</a>`;

/** A link whose text is an id in code names a lesson if it leads to course.md, and an exercise if to exercises.md. */
const withIds = (text) =>
  text
    .replace(/\[`([\w-]+)`\]\(course\.md#[\w-]+\)/g, (_link, id) => linkTo(`lesson/${id}`, `\`${id}\``))
    .replace(/\[`([\w-]+)`\]\(exercises\.md\)/g, (_link, id) => linkTo(`exercise/${id}`, `\`${id}\``));

/** The Markdown of a page, as the site shows it. */
export const withStudioLinks = (path, text) => (path.startsWith("docs/learn/") ? withIds(text) : text);
