import { readdirSync } from "node:fs";
import { it } from "vitest";
import { expectLikeNode, programsOf } from "./like-node.ts";

it.each(readdirSync(new URL("like-node", import.meta.url)))("the programs about %s behave as on Node", (topic) =>
  expectLikeNode(programsOf(topic)),
);
