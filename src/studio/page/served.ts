import type { ScenarioFile } from "../engine/user-scenario.ts";

/**
 * Fetches what `quorate studio FILE` serves under a name. Rejects on a static server, which has no such file or answers
 * with its index page.
 */
export const served = async (name: string, otherwise: string): Promise<Response> => {
  const response = await fetch(name).catch(() => undefined);
  if (response?.status === 422) throw new Error(await response.text());
  if (response?.ok !== true || response.headers.get("Content-Type")?.includes("html")) throw new Error(otherwise);
  return response;
};

const needsFile = "This run needs a scenario file. Start the studio with it: npx quorate studio FILE.ts";

/** The scenario file as it is now. Rejects with a sentence if it does not compile. */
export const servedFile = async (): Promise<ScenarioFile> => (await served("file", needsFile)).json();

/** Changes when the file is saved with other contents; undefined if the server has no file or does not answer. */
export const servedVersion = (): Promise<string | undefined> =>
  served("file-version", "")
    .then((response) => response.text())
    .catch(() => undefined);
