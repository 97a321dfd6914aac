import { expect, it } from "vitest";
import { ClientClosedError, CommandError } from "../../../client/service-errors.ts";
import { statusOf } from "./statuses.ts";

// Clients retry after the code 14, so a write that may take effect must not get it.
it.each([
  [new CommandError("timeout", "no"), 14, "etcdserver: request timed out"],
  [new CommandError("session expired", "no"), 14, "etcdserver: request timed out"],
  [new CommandError("timeout", "maybe"), 2, "etcdserver: request timed out"],
  [new CommandError("answer forgotten", "yes"), 2, "etcdserver: request timed out"],
  [new CommandError("too large", "no"), 3, "etcdserver: request is too large"],
  [new CommandError("disk full", "no"), 8, "etcdserver: mvcc: database space exceeded"],
  [new CommandError("overloaded", "no"), 8, "etcdserver: too many requests"],
  [new ClientClosedError("no"), 14, "etcdserver: server stopped"],
  [new ClientClosedError("maybe"), 2, "etcdserver: request timed out"],
  [new Error("unexpected"), 2, "quorate: internal error: unexpected"],
])("%s becomes the status %i", (error, code, message) => {
  expect(statusOf(error)).toEqual({ code, message });
});
