import type { JSX } from "preact";
import type { Guide } from "../../course/lab/syllabus/course-lesson.ts";
import { frontPageUrl } from "../page/front-page-url.ts";

/** Only the project's site has the manual. Elsewhere, the card names the page's file. */
export const GuideCard = ({ guide: { page, title, text } }: { readonly guide: Guide }): JSX.Element => {
  const site = frontPageUrl();
  return site === undefined ? (
    <section class="card exercise" aria-label={title}>
      <b>{title}</b>
      {text} The guide is in the package:
      <code>node_modules/quorate/{page}.md</code>
    </section>
  ) : (
    <a class="card" href={`${site}${page}.html`}>
      <b>{title} →</b> {text}
    </a>
  );
};
