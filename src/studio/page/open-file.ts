// Opens the scenario file that the command serves, after the user's consent, and again whenever it is saved.
import type { ScenarioFile } from "../engine/user-scenario.ts";
import { rerunFile } from "./rerun-file.ts";
import type { RunStore } from "./run-store.ts";
import { servedFile, servedVersion } from "./served.ts";
import { watchFile } from "./watch-file.ts";

/**
 * Whether the user has agreed to run a file. Consent is stored in this entry of the browser's history, so it survives a
 * reload, but no link can carry it.
 */
const isAccepted = ({ path }: ScenarioFile): boolean => history.state?.accepted === path;

/** `showFirst` shows the first run, once the file's code is loaded. */
export const openFile = async (store: RunStore, showFirst: (file: ScenarioFile) => Promise<void>): Promise<void> => {
  const run = async (file: ScenarioFile): Promise<void> => {
    store.offer.value = null;
    if (store.summary.value !== null) return rerunFile(store, file);
    await store.simulator.switchFile(file, async () => undefined);
    store.file.value = file;
    await showFirst(file);
  };
  const open = async (): Promise<void> => {
    const file = await servedFile();
    if (isAccepted(file)) return run(file);
    const accept = (): Promise<void> => {
      history.replaceState({ ...history.state, accepted: file.path }, "");
      return run(file);
    };
    store.offer.value = { file, accept };
  };
  const reopen = (): Promise<void> =>
    open().catch(({ message }: Error) => {
      store.notice.value = store.summary.value === null || message === "" ? "" : "This is still the previous run.";
      throw new Error(message);
    });
  const version = await servedVersion();
  if (version !== undefined) void watchFile(store, version, reopen);
  await open();
};
