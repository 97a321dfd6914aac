// Each branch of a page is an entry in the browser's history, so that Back returns to the run before a change.
import { setAddress } from "./address-bar.ts";
import type { RunStore } from "./run-store.ts";

interface Entry {
  readonly page?: string;
  readonly branch?: number | null;
}

/** The branch of this page that the present entry names; undefined if the entry belongs to another page. */
export const branchInHistory = ({ id }: RunStore): number | undefined => {
  const { page, branch } = (history.state ?? {}) as Entry;
  return page === id ? (branch ?? undefined) : undefined;
};

/** Sets the address. For another branch, it adds an entry. */
export const writeAddress = (store: RunStore, branch: number | null, hash: string): void => {
  const before = branchInHistory(store);
  const write = before === undefined || before === branch ? "replaceState" : "pushState";
  setAddress(write, { ...history.state, page: store.id, branch }, hash);
};
