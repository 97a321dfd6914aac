import { studioUrl } from "../course/course-index.ts";

const loaded = new Map<string, Promise<unknown>>();

/** Adds a style sheet that the front page doesn't need. Resolves once it has loaded, or has failed. */
export const loadStyles = (file: string): Promise<unknown> => {
  const load = (done: (event: unknown) => void): void => {
    const link = { rel: "stylesheet", href: studioUrl(file), onload: done, onerror: done };
    document.head.append(Object.assign(document.createElement("link"), link));
  };
  return loaded.getOrInsertComputed(file, () => new Promise(load));
};
