import type { RunStore } from "./run-store.ts";
import { servedVersion } from "./served.ts";

const pollMs = 300;
const lostSentence = "The studio has stopped, so this page no longer follows your edits. Start the studio again.";

/**
 * Calls `onSave` whenever the served file differs from the version `known`, until the user leaves the page. Each save
 * stops the work for the previous save, which may be a search or an endless loop.
 */
export const watchFile = async (store: RunStore, known: string, onSave: () => Promise<void>): Promise<void> => {
  const { simulator, error } = store;
  let seen = known;
  let isWorking = false;
  let isStale = false;
  while (!simulator.isClosed) {
    await new Promise((resolve) => setTimeout(resolve, pollMs));
    const version = await servedVersion();
    if (version === undefined) error.value = lostSentence;
    else if (error.value === lostSentence) error.value = "";
    isStale ||= version !== undefined && version !== seen;
    seen = version ?? seen;
    if (!isStale) continue;
    if (store.tasks.value.length > 0) simulator.stop("");
    if (isWorking) continue;
    isWorking = true;
    isStale = false;
    void store.attempt(onSave, "Running the saved file").then(() => {
      isWorking = false;
    });
  }
};
