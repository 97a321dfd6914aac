import { expect, it } from "vitest";
import { TraceBuilder } from "../../../../test/support/trace-builder.ts";
import { viewOf } from "../index.ts";
import { transmissionsOf } from "./transmissions.ts";

it("labels the arrow of a forgery with its message alone", () => {
  const build = new TraceBuilder(["p1", "p2"]);
  const details = { peer: 1, data: { kind: "vote", term: 7 } };
  build.add("send", 0, details);
  build.add("fault", 0, { ...details, name: "forged" });
  expect(transmissionsOf(viewOf(build.trace())).map(({ text }) => text)).toEqual(["vote(7)", "vote(7)"]);
});
