// A followed link changes the address at once, but `hashchange` comes later. If the old page wrote its own address in
// between, the link would be lost.

/** The address that the page on the screen was opened with, or has written last. */
let shownHash = location.hash;

addEventListener("hashchange", () => {
  shownHash = location.hash;
});

/** Writes the page's address, unless the user is already on the way to another one. */
export const setAddress = (write: "replaceState" | "pushState", state: unknown, hash: string): void => {
  if (location.hash !== shownHash) return;
  history[write](state, "", hash);
  shownHash = location.hash;
};
