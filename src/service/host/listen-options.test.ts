import { expect, it } from "vitest";
import { listenOptionsOf } from "./listen-options.ts";

it("leaves the family to Node only for [::], so that a machine without IPv6 can listen there", () =>
  expect(["::", "0.0.0.0", "::1"].map((host) => listenOptionsOf({ host, port: 1 }).host)).toEqual([
    undefined,
    "0.0.0.0",
    "::1",
  ]));
