import axe from "axe-core";
import type { Page } from "playwright-core";

/** The serious and critical findings of axe, each as a rule and an element. */
export const seriousFindings = async (page: Page): Promise<readonly string[]> => {
  // On a phone the buttons float over the page until its end, and axe would take them for the background of a text.
  await page.evaluate("scrollTo(0, document.body.scrollHeight)");
  // A text that is fading in has too little contrast.
  await page.evaluate(
    "for (const one of document.getAnimations()) if (one.effect.getComputedTiming().endTime < Infinity) one.finish()",
  );
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source);
  return page.evaluate(
    'axe.run({ resultTypes: ["violations"] }).then(({ violations }) => violations.filter(({ impact }) => impact === "serious" || impact === "critical").flatMap(({ id, nodes }) => nodes.map(({ html }) => id + ": " + html)))',
  );
};
