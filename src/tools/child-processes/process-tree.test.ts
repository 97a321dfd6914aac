import { expect, it, vi } from "vitest";
import { ProcessTree } from "./process-tree.ts";

it("stops waiting for running processes when the grace period is cancelled", async () => {
  const tree = new ProcessTree(null, "UNUSED");
  const lockLost = new AbortController();
  const poll = vi.spyOn(tree, "signal").mockReturnValue(true);
  const waiting = tree.grace(lockLost.signal);
  lockLost.abort();
  await waiting;
  expect(poll).toHaveBeenCalledOnce();
});
