/** The choice of the manual's dark switch, which VitePress stores: `dark`, `light` or `auto`. */
const siteTheme = (): string | null => {
  try {
    return localStorage.getItem("vitepress-theme-appearance");
  } catch {
    return null;
  }
};

/** If the reader has set the manual's dark switch, turns the style sheet's dark rules on or off to match. */
export const followSiteTheme = (): void => {
  const theme = siteTheme();
  if (theme !== "dark" && theme !== "light") return;
  for (const sheet of document.styleSheets)
    for (const rule of sheet.cssRules)
      if (rule instanceof CSSMediaRule && rule.conditionText.includes("prefers-color-scheme: dark"))
        rule.media.mediaText = theme === "dark" ? "screen" : "not all";
};
