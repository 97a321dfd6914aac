/** The address of the manual's front page, if the studio is a part of the project's site. */
export const frontPageUrl = (): string | undefined =>
  document.querySelector<HTMLMetaElement>('meta[name="front-page"]')?.content;
